package io.rollcall.server.cli.remote;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.platform.config.CommandVariable;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and exit codes of all commands that ask a node. */
@Command(exitCodeList = {"0:done", "1:refused, or not found", "2:no node can be asked, or an argument is wrong"})
public final class NodeOptions {
    @Option(
            names = "--at",
            paramLabel = "URL",
            description =
                    "A node. Of several, with commas between, the first that answers is asked.%nDefault: ROLLCALL_AT, or "
                            + NodeClient.LOCAL_NODE)
    private @Nullable String urls;

    @Mixin
    private final AccessOptions access = new AccessOptions();

    public NodeClient connect(Console console) {
        return connect(console, NodeClient.TIMEOUT);
    }

    /** Creates a client that waits {@code within} for an answer of one node. */
    public NodeClient connect(Console console, Duration within) {
        return connect(access.open(console), console, within);
    }

    /** Same as {@link #connect}, for backups. They contain all namespaces, so the variable does not apply. */
    public NodeClient connectForBackup(Console console, Duration within) {
        return connect(access.open(console).withoutDefaultNamespace(), console, within);
    }

    private NodeClient connect(NodeAccess opened, Console console, Duration within) {
        OptionValue at = OptionValue.of(urls, CommandVariable.AT, console)
                .orElse(new OptionValue(CommandVariable.AT.option(), NodeClient.LOCAL_NODE));
        return NodeClient.of(opened, at, within);
    }
}
