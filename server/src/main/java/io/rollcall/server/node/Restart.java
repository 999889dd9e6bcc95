package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.replica.LastList;
import io.rollcall.replication.replica.Peering;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.StartSequence;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.restart.ListFile;
import io.rollcall.server.registry.restart.ListKeeper;
import io.rollcall.server.registry.restart.ListRestorer;
import io.rollcall.server.registry.restart.RestartGrace;
import io.rollcall.server.registry.watch.WatchHub;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the registry of a starting node from its last list, and judges whether the result is complete. If neither the list
 * nor a peer has brought a complete registry, it starts the {@link RestartGrace}. The node answers no read before. Thread-safe.
 */
final class Restart {
    private static final Logger log = LoggerFactory.getLogger(Restart.class);

    private static final PeerQuestion<PeerQuestion.None, Knowledge> QUESTION =
            PeerQuestion.withoutParameters("knows-registry", TextCodec.ofNames(Knowledge.class));

    /** A node's answer to a starting peer that asks whether the node's registry is complete. */
    private enum Knowledge {
        KNOWS,
        /** The node has lately had its first start, and no peer knew the registry. */
        NEW,
        /** The node has lately restarted, and no peer knew the registry. */
        RESTARTED
    }

    private final NodeContext node;
    private final RestartGrace grace;
    private final Duration graceTime;
    private final LastList list;
    private final Loop loop;
    private final List<Feature.Part> parts;

    /** Null on a node that keeps no list. */
    private final @Nullable ListFile file;

    private volatile @Nullable ListRestorer restorer;
    private volatile @Nullable ListKeeper keeper;
    private volatile Knowledge knowledge;
    private volatile boolean settled;

    /** Whether the peer that supplied the records has not answered. Even a new node must then expect earlier clients. */
    private volatile boolean isSourceSilent;

    /** When all clients have had the time to register again. Valid once settled. */
    private volatile long knowsAtNanos;

    /** The wait of {@link #hasRecords}. Null before and after it. */
    private volatile @Nullable Wait wait;

    private record Wait(Instant since, long endNanos) {}

    Restart(NodeContext node, List<Feature.Part> parts, Loop loop) {
        Config config = node.config();
        this.node = node;
        this.grace = node.grace();
        this.graceTime = config.get(Keys.RESTART_GRACE);
        this.list = node.core().replica().lastList();
        this.loop = loop;
        this.parts = parts;
        this.file = config.get(Keys.REMEMBER)
                ? new ListFile(config, node.environment().wall())
                : null;
        if (grace.hasMarker() || (file != null && Files.exists(file.path()))) {
            knowledge = Knowledge.RESTARTED;
        } else {
            knowledge = file == null ? Knowledge.KNOWS : Knowledge.NEW;
        }
        settled = knowledge == Knowledge.KNOWS;
        if (!settled) {
            list.expect();
        }
        node.peers().questions().answer(QUESTION, none -> Optional.of(knowledge()));
    }

    private Knowledge knowledge() {
        boolean isOver = settled && loop.nanos() - knowsAtNanos >= 0;
        return isOver ? Knowledge.KNOWS : knowledge;
    }

    /** Begins {@link #load} on another thread. A large list takes about as long as the set-up of the HTTP routes. */
    void loadSoon() {
        if (file != null && knowledge == Knowledge.RESTARTED) {
            loop.execute(this::load);
        }
    }

    /** Loads the last list once. Call it before the node listens, because only an empty replica can load records. */
    synchronized void load() {
        if (file != null && restorer == null) {
            ListRestorer opened = new ListRestorer(file, address(node.config().get(Keys.PORT)), node.config(), list);
            opened.load();
            restorer = opened;
        }
    }

    private ListFile.Address address(int port) {
        return new ListFile.Address(port, node.config().needsTls());
    }

    void addTo(StartSequence start) {
        if (file != null) {
            keeper = new ListKeeper(file, address(node.port()), node.config(), list, grace, loop, node.unsavedFiles());
        }
        if (!settled) {
            start.beforeReads(StartSequence.Step.of("whether their registry is complete", QUESTION, loop, this::judge));
            watchEarlyWrites();
        } else if (grace.isInNetwork()) {
            // Without files, any start may be a restart. The time begins again once the node answers reads.
            assumeEarlierClients();
        }
    }

    private void watchEarlyWrites() {
        if (!settled) {
            saveEarlyWrites();
            loop.after(ListKeeper.DELAY, this::watchEarlyWrites);
        }
    }

    /**
     * Begins to save before the start ends, if the node has accepted a write that no peer can get. A list that is not loaded
     * whole must stay as it is.
     */
    private void saveEarlyWrites() {
        Peering peering = node.core().replica().peering();
        if (peering.lastSeq() > 0
                && peering.livingPeers().isEmpty()
                && Optional.ofNullable(restorer)
                        .filter(ListRestorer::isComplete)
                        .isPresent()) {
            Optional.ofNullable(keeper).ifPresent(ListKeeper::start);
        }
    }

