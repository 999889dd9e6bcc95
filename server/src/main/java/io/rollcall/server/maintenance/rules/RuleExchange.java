package io.rollcall.server.maintenance.rules;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.StartSequence;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one {@link RuleTable} on the disk, and equal at all nodes. A node sends its checksum and its changed rows. A peer
 * whose checksum then differs answers with all rows. Thread-safe.
 */
final class RuleExchange {
    private final RuleTable table;
    private final Shared node;
    private final PeerQuestion<RuleRows, RuleRows> question;
    private final @Nullable RuleFile file;
    private final UnsavedFiles.Saver saver;
    private final AtomicBoolean isSaveQueued = new AtomicBoolean();

    /**
     * What the exchanges of both tables use.
     *
     * @param disk writes the files, so that a slow disk delays no exchange
     */
    record Shared(Rulebook rules, Supplier<Peers> peers, InstantSource wall, Loop loop, Loop disk) {}

    RuleExchange(RuleTable table, String questionName, Shared node, Config config, UnsavedFiles unsaved) {
        this.table = table;
        this.node = node;
        TextCodec<RuleRows> codec = TextCodec.of(RuleRows::text, text -> RuleRows.parse(table, text));
        question = new PeerQuestion<>(questionName, codec, codec);
        Path path = config.nodeFile(table.name().toLowerCase(Locale.ROOT));
        file = config.get(Keys.REMEMBER)
                ? new RuleFile(table, path, !config.get(Keys.PEERS).isEmpty())
                : null;
        // The list of rules already reports this failure as a problem.
        saver = unsaved.track(
                UnsavedFiles.Severity.NOTE,
                "save the maintenance rules in " + path,
                "a restart may undo their changes; check data-dir");
    }

    void load() {
        if (file != null) {
            node.rules.merge(file.load(node.wall.millis()), node.wall.millis());
        }
        node.peers.get().questions().answer(question, theirs -> {
            merge(theirs);
            RuleRows summary = withChecksum(List.of());
            return Optional.of(summary.checksum() == theirs.checksum() ? summary : node.rules.all(table));
        });
    }

    StartSequence.Step<RuleRows, RuleRows> startStep(String subject) {
        return new StartSequence.Step<>(subject, question, () -> withChecksum(List.of()), node.loop, answers -> {
            reconcile(answers);
            node.rules.precedeReads();
        });
    }

    /** Sends those of the changed rows that belong to this table. Completes when this node has the rows of the answers. */
    CompletableFuture<PeerAnswers<RuleRows>> exchange(List<MaintenanceRule> changed) {
        return node.peers
                .get()
                .questions()
                .ask(question, withChecksum(changed), node.loop::execute)
                .thenApply(answers -> {
                    reconcile(answers.byNode());
                    return answers;
                })
                .toCompletableFuture();
    }

    private RuleRows withChecksum(List<MaintenanceRule> rows) {
        return new RuleRows(
                node.rules.checksum(table),
                rows.stream().filter(row -> row.table() == table).toList());
    }

    /** Merges the peers' rows, and sends them the rows that they lack. */
    private void reconcile(Map<String, RuleRows> answers) {
        answers.values().forEach(this::merge);
        long own = node.rules.checksum(table);
        if (answers.values().stream().anyMatch(theirs -> theirs.checksum() != own)) {
            node.peers.get().questions().ask(question, node.rules.all(table), node.loop::execute, later -> {});
        }
    }

    private void merge(RuleRows theirs) {
        if (!theirs.rows().isEmpty()) {
            node.rules.merge(theirs.rows(), node.wall.millis());
            saveSoon();
        }
    }

    void saveSoon() {
        if (!isSaveQueued.getAndSet(true)) {
            node.disk.execute(this::save);
        }
    }

    /** Must run on the loop of the disk. */
    void save() {
        isSaveQueued.set(false);
        saver.save(() -> {
            if (file != null) {
                file.save(node.rules.all(table), node.wall.millis());
            }
        });
    }

    boolean isUnsaved() {
        return saver.hasFailed();
    }
}
