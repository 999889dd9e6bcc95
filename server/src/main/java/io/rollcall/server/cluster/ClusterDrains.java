package io.rollcall.server.cluster;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.registry.drains.DrainFile;
import io.rollcall.server.registry.drains.DrainRows;
import io.rollcall.server.registry.drains.LastingDrain;
import io.rollcall.server.registry.drains.LastingDrains;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link LastingDrains} on the disk, and equal at all nodes. A node sends its checksum and its changed rows. A
 * peer whose checksum then differs answers with all rows. A healthy cluster without rows sends nothing after its start.
 *
 * <p>Thread-safe. The file is written on a loop of its own, so that a slow disk delays no exchange.
 */
public final class ClusterDrains {
    private static final TextCodec<DrainRows> CODEC = TextCodec.of(DrainRows::text, DrainRows::parse);
    private static final PeerQuestion<DrainRows, DrainRows> QUESTION = new PeerQuestion<>("host-drains", CODEC, CODEC);

    private static final int CHECKS_PER_COMPARISON = 5;
    private static final Duration RETRY = Duration.ofMillis(500);

    private final LastingDrains table;
    private final Supplier<Peers> peers;
    private final InstantSource wall;
    private final Loop loop;
    private final Loop disk;
    private final boolean hasPeers;
    private final @Nullable DrainFile file;
    private final UnsavedFiles.Saver saver;
    private final AtomicBoolean isSaveQueued = new AtomicBoolean();

    private volatile List<String> olderPeers = List.of();

    /** Confined to the thread that calls {@link #check}. */
    private long checks;

    /**
     * How far a change has come.
     *
     * @param unconfirmed the peers that may run without the change
     * @param timeLeft the unused part of the wait
     */
    public record Spread(boolean isUnsaved, List<String> unconfirmed, Duration timeLeft) {}

    public ClusterDrains(
            LastingDrains table, Config config, Environment environment, Supplier<Peers> peers, UnsavedFiles unsaved) {
        this.table = table;
        this.peers = peers;
        wall = environment.wall();
        loop = environment.loop("host-drains");
        disk = environment.loop("host-drains-file");
        hasPeers = !config.get(Keys.PEERS).isEmpty();
        Path path = config.nodeFile("hosts");
        file = config.get(Keys.REMEMBER).orElse(true) ? new DrainFile(path, hasPeers) : null;
        // The list of lasting drains already reports this failure as a problem.
        saver = unsaved.track(
                UnsavedFiles.Severity.NOTE,
                "save the lasting drains in " + path,
                "a restart may undo their changes; check data-dir");
    }

    /** Loads the file. Call it before the node listens, because peers take a node without an answer for an older one. */
    public void load() {
        if (file != null) {
            table.merge(file.load(wall.millis()), wall.millis());
        }
        peers.get().questions().answer(QUESTION, theirs -> {
            merge(theirs);
            DrainRows own = table.all();
            return Optional.of(own.checksum() == theirs.checksum() ? new DrainRows(own.checksum(), List.of()) : own);
        });
    }

    /** Without this step, a starting node would offer the instances of a host that was drained in its absence. */
    public void addTo(StartSequence start) {
        start.beforeReads(new StartSequence.Step<>(
                "which hosts are drained",
                QUESTION,
                () -> new DrainRows(table.checksum(), List.of()),
                loop,
                this::reconcile));
    }

    /** One thread must call this once a second. */
    public void check(ClusterView view) {
        boolean hasRows = table.bytes() > 0;
        if (hasRows) {
            loop.execute(() -> table.refresh(wall.millis()));
            saveSoon();
        }
        // A peer that cannot call this node cannot send its first row.
        if (hasPeers
                && ++checks % CHECKS_PER_COMPARISON == 0
                && (hasRows || view.peers().stream().anyMatch(peer -> peer.link() == ClusterView.Link.ONE_WAY))) {
            loop.execute(() -> exchange(List.of(), answers -> {}));
        }
    }

    private void exchange(List<LastingDrain> changed, Consumer<PeerAnswers<DrainRows>> whenAll) {
        peers.get().questions().ask(QUESTION, new DrainRows(table.checksum(), changed), loop::execute, answers -> {
            olderPeers = answers.withoutAnswer();
            reconcile(answers.byNode());
            whenAll.accept(answers);
        });
    }

    /** Merges the peers' rows, and sends them the rows that they lack. */
    private void reconcile(Map<String, DrainRows> answers) {
        answers.values().forEach(this::merge);
        DrainRows own = table.all();
        if (answers.values().stream().anyMatch(theirs -> theirs.checksum() != own.checksum())) {
            peers.get().questions().ask(QUESTION, own, loop::execute, later -> {});
        }
    }

    private void merge(DrainRows theirs) {
        if (!theirs.rows().isEmpty()) {
            table.merge(theirs.rows(), wall.millis());
            saveSoon();
        }
    }

    /** Fetches the peers' rows, so that a write gets a later stamp. Completes with the {@link #olderPeers}. */
    public CompletableFuture<List<String>> catchUp() {
        var older = new CompletableFuture<List<String>>();
        exchange(List.of(), answers -> older.complete(answers.withoutAnswer()));
        return older;
    }

    /** Saves the table, and sends its changed rows until each peer has them or is dead, or the wait is over. */
    public CompletableFuture<Spread> spread(List<LastingDrain> changed, Duration wait) {
        long deadline = loop.nanos() + wait.toNanos();
        var sent = new CompletableFuture<List<String>>();
        send(changed, deadline, sent);
        return CompletableFuture.runAsync(this::save, disk::execute)
                .thenCombine(
                        sent,
                        (saved, unconfirmed) -> new Spread(
                                isUnsaved(), unconfirmed, Duration.ofNanos(Math.max(0, deadline - loop.nanos()))));
    }

    private void send(List<LastingDrain> changed, long deadline, CompletableFuture<List<String>> result) {
        exchange(changed, answers -> {
            List<String> unconfirmed = new ArrayList<>(answers.missing());
            unconfirmed.removeAll(PeerCensus.of(peers.get().view()).with(PeerCensus.Contact.DEAD));
            if (changed.stream().allMatch(row -> row.until() <= row.stamp())) {
                // A release without lasting drains needs no undrain.
                unconfirmed.removeAll(answers.withoutAnswer());
            }
            if (unconfirmed.isEmpty() || loop.nanos() - deadline >= 0) {
                result.complete(unconfirmed);
            } else {
                loop.after(RETRY, () -> send(changed, deadline, result));
            }
        });
    }

    private void saveSoon() {
        if (!isSaveQueued.getAndSet(true)) {
            disk.execute(this::save);
        }
    }

    private void save() {
        isSaveQueued.set(false);
        saver.save(() -> {
            if (file != null) {
                file.save(table.all(), wall.millis());
            }
        });
    }

    /** Whether the last write of the file has failed. */
    public boolean isUnsaved() {
        return saver.hasFailed();
    }

    /** The peers whose release ignores lasting drains, as of the last exchange. */
    public List<String> olderPeers() {
        return olderPeers;
    }
}
