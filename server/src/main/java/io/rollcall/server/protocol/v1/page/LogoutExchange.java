package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.wire.WireLimits;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.proof.Logouts;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.TextFile;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spreads revoked tokens to all nodes. Nodes exchange their {@link Logouts} at each logout and start. They repeat that while the
 * table has rows, so a node that was cut off catches up. The file {@code NAME+logouts} keeps the table through a restart.
 */
final class LogoutExchange {
    private static final Logger log = LoggerFactory.getLogger(LogoutExchange.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The first line keeps an empty table from looking like no answer. */
    private static final TextCodec<String> ROWS = TextCodec.of(rows -> "rows\n" + rows, Optional::of);

    private static final PeerQuestion<String, String> EXCHANGE = new PeerQuestion<>("logouts", ROWS, ROWS);

    private final NodeContext node;
    private final Logouts logouts;
    private final Loop loop;
    private final Path file;
    private final UnsavedFiles.Saver saver;

    /** Confined to the loop. */
    private String saved = "";

    LogoutExchange(NodeContext node, Logouts logouts) {
        this.node = node;
        this.logouts = logouts;
        loop = node.environment().loop("logouts");
        file = node.config().nodeFile("logouts");
        saver = node.unsavedFiles()
                .track(
                        UnsavedFiles.Severity.NOTE,
                        "write " + file,
                        "tokens that were logged out are valid again after a restart of all nodes; check data-dir");
        try {
            saved = Files.exists(file)
                    ? TextFile.read(file, WireLimits.MESSAGE_BYTES).text()
                    : "";
            logouts.merge(saved);
        } catch (IOException unreadable) {
            log.warn("this node ignores the logouts in {} ({})", file, unreadable.getMessage());
        }
    }

    void start() {
        node.peers().questions().answer(EXCHANGE, rows -> {
            logouts.merge(rows);
            loop.execute(this::save);
            return Optional.of(logouts.rows());
        });
        loop.execute(this::exchange);
        loop.every(INTERVAL, () -> {
            if (!saved.isEmpty()) {
                exchange();
            }
        });
    }

    /** Completes with the peers that have not answered. */
    CompletionStage<List<String>> exchange() {
        return node.peers()
                .questions()
                .ask(EXCHANGE, logouts.rows(), loop::execute)
                .thenApply(answers -> {
                    answers.byNode().values().forEach(logouts::merge);
                    save();
                    return answers.missing();
                });
    }

    private void save() {
        String rows = logouts.rows();
        if ((!rows.equals(saved) || saver.hasFailed()) && node.config().get(Keys.REMEMBER)) {
            saver.save(() -> DataFolder.write(file, rows));
        }
        saved = rows;
    }
}
