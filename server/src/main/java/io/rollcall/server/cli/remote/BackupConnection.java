package io.rollcall.server.cli.remote;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.platform.config.CommandVariable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and the namespace of a {@code snapshot} command.
 *
 * @param node sends its requests without a namespace
 * @param chosen the namespace that the option or a URL names
 * @param ofVariable the namespace of {@code ROLLCALL_NAMESPACE}; null if a namespace is chosen
 */
public record BackupConnection(
        NodeClient node,
        @Nullable Namespace chosen,
        @Nullable Namespace ofVariable) {

    static BackupConnection of(NodeAccess access, OptionValue at, Duration within) {
        NodeAccess typed = access.withoutDefaultNamespace();
        NodeClient node = NodeClient.of(typed, at, within);
        List<Namespace> named = Stream.concat(
                        typed.namespace().map(OptionValue::value).stream(),
                        node.addresses().stream().flatMap(address -> address.namespace().stream()))
                .map(name -> checked(name, at))
                .distinct()
                .toList();
        if (named.size() > 1) {
            throw new CommandFailedException(at.source() + " names the namespaces " + named.get(0) + " and "
                    + named.get(1) + "; name one, with " + CommandVariable.NAMESPACE.option());
        }
        NodeClient root = node.switchedTo(Namespace.PUBLIC);
        Optional<Namespace> variable = access.namespace().map(given -> new Namespace(given.value()));
        return named.isEmpty()
                ? new BackupConnection(root, null, variable.orElse(null))
                : new BackupConnection(root, named.get(0), null);
    }

    private static Namespace checked(String name, OptionValue at) {
        if (!Namespace.isName(name)) {
            throw new CommandFailedException(at.source() + ": " + Namespace.whyNoName(name));
        }
        return new Namespace(name);
    }
}
