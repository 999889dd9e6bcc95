package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.clients.ListReader;
import io.rollcall.server.conformance.readers.crashes.InstancePorts;
import io.rollcall.server.conformance.readers.crashes.OperatorView;
import io.rollcall.server.conformance.readers.sequences.RegionModel.State;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.registry.routing.Backends;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One cluster of a {@link RegionRun}, with its processes, its readers and its model. */
final class Region implements AutoCloseable {
    /** Self-preservation holds this many expired instances of one node, and all that follow. */
    private static final int CROWD = 7;

    final VirtualCluster cluster;
    final RegionModel model;
    final InstancePorts ports = new InstancePorts();
    final Map<String, InstanceWriter> processes = new TreeMap<>();

    /** The nodes that hold whatever expires. */
    final Set<VirtualNode> holding = new HashSet<>();

    /** The crashed instances whose port still accepts. */
    final Set<String> hung = new HashSet<>();

    /** Whether a node has restarted while an instance was held. Its home may then connect at once after a restart of all. */
    boolean hasHeldThroughRestart;

    private final String name;
    private final List<ListReader> readers;
    private final Map<ListReader, ListReader.Listing> lastLists = new HashMap<>();

    /** What the model has let callers use since all readers last agreed with it. */
    private final Set<Set<String>> recent = new LinkedHashSet<>();

    private String fallback = "";

    Region(String name, int nodes, RegionModel model, Path folder, VirtualTime time) {
        this.model = model;
        this.name = name;
        try {
            cluster = new VirtualCluster(Files.createDirectories(folder.resolve(name)), nodes, time, 0, event -> {});
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        cluster.members().forEach(node -> link(node.serveAllProtocols(), VirtualNode.Link.OPEN));
        readers = ListReader.ofEachKind(cluster, "public", 1);
    }

    void startWithFallback(Region other) {
        fallback = other.name;
        String urls = other.cluster.members().stream().map(VirtualNode::url).collect(Collectors.joining(" "));
        cluster.set(
                "remotes=" + other.name + "=" + urls,
                "fallback=public=" + (model.joins ? "+" : "") + other.name,
                "fallback-except-persistent=false",
                "remotes-poll=2s",
                "remotes-keep=1h",
                "proxies.restart-grace=20s",
                "health.ephemeral=true",
                "self-preservation.silent-home=1h",
                "self-preservation.longest-hold=0s");
        cluster.members().forEach(VirtualNode::start);
    }

    /** Keeps the list above half of its size, so that the other region never takes a change for an empty restart. */
    void addFixedEntries() {
        for (int number = 0; number < CROWD * (cluster.members().size() + 1); number++) {
            cluster.node("a").persist(Backends.numbered("FIXED", number));
        }
    }

    void link(VirtualNode node, VirtualNode.Link link) {
        node.linkToRemotes(link);
        if (link == VirtualNode.Link.OPEN) {
            model.linked.add(node.toString());
        } else {
            model.linked.remove(node.toString());
        }
    }

    void killMany() {
        for (VirtualNode node : cluster.members()) {
            for (int number = holding.add(node) ? CROWD : 0; number > 0; number--) {
                node.local()
                        .register(
                                Backends.at("CROWD-" + name, node + "-" + node.starts() + "-" + number, "10.3.0.1", 80)
                                        .withLease(new LeaseTerms(1, 3))
                                        .withLastDirtyTimestamp(cluster.time.millis()));
            }
        }
    }

    boolean hasHeld() {
        return !model.with(State.HELD, State.DEAD).isEmpty();
    }

    /** Must follow each change of the model. */
    void noteCallable() {
        recent.add(model.callable());
    }

    /** A copy changes one instance at a time, so a list may have old and new borrowed addresses together. */
    void follow(Region other) {
        Set<String> borrowed = new HashSet<>(model.listsCopies() ? model.callable() : Set.of());
        model.read(other.model);
        noteCallable();
        if (model.listsCopies()) {
            borrowed.addAll(model.callable());
            recent.add(borrowed);
        }
    }

    /** A list may be late. It must not offer an address, or deny the service, unless the model has lately done so. */
    void read() {
        for (ListReader reader : readers) {
            for (ListReader.Listing list : reader.read()) {
                lastLists.put(reader, list);
                Set<String> seen = list.addresses();
                if (recent.stream()
                        .noneMatch(callable -> callable.containsAll(seen) && callable.isEmpty() == seen.isEmpty())) {
                    throw mismatch(reader, recent);
                }
            }
        }
    }

    void requireAgreement() {
        for (ListReader reader : model.isDown ? List.<ListReader>of() : readers) {
            Set<String> seen =
                    lastLists.containsKey(reader) ? lastLists.get(reader).addresses() : Set.of();
            if (!seen.equals(model.callable())) {
                throw mismatch(reader, model.callable());
            }
        }
        if (!model.isDown) {
            if (model.joins) {
                cluster.members().forEach(this::requireEachProcessOnce);
            } else {
                requireOperatorsAgree();
            }
            recent.clear();
        }
        noteCallable();
    }

    /** The readers index their lists by address, so they would miss a duplicate. */
    private void requireEachProcessOnce(VirtualNode node) {
        List<String> addresses = node.send("GET /api/v1/applications/ORDERS")
                .json()
                .path("instances")
                .findValuesAsText("ipAddr");
        if (Set.copyOf(addresses).size() < addresses.size()) {
            throw new Mismatch(0, "in second %d, the %s lists %s".formatted(cluster.second(), name, addresses));
        }
    }

    /** Without own instances, the cause of the last removal decides whether borrowing is a failover. */
    private void requireOperatorsAgree() {
        Map<String, OperatorView.State> states = new TreeMap<>();
        model.own.forEach((ip, state) -> states.put(
                ip,
                switch (state) {
                    case LIVING -> OperatorView.State.LIVING;
                    case DRAINED -> OperatorView.State.NOT_UP;
                    case HELD, DEAD -> model.isSkipped(ip) ? OperatorView.State.SKIPPED : OperatorView.State.HELD;
                }));
        List<OperatorView> views =
                cluster.members().stream().map(OperatorView::at).toList();
        boolean hasFailedOver =
                model.borrows() && !(states.isEmpty() && views.get(0).fallback().isEmpty());
        OperatorView expected = new OperatorView(states, hasFailedOver ? fallback : "");
        if (!views.stream().allMatch(expected::equals)) {
            throw new Mismatch(
                    0,
                    "in second %d, the nodes of the %s show %s; the model has %s"
                            .formatted(cluster.second(), name, views, expected));
        }
    }

    private Mismatch mismatch(ListReader reader, Object expected) {
        return new Mismatch(
                0,
                "in second %d, %s of the %s has %s; the model has %s"
                        .formatted(
                                cluster.second(),
                                reader.getClass().getSimpleName(),
                                name,
                                lastLists.get(reader),
                                expected));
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