    /**
     * Whether the start may go on. If neither a list nor a peer has brought records, the node first gives its clients the time
     * to register, because callers would believe an empty list. One thread at a time polls this method, until it returns true.
     */
    boolean hasRecords() {
        if (!node.core().replica().isSynced()) {
            return false;
        }
        boolean hasList =
                Optional.ofNullable(restorer).filter(ListRestorer::hasList).isPresent();
        if (hasList || graceTime.isZero() || !node.peers().areSilentSinceStart() || isProvided(Namespace.PUBLIC)) {
            wait = null;
            return true;
        }
        Wait begun = wait;
        if (begun == null) {
            wait = new Wait(node.environment().wall().instant(), loop.nanos() + graceTime.toNanos());
            log.warn(
                    "this node has no saved registry, so reads get 503 until a peer responds, or for {} s ({})",
                    graceTime.toSeconds(),
                    Keys.RESTART_GRACE.name());
            return false;
        }
        if (loop.nanos() - begun.endNanos < 0) {
            return false;
        }
        log.warn("no peer has responded, so this node lists only the instances that have registered here");
        if (!settled) {
            // The disk may be new in a cluster that had clients. Those of Nacos connect only to a node that answers
            // reads.
            knowledge = Knowledge.RESTARTED;
        }
        wait = null;
        return true;
    }

    /** Present while the node takes writes, and refuses reads because it has no records and reaches no peer. */
    Optional<Instant> waitsForClientsSince() {
        return Optional.ofNullable(wait)
                .filter(any ->
                        node.peers().view().peers().stream().noneMatch(peer -> peer.link() == ClusterView.Link.UP))
                .map(Wait::since);
    }

    /** Ends the start. Call it once, when the node has all else that its reads need. */
    void beginReads() {
        if (!settled) {
            settle();
            return;
        }
        node.liveness().holds().endStart();
        if (grace.isInNetwork()) {
            assumeEarlierClients();
        }
    }

    /** The node does not know which clients have read from its last run, but may know that none has polled. */
    private void assumeEarlierClients() {
        WatchHub watches = node.core().watches();
        watches.pollers().restarted();
        watches.callers().restarted(watches.pollers().answerLifetime());
    }

    /**
     * Decides whether the copied registry is complete. It is if the peer that supplied the copy answers KNOWS. If that
     * peer has not answered, a KNOWS from any other peer is enough.
     */
    private void judge(Map<String, Knowledge> said) {
        Optional<String> source = node.peers().copiedFrom();
        isSourceSilent = source.isPresent() && !said.containsKey(source.get());
        if (isSourceSilent
                ? said.containsValue(Knowledge.KNOWS)
                : source.map(said::get).equals(Optional.of(Knowledge.KNOWS))) {
            knowledge = Knowledge.KNOWS;
        } else if (said.containsValue(Knowledge.RESTARTED)) {
            // A node with a new disk learns from its peers that the cluster had clients.
            knowledge = Knowledge.RESTARTED;
        }
    }

    private void settle() {
        Optional<ListRestorer> own = Optional.ofNullable(restorer);
        own.ifPresent(it -> it.importIfNeeded(knowledge == Knowledge.KNOWS, this::isProvided));
        if (knowledge == Knowledge.RESTARTED
                && own.filter(ListRestorer::isComplete).isEmpty()
                && !isProvided(Namespace.PUBLIC)) {
            grace.start();
        }
        // A node with a new disk in a running cluster may replace one that had clients.
        if (knowledge != Knowledge.NEW || isSourceSilent) {
            assumeEarlierClients();
        }
        list.settle(isProvided(Namespace.PUBLIC) ? Set.of(Namespace.PUBLIC) : Set.of());
        if (list.rememberedCount() > 0) {
            log.info(
                    "this node lists {} remembered instances, and waits for their clients to return",
                    list.rememberedCount());
        }
        // First, because the list must have the holds of release 8 before their file goes.
        Optional.ofNullable(keeper).ifPresent(ListKeeper::start);
        node.liveness().holds().endStart();
        knowsAtNanos = loop.nanos() + graceTime.toNanos();
        settled = true;
    }

    void flushList() {
        Optional.ofNullable(keeper).ifPresent(ListKeeper::flush);
    }

    private boolean isProvided(Namespace namespace) {
        return parts.stream().anyMatch(part -> part.hasCopied(namespace));
    }

    boolean isSettled() {
        return settled;
    }

    void close() {
        saveEarlyWrites();
        Optional.ofNullable(keeper).ifPresent(ListKeeper::close);
    }
}
