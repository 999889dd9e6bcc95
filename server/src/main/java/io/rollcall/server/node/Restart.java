package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.LastList;
import io.rollcall.server.cluster.PeerQuestion;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the start of a node's registry: it loads the last list, and waits for the first sync. If neither has brought a complete
 * registry, it starts the {@link RestartGrace}. The node answers no read before. Thread-safe.
 */
final class Restart {
    private static final Logger log = LoggerFactory.getLogger(Restart.class);

    private static final Duration POLL = Duration.ofMillis(50);

    /** How long a node keeps asking the peer whose registry it copied. Nodes that start together often answer late. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration RETRY = Duration.ofMillis(500);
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
    private final BooleanSupplier hasAllElse;

    /** Null on a node that keeps no list. */
    private final @Nullable ListFile file;

    private volatile @Nullable ListRestorer restorer;
    private volatile @Nullable ListKeeper keeper;
    private volatile Knowledge knowledge;
    private volatile boolean settled;

    /** When all clients have had the time to register again. Valid once settled. */
    private volatile long knowsAtNanos;

    /** @param hasAllElse whether only this class keeps the node from answering reads */
    Restart(NodeContext node, List<Feature.Part> parts, BooleanSupplier hasAllElse) {
        Config config = node.config();
        this.node = node;
        this.grace = node.grace();
        this.graceTime = config.get(Keys.RESTART_GRACE);
        this.list = node.core().replica().lastList();
        this.loop = node.environment().loop("last-list");
        this.parts = parts;
        this.hasAllElse = hasAllElse;
        this.file = grace.keepsList() ? new ListFile(config, node.environment().wall()) : null;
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

    /** A node that waits for no other server has settled when this method returns. */
    void start() {
        if (file != null) {
            keeper = new ListKeeper(file, address(node.port()), node.config(), list, grace, loop);
        }
        if (!settled) {
            when(node.core().replica()::isSynced, () -> askPeers(loop.nanos() + PATIENCE.toNanos()));
        } else if (grace.isInNetwork()) {
            // Without files, any start may be a restart. The time begins again once the node answers reads.
            assumeEarlierClients();
            when(hasAllElse, this::assumeEarlierClients);
        }
    }

    /** Neither a peer nor the last list tells which clients have read from this node. */
    private void assumeEarlierClients() {
        WatchHub watches = node.core().watches();
        watches.pollers().restarted();
        watches.callers().restarted(watches.pollers().answerLifetime());
    }

    private void when(BooleanSupplier condition, Runnable task) {
        if (condition.getAsBoolean()) {
            task.run();
        } else {
            loop.after(POLL, () -> when(condition, task));
        }
    }

    private void askPeers(long deadlineNanos) {
        if (node.config().get(Keys.PEERS).isEmpty()) {
            when(hasAllElse, this::settle);
            return;
        }
        node.peers().questions().ask(QUESTION, PeerQuestion.None.NONE, loop::execute, answers -> {
            Map<String, Knowledge> said = answers.byNode();
            if (isCopyInDoubt(said)) {
                if (loop.nanos() - deadlineNanos < 0) {
                    loop.after(RETRY, () -> askPeers(deadlineNanos));
                    return;
                }
                // The peer whose registry this node copied has not answered in time. So even a node with a new disk
                // must assume that the cluster had clients.
                when(hasAllElse, this::assumeEarlierClients);
            }
            knowledge = judge(said);
            when(hasAllElse, this::settle);
        });
    }

    /**
     * Whether the copied registry may be incomplete. That is the case if the peer that supplied the copy has not
     * answered, and no other peer answers KNOWS. The supplier may have restarted too, without a last list.
     */
    private boolean isCopyInDoubt(Map<String, Knowledge> said) {
        return !said.containsValue(Knowledge.KNOWS)
                && node.peers()
                        .copiedFrom()
                        .filter(source -> !said.containsKey(source))
                        .isPresent();
    }

    /**
     * Decides whether the copied registry is complete. It is if the peer that supplied the copy answers KNOWS. If that
     * peer has not answered, a KNOWS from any other peer is enough.
     */
    private Knowledge judge(Map<String, Knowledge> said) {
        boolean sourceKnows = node.peers()
                .copiedFrom()
                .filter(source -> said.containsKey(source)
                        ? said.get(source) == Knowledge.KNOWS
                        : said.containsValue(Knowledge.KNOWS))
                .isPresent();
        if (sourceKnows) {
            return Knowledge.KNOWS;
        }
        // A node with a new disk learns from its peers that the cluster had clients.
        return said.containsValue(Knowledge.RESTARTED) ? Knowledge.RESTARTED : knowledge;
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
        if (knowledge != Knowledge.NEW) {
            assumeEarlierClients();
        }
        list.settle(
                isProvided(Namespace.PUBLIC) ? Set.of(Namespace.PUBLIC) : Set.of(),
                knowledge == Knowledge.RESTARTED ? graceTime : Duration.ZERO);
        if (list.rememberedCount() > 0) {
            log.info(
                    "this node lists {} remembered instances until their clients return or their leases end",
                    list.rememberedCount());
        }
        knowsAtNanos = loop.nanos() + graceTime.toNanos();
        settled = true;
        Optional.ofNullable(keeper).ifPresent(ListKeeper::start);
    }

    private boolean isProvided(Namespace namespace) {
        return parts.stream().anyMatch(part -> part.hasCopied(namespace));
    }

    boolean isSettled() {
        return settled;
    }

    Optional<String> listWarning() {
        return Optional.ofNullable(keeper).flatMap(ListKeeper::warning);
    }

    void close() {
        Optional.ofNullable(keeper).ifPresent(ListKeeper::close);
    }
}
