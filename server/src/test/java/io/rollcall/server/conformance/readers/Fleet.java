package io.rollcall.server.conformance.readers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.conformance.readers.clients.ListReader;
import io.rollcall.server.conformance.readers.crashes.OperatorView;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.registry.routing.Backends;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three nodes, instances that renew where a script tells them to, and readers of each kind. No list may ever leave out an
 * instance that the script has not {@linkplain #mayLoseCalls named}. All times are seconds.
 */
final class Fleet implements AutoCloseable {
    final VirtualCluster cluster;

    /** The addresses that a list need not offer. */
    final List<String> mayLoseCalls = new ArrayList<>();

    private final List<String> addresses = new ArrayList<>();
    private final Map<String, VirtualNode> renewing = new LinkedHashMap<>();
    private final List<ListReader> readers = new ArrayList<>();
    private final Map<ListReader, ListReader.Listing> lastLists = new HashMap<>();
    private final int lease;

    Fleet(Path folder, int lease, String... settings) {
        this.lease = lease;
        cluster = FaultRun.newCluster(folder, 0, event -> {}).set(settings).start();
    }

    /** Starts instances that renew at a node, and returns their addresses. */
    List<String> add(String node, int count) {
        List<String> added = IntStream.rangeClosed(1, count)
                .mapToObj(number -> "10.0.0." + (addresses.size() + number))
                .toList();
        for (String address : added) {
            cluster.node(node)
                    .register(Backends.at("ORDERS", key(address).id(), address, 8080)
                            .withLease(new LeaseTerms(lease / 3, lease)));
        }
        addresses.addAll(added);
        renewAt(node, added);
        return added;
    }

    static InstanceKey key(String address) {
        return new InstanceKey("ORDERS", address + ":8080");
    }

    void renewAt(String node, List<String> some) {
        some.forEach(address -> renewing.put(address, cluster.member(node)));
    }

    void stopRenewing(List<String> some) {
        some.forEach(renewing::remove);
    }

    void kill(List<String> some) {
        stopRenewing(some);
        mayLoseCalls.addAll(some);
    }

    /** Ends a node so that its peers get neither an answer nor a refusal. */
    void cutPower(String node) {
        cluster.isolate(cluster.member(node));
        cluster.member(node).kill();
    }

    /** Waits until no instance is so new that it could replace a held one. */
    void age() {
        pass(2 * lease);
    }

    /** From now on, readers read in each second. Some change the node with each request. */
    void read(String namespace) {
        readers.addAll(ListReader.ofEachKind(cluster, namespace, 2));
        readers.addAll(ListReader.changingNodes(cluster, namespace));
    }

    /** The renewals are spread evenly over their interval. */
    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            renewing.forEach((address, node) -> {
                if (node.isRunning() && (cluster.second() + addresses.indexOf(address)) % (lease / 3) == 0) {
                    node.local().renew(key(address));
                }
            });
            cluster.passSecond();
            readers.forEach(reader -> reader.read().forEach(list -> check(reader, list)));
        }
    }

    private void check(ListReader reader, ListReader.Listing list) {
        lastLists.put(reader, list);
        assertThat(list.addresses()).as(describe(reader, list)).containsAll(allExcept(mayLoseCalls));
    }

    /** Requires that the last list of each reader offers all instances but these. */
    void assertAllOfferedExcept(List<String> unused) {
        assertAllOfferedExcept(unused, node -> true);
    }

    /** The same for the lists that came from some nodes. */
    void assertAllOfferedExcept(List<String> unused, Predicate<VirtualNode> nodes) {
        assertThat(lastLists).isNotEmpty().containsOnlyKeys(readers);
        lastLists.forEach((reader, list) -> {
            if (nodes.test(list.node())) {
                assertThat(list.addresses()).as(describe(reader, list)).hasSameElementsAs(allExcept(unused));
            }
        });
    }

    /** Requires that exactly these instances have the state: at the named nodes, or else at all running ones. */
    void assertOperatorsSee(OperatorView.State state, List<String> expected, String... nodes) {
        for (VirtualNode node : cluster.members()) {
            if (nodes.length == 0 ? node.isRunning() : List.of(nodes).contains(node.toString())) {
                OperatorView view = OperatorView.at(node);
                assertThat(view.with(state))
                        .as("%s at %s in second %d, of %s", state, node, cluster.second(), view)
                        .containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }

    private Set<String> allExcept(List<String> some) {
        return addresses.stream().filter(address -> !some.contains(address)).collect(Collectors.toSet());
    }

    private String describe(ListReader reader, ListReader.Listing list) {
        return reader.getClass().getSimpleName() + " at " + list.node() + " in second " + cluster.second();
    }

    @Override
    public void close() {
        try {
            cluster.close();
        } finally {
            readers.forEach(ListReader::disconnect);
            cluster.members().forEach(VirtualNode::releasePorts);
        }
    }
}
