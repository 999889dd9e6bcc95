package io.rollcall.server.cluster;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.registry.watch.Pollers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the peers and the node's next run whether this node has polling clients. A drain must assume such clients for a
 * node that has just died or started, unless that node is known to have had none. Thread-safe.
 */
public final class PollerExchange {
    /** The parameters are a {@link State}, a space, and the sender's name. The answer is what the peer knew before. */
    private static final PeerQuestion<String, State> QUESTION =
            new PeerQuestion<>("pollers", TextCodec.ofLine(text -> text, Optional::of), TextCodec.ofNames(State.class));

    /** The pause before a report is repeated that a peer has missed, or may have forgotten. */
    private static final Duration REPEAT = Duration.ofSeconds(5);

    /** A node that has been out of contact for longer may have got pollers since its last report. */
    private static final Duration VALIDITY = Duration.ofSeconds(12);

    private enum State {
        NONE,
        SOME,
        UNKNOWN
    }

    private final String name;
    private final Pollers pollers;
    private final Supplier<Peers> peers;
    private final Loop loop;

    /** Null on a node that remembers nothing. */
    private final @Nullable Path file;

    private final UnsavedFiles.Saver saver;

    /** When each peer last reported no pollers. That time stays current while the peer is in contact or dead. */
    private final Map<String, Long> noneAtNanos = new ConcurrentHashMap<>();

    private volatile State reported = State.UNKNOWN;
    private volatile long reportedAtNanos;

    /** The runs of the peers that have the last report; null while any peer may lack it. */
    private volatile @Nullable List<NodeId> informed;

    /** Keeps a delayed save from replacing the last one. Guarded by this. */
    private boolean isClosed;

    /** @param loop may wait for the disk */
    public PollerExchange(Config config, Pollers pollers, Supplier<Peers> peers, Loop loop, UnsavedFiles unsaved) {
        this.name = config.get(Keys.NAME);
        this.pollers = pollers;
        this.peers = peers;
        this.loop = loop;
        this.file = config.get(Keys.REMEMBER) ? config.nodeFile("pollers") : null;
        this.saver = unsaved.track(
                UnsavedFiles.Severity.NOTE,
                "write " + file,
                "a drain after a restart may misjudge whether callers poll; repair data-dir");
    }

    public void answerPeers() {
        peers.get().questions().answer(QUESTION, text -> {
            String[] report = text.split(" ", 2);
            String node = report[report.length - 1];
            State before = hadNone(node) ? State.NONE : State.UNKNOWN;
            if (report[0].equals(State.NONE.name())) {
                noneAtNanos.put(node, loop.nanos());
            } else if (report[0].equals(State.SOME.name())) {
                noneAtNanos.remove(node);
            }
            return Optional.of(before);
        });
    }

    /** Finds out whether the last run had pollers: from its file, or else from the peers. */
    public void addTo(StartSequence start) {
        if (file == null || !Files.exists(file)) {
            start.beforeReads(new StartSequence.Step<>(
                    "whether it had polling clients", QUESTION, () -> State.UNKNOWN + " " + name, loop, said -> {
                        if (Set.copyOf(said.values()).equals(Set.of(State.NONE))) {
                            pollers.lastRunHadNone();
                        }
                    }));
        } else if (saysNone(file) && save(State.SOME)) {
            // Only a file that can be written counts, because the last run could not have corrected another.
            pollers.lastRunHadNone();
        }
    }

    /** Whether a peer had no pollers when it was last heard, which was just now, or just before its death. */
    boolean hadNone(String node) {
        Long at = noneAtNanos.get(node);
        return at != null && loop.nanos() - at < VALIDITY.toNanos();
    }

    /** Must be called once a second. A peer in contact would have reported a poller, and a dead one gets none. */
    void keep(PeerCensus census) {
        noneAtNanos.keySet().removeIf(node -> !hadNone(node));
        Stream.of(PeerCensus.Contact.BOTH_WAYS, PeerCensus.Contact.DEAD)
                .flatMap(contact -> census.with(contact).stream())
                .forEach(node -> noneAtNanos.replace(node, loop.nanos()));
    }

    /** Call it once a second while the node answers reads. It does not wait for the disk. A healthy cluster sends only changes. */
    public void check(ClusterView view) {
        State state = pollers.checkIfNone() ? State.NONE : State.SOME;
        List<NodeId> reached = view.peers().stream()
                .filter(peer -> peer.link() == ClusterView.Link.UP)
                .flatMap(peer -> peer.node().stream())
                .toList();
        if (!reached.equals(informed)) {
            informed = null;
        }
        if (state != reported) {
            loop.execute(() -> save(state));
        } else if (informed != null || loop.nanos() - reportedAtNanos < REPEAT.toNanos()) {
            return;
        }
        report(state, reached);
    }

    private void report(State state, List<NodeId> reached) {
        reported = state;
        reportedAtNanos = loop.nanos();
        informed = null;
        peers.get().questions().ask(QUESTION, state + " " + name, Runnable::run, answers -> {
            if (state == reported && answers.missing().isEmpty()) {
                informed = reached;
            }
        });
    }

    /** Records the pollers of the last second. Call it when the node has stopped answering. */
    public synchronized void close() {
        if (reported != State.UNKNOWN && pollers.count().addresses() > 0) {
            save(State.SOME);
            report(State.SOME, List.of());
        }
        isClosed = true;
    }

    private static boolean saysNone(Path file) {
        try {
            return TextCodec.firstLine(Files.readString(file)).equals(State.NONE.name());
        } catch (IOException unreadable) {
            return false;
        }
    }

    private synchronized boolean save(State state) {
        Path path = file;
        if (path != null && !isClosed) {
            saver.save(() -> DataFolder.write(path, state + "\n"));
        }
        return !saver.hasFailed();
    }
}
