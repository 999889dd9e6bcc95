package io.rollcall.server.cli.export;

import io.rollcall.client.internal.net.WholeAnswer;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.protocol.nacos.http.UnhealthyResource;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Asks the nodes once a second which held instances Nacos clients see as unhealthy, because the watch of a node up to
 * 9d7bd99d lists them as UP. It never blocks. Not thread-safe.
 */
final class UnhealthyPoll {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_ANSWER_BYTES = 16 << 20;

    private final NodeClient nodes;
    private final Console console;
    private int node;
    private long sentNanos;
    private @Nullable Future<WholeAnswer> pending;
    private Set<InstanceKey> unhealthy = Set.of();
    private final Map<Integer, String> failures = new TreeMap<>();

    UnhealthyPoll(NodeClient nodes, Console console) {
        this.nodes = nodes;
        this.console = console;
        node = nodes.answering().get();
        sentNanos = console.nanos().getAsLong() - INTERVAL.toNanos();
    }

    /** Returns the last answer of any node. */
    Set<InstanceKey> latest() {
        RegistryAddress address = nodes.addresses().get(node);
        try {
            if (pending == null && console.since(sentNanos).compareTo(INTERVAL) >= 0) {
                sentNanos = console.nanos().getAsLong();
                pending = nodes.http()
                        .start(
                                RegistryHttp.request(
                                        address, "GET", address.root().resolve(UnhealthyResource.PATH)),
                                MAX_ANSWER_BYTES);
            } else if (pending != null && pending.isDone()) {
                unhealthy = read(address, nodes.http().await(address, pending));
                failures.clear();
                pending = null;
            }
        } catch (CommandFailedException | MalformedDocumentException failed) {
            failures.put(node, String.valueOf(failed.getMessage()));
            pending = null;
            node = (node + 1) % nodes.addresses().size();
        }
        return unhealthy;
    }

    /** Returns the last error of each node that has failed since the last successful poll. */
    List<String> failures() {
        return List.copyOf(failures.values());
    }

    private static Set<InstanceKey> read(RegistryAddress address, RegistryHttp.Answer answer) {
        if (answer.status() == 404) {
            // The node has no nacos.port, or runs an earlier release.
            return Set.of();
        }
        if (answer.status() != 200) {
            throw RegistryHttp.refused(address, answer);
        }
        Fields ids = Fields.parse(answer.body());
        Set<InstanceKey> keys = new HashSet<>();
        ids.names().forEach(app -> ids.texts(app).forEach(id -> keys.add(new InstanceKey(app, id))));
        return keys;
    }
}
