package io.rollcall.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.raft.MembershipResult;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.Terminal;
import io.rollcall.server.cli.remote.NodeClient;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * {@code rollcall raft status|add|remove|transfer|snapshot}: shows or changes the Raft group of a running node. {@link
 * RecoverCommand} has the subcommand for a stopped one. The members of a running group change only on such a request,
 * never because a settings file changes.
 */
public record RaftCommand() implements Command {
    /** The answer to {@code add} may take a minute. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Override
    public CommandSpec spec() {
        CommandSpec spec =
                Options.command("raft", "Tells of the group that keeps the persistent entries, and changes it.");
        add(
                spec,
                "status",
                "Shows the members with role, reachability and lag: as a table at a terminal, elsewhere as JSON.");
        add(spec, "add", "Adds a member that runs already and holds nothing; ends once it has caught up.")
                .addPositional(Options.argument(0, "MEMBER", "name@host:port, as in its raft.members."));
        add(spec, "remove", "Takes a member out.").addPositional(Options.argument(0, "NAME", "Name of the member."));
        add(spec, "transfer", "Makes another member the leader.")
                .addPositional(Options.argument(0, "NAME", "Name of the member."));
        add(spec, "snapshot", "Has the node take a snapshot, and drop the log behind it.");
        spec.addSubcommand(RecoverCommand.NAME, RecoverCommand.spec());
        return spec;
    }

    private static CommandSpec add(CommandSpec raft, String name, String description) {
        CommandSpec spec = NodeClient.addOptions(Options.command(name, description));
        raft.addSubcommand(name, spec);
        return spec;
    }

    @Override
    public int run(ParseResult raft, Console console) {
        if (!raft.hasSubcommand()) {
            throw new CommandFailedException("say which: status, add, remove, transfer, snapshot or recover");
        }
        ParseResult parsed = raft.subcommand();
        if (parsed.commandSpec().name().equals(RecoverCommand.NAME)) {
            return RecoverCommand.run(parsed, console);
        }
        String argument = NodeClient.path(parsed.matchedPositionalValue(0, ""));
        NodeClient node = NodeClient.of(parsed, TIMEOUT);
        JsonNode answer =
                switch (parsed.commandSpec().name()) {
                    case "add" -> addMember(node, argument, console);
                    case "remove" -> node.ask("DELETE", "raft/members/" + argument);
                    case "transfer" -> node.ask("POST", "raft/leader?name=" + argument);
                    case "snapshot" -> node.ask("POST", "raft/snapshot");
                    default -> node.ask("GET", "raft");
                };
        boolean isStatus = parsed.commandSpec().name().equals("status");
        if (isStatus
                && !parsed.hasMatchedOption(NodeClient.JSON)
                && Terminal.find().isPresent()) {
            new RaftTable(answer).print(console.out());
        } else {
            console.out().println(answer.toPrettyString());
        }
        return 0;
    }

    /** Waits as long as the new member catches up. The leader gives up one that makes no progress. */
    private static JsonNode addMember(NodeClient node, String member, Console console) {
        while (true) {
            try {
                return node.ask("POST", "raft/members?member=" + member);
            } catch (CommandFailedException refused) {
                if (!refused.getMessage().contains(MembershipResult.STILL_CATCHING_UP)) {
                    throw refused;
                }
                console.err().println("the new member is still catching up");
                console.err().flush();
            }
        }
    }
}
