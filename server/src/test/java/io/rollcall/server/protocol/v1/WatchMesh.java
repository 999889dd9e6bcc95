package io.rollcall.server.protocol.v1;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.replication.distro.PullSource;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.cluster.PeerStreams;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.node.HandMadePeers;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.registry.persistent.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Nodes with real sockets. The test replicates between them, breaks links, advances the clock and restarts nodes. */
final class WatchMesh implements AutoCloseable {
    private static final int PART_BYTES = 20_000;

    final List<LocalNode> nodes = new ArrayList<>();
    final VirtualTime time = new VirtualTime();
    final MemoryStore store = new MemoryStore("mesh", time);
    /** The number of the last drain that has asked the other nodes. */
    volatile long lastQuery;

    private final List<ConcurrentLinkedQueue<RecordWriter.OwnWrite>> written = new ArrayList<>();
    private final Set<Integer> cut = new HashSet<>();
    private final UnaryOperator<LocalNode.Setup> setup;
    private Runnable eachSecond = () -> {};

    WatchMesh(int count, UnaryOperator<LocalNode.Setup> setup) {
        this.setup = setup;
        for (int i = 0; i < count; i++) {
            written.add(new ConcurrentLinkedQueue<>());
            nodes.add(made(i));
        }
        exchange();
    }

    private LocalNode made(int index) {
        LocalNode node = setup.apply(LocalNode.with("name=n" + index))
                .on(time)
                .store(store)
                .peers(new HandMadePeers((told, whenAll) -> whenAll.accept(watching(index, told))))
                .start();
        ConcurrentLinkedQueue<RecordWriter.OwnWrite> queue = new ConcurrentLinkedQueue<>();
        written.set(index, queue);
        node.replica.runLocked(parts -> parts.writer.onWrite(queue::add));
        return node;
    }

    /** Asks the other nodes whether their watchers have received a change. */
    private Map<String, Optional<PeerAnswer.Watching>> watching(int index, PeerRequest.DeliveryQuery told) {
        lastQuery = told.number();
        TreeMap<String, Optional<PeerAnswer.Watching>> said = new TreeMap<>();
        for (int other = 0; other < nodes.size(); other++) {
            if (other != index) {
                LocalNode asked = nodes.get(other);
                said.put(
                        asked.replica.self().name(),
                        linked(index, other) ? Optional.of(asked.drains.watching(told)) : Optional.empty());
            }
        }
        return said;
    }

    void eachSecond(Runnable task) {
        eachSecond = task;
    }

    /** Isolates a node from the others, or reconnects it. */
    void cut(int node, boolean off) {
        if (off) {
            cut.add(node);
        } else {
            cut.remove(node);
        }
    }

    private boolean linked(int from, int to) {
        return from != to && !cut.contains(from) && !cut.contains(to);
    }

    /**
     * Stops a node, whose unsent changes are lost, and starts an empty node with the same name, which copies the state
     * of another one.
     */
    void restart(int index) {
        nodes.get(index).close();
        store.simulate(MemoryStore.Fault.NONE);
        time.pass(Duration.ofMillis(1));
        LocalNode node = made(index);
        nodes.set(index, node);
        node.state.mayBeRead(false);
        node.replica.synced(false);
        for (int other = 0; other < nodes.size(); other++) {
            if (linked(index, other)) {
                pull(node.replica, nodes.get(other).replica);
                break;
            }
        }
        node.replica.synced(true);
        node.state.mayBeRead(true);
    }

    void pass(Duration duration) {
        long until = time.nanos() + duration.toNanos();
        while (time.nanos() < until) {
            time.pass(Duration.ofMillis(200));
            if (time.nanos() / 200_000_000 % 5 == 0) {
                eachSecond.run();
                summaries();
            }
            exchange();
        }
    }

    private void summaries() {
        for (int from = 0; from < nodes.size(); from++) {
            Replica sender = nodes.get(from).replica;
            sender.runLocked(parts -> parts.identity.countBeat());
            exchange();
            OutboxItem summary = sender.summary();
            for (int to = 0; to < nodes.size(); to++) {
                if (linked(from, to)) {
                    receive(to, sender, List.of(summary));
                }
            }
        }
    }

    private void receive(int to, Replica sender, List<OutboxItem> items) {
        Replica receiver = nodes.get(to).replica;
        PeerStreams.Received received =
                receiver.callLocked(parts -> parts.streams.receive(sender.self(), new PeerRequest.Batch(items)));
        if (received.gap() || !received.lacking().reached().isEmpty()) {
            pull(receiver, sender);
        }
    }

    /** Sends all changes to the reachable nodes until none is left. */
    void exchange() {
        boolean more = true;
        while (more) {
            more = false;
            for (int from = 0; from < nodes.size(); from++) {
                List<OutboxItem.Write> writes = new ArrayList<>();
                long first = 0;
                long last = 0;
                for (RecordWriter.OwnWrite next = written.get(from).poll();
                        next != null;
                        next = written.get(from).poll()) {
                    writes.add(new OutboxItem.Write.Whole(next.record()));
                    first = first == 0 ? next.record().dot().seq() : first;
                    last = next.record().dot().seq();
                }
                if (writes.isEmpty()) {
                    continue;
                }
                more = true;
                for (int to = 0; to < nodes.size(); to++) {
                    if (linked(from, to)) {
                        receive(to, nodes.get(from).replica, List.of(new OutboxItem.Push(first - 1, last, writes)));
                    }
                }
            }
        }
    }

    private static void pull(Replica asker, Replica asked) {
        Vector seen = asker.vector();
        @Nullable Cursor after = null;
        @Nullable Vector start = null;
        boolean whole = false;
        do {
            PeerRequest.Pull pull = new PeerRequest.Pull(seen, whole, after);
            PeerAnswer.Part part = asked.callLocked(parts -> new PullSource(parts).part(pull, PART_BYTES));
            whole |= part.whole();
            Vector least = start == null ? part.upTo() : start.least(part.upTo());
            Cursor from = after == null ? new Cursor(0, null) : after;
            asker.runLocked(parts -> parts.streams.merge(part, from, least, part.next() == null));
            start = least;
            after = part.next();
        } while (after != null);
    }

    /** The instances that a node serves and that pass the filter. */
    Map<String, String> shown(int index, Predicate<JsonNode> filter) {
        JsonNode all = nodes.get(index).json("/eureka/apps");
        Map<String, String> shown = new TreeMap<>();
        for (JsonNode instance : all.findParents("instanceId")) {
            if (filter.test(instance)) {
                shown.put(WatchReader.name(instance), WatchReader.state(instance));
            }
        }
        return shown;
    }

    @Override
    public void close() {
        nodes.forEach(LocalNode::close);
    }
}
