package io.rollcall.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.api.RaftDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Terminal;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.platform.http.reply.ProblemCode;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code rollcall raft}: shows or changes the Raft group of a running node. {@link RecoverCommand} is the subcommand for a
 * stopped one. The members of a running group change only on such a request, never because a settings file changes.
 */
@Command(
        name = "raft",
        description = "Shows and changes the Raft group that stores the persistent entries.",
        subcommands = {
            RaftCommand.Status.class,
            RaftCommand.Add.class,
            RaftCommand.Remove.class,
            RaftCommand.Transfer.class,
            RaftCommand.TakeSnapshot.class,
            RecoverCommand.class
        })
public final class RaftCommand {
    /** The answer to {@code add} may take a minute. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Sends one request and prints the answer as JSON. */
    abstract static class Request extends NodeCommand {
        abstract JsonNode send(NodeClient node, Console console);

        @Override
        public int run(Console console) {
            console.printJson(send(at.connect(console, TIMEOUT), console));
            return 0;
        }
    }

    @Command(
            name = "status",
            description =
                    "Shows each member's role, reachability and lag. The lag counts the committed log entries that it has"
                            + " not applied. In a pipe, the output is JSON.")
    static final class Status extends NodeCommand {
        @Override
        public int run(Console console) {
            NodeClient node = at.connect(console, TIMEOUT);
            JsonNode answer = node.ask("GET", "raft");
            if (json.isWanted() || Terminal.find().isEmpty()) {
                console.printJson(answer);
            } else {
                new RaftTable(node.as(RaftDocument.class, answer)).print(console.out());
            }
            return 0;
        }
    }

    @Command(
            name = "add",
            description = "Adds a running node without entries to the group, and waits until it has caught up.")
    static final class Add extends Request {
        @Parameters(index = "0", paramLabel = "MEMBER", description = "name@host:port, as in its raft.members.")
        private String member = "";

        /** Waits as long as the new member catches up. The leader gives up one that makes no progress. */
        @Override
        JsonNode send(NodeClient node, Console console) {
            while (true) {
                try {
                    return node.ask("POST", "raft/members?member=" + NodeClient.path(member));
                } catch (CommandFailedException refused) {
                    if (refused.problem() != ProblemCode.MEMBER_CATCHING_UP) {
                        throw refused;
                    }
                    console.err().println("the new member is still catching up");
                }
            }
        }
    }

    @Command(name = "remove", description = "Removes a member from the group.")
    static final class Remove extends Request {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the member.")
        private String name = "";

        @Override
        JsonNode send(NodeClient node, Console console) {
            return node.ask("DELETE", "raft/members/" + NodeClient.path(name));
        }
    }

    @Command(name = "transfer", description = "Makes another member the leader.")
    static final class Transfer extends Request {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the member.")
        private String name = "";

        @Override
        JsonNode send(NodeClient node, Console console) {
            return node.ask("POST", "raft/leader?name=" + NodeClient.path(name));
        }
    }

    @Command(name = "snapshot", description = "Takes a snapshot at the node, and shortens its log.")
    static final class TakeSnapshot extends Request {
        @Override
        JsonNode send(NodeClient node, Console console) {
            return node.ask("POST", "raft/snapshot");
        }
    }
}
