package io.rollcall.server.cli.remote;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.logging.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and exit codes of all commands that ask a node. */
@Command(exitCodeList = {"0:done", "1:rejected, or not found", "2:no node is available, or an argument is wrong"})
public final class NodeOptions {
    @Option(
            names = "--at",
            paramLabel = "URL",
            description = "Comma-separated nodes. The command uses the first that responds.%nDefault: ROLLCALL_AT, or "
                    + NodeClient.LOCAL_NODE)
    private @Nullable String urls;

    @Mixin
    private final AccessOptions access = new AccessOptions();

    public NodeClient connect(Console console) {
        return connect(console, NodeClient.TIMEOUT);
    }

    /** Creates a client that waits {@code within} for an answer of one node. */
    public NodeClient connect(Console console, Duration within) {
        return NodeClient.of(access.open(console), at(console), within);
    }

    /** Same as {@link #connect}, for backups. */
    public BackupConnection connectForBackup(Console console, Duration within) {
        return BackupConnection.of(access.open(console), at(console), within);
    }

    /**
     * Same as {@link #connect}, for a sign-in. A URL without a scheme means https here, because the node's answer
     * contains a token.
     */
    public NodeClient connectForSignIn(Console console) {
        OptionValue at = at(console);
        String secure = Stream.of(at.value().split(",", -1))
                .map(url -> url.isBlank() || url.contains("://") ? url : "https://" + url.strip())
                .collect(Collectors.joining(","));
        return NodeClient.of(
                access.open(console).forSignIn(), new OptionValue(at.source(), secure), NodeClient.TIMEOUT);
    }

    /** Returns a command about an instance that reaches the same nodes and namespace. It contains no secret. */
    public String suggest(String command, InstanceClient instance, String... more) {
        List<String> words = new ArrayList<>(List.of(
                "rollcall", command, instance.key().app(), instance.key().id()));
        words.addAll(List.of(more));
        return suggest(words, instance.node());
    }

    /** Whether the option or its variable names a namespace. */
    public boolean hasNamespace(Console console) {
        return access.namespace(console).isPresent();
    }

    /** Adds the options that reach the same nodes and namespace to the words of a command. */
    public String suggest(List<String> command, NodeClient node) {
        List<String> words = new ArrayList<>(command);
        if (urls != null) {
            words.add(CommandVariable.AT.option());
            words.add(node.addresses().stream()
                    .map(address -> address.typed().toString())
                    .collect(Collectors.joining(",")));
        }
        words.addAll(access.typedFiles());
        return words.stream().map(Words::argument).collect(Collectors.joining(" ")) + node.namespaceOption();
    }

    private OptionValue at(Console console) {
        return OptionValue.of(urls, CommandVariable.AT, console)
                .orElse(new OptionValue(CommandVariable.AT.option(), NodeClient.LOCAL_NODE));
    }
}
