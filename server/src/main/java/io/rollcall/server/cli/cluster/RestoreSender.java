package io.rollcall.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Json;
import io.rollcall.server.api.RestoreDocument;
import io.rollcall.server.backup.BackupEntry;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.NodeClient;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sends entries of a backup to a node, many in each request, and tries again while the group has no leader. */
final class RestoreSender {
    /** As many as the log takes in one entry. */
    private static final int MAX_BATCH = 256;

    private static final int MAX_BATCH_BYTES = 1 << 20;
    private static final int MAX_TRIES = 10;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    private final NodeClient node;
    private final Console console;
    private final int total;
    /** The entries of the next request, in JSON with commas between. */
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();

    private int batchSize;
    private int restored;
    private final List<RestoreDocument.Left> left = new ArrayList<>();
    private long lastProgressNanos;

    /** @param total number of entries that will be sent */
    RestoreSender(NodeClient node, Console console, int total) {
        this.node = node;
        this.console = console;
        this.total = total;
        this.lastProgressNanos = console.nanos().getAsLong();
    }

    void add(BackupEntry entry) {
        batch.writeBytes(EurekaJson.utf8(batchSize == 0 ? "{\"entries\":[" : ","));
        batch.writeBytes(Json.write(entry::write));
        batchSize++;
        if (batchSize == MAX_BATCH || batch.size() >= MAX_BATCH_BYTES) {
            send();
        }
    }

    /** Sends the entries that were added since the last request. */
    void send() {
        if (batchSize == 0) {
            return;
        }
        batch.writeBytes(EurekaJson.utf8("]}"));
        RestoreDocument answer = node.as(RestoreDocument.class, post(batch.toByteArray()));
        restored += answer.restored();
        left.addAll(answer.left());
        batch.reset();
        batchSize = 0;
        if (console.since(lastProgressNanos).compareTo(PROGRESS_INTERVAL) >= 0) {
            lastProgressNanos = console.nanos().getAsLong();
            console.err().println("Restored " + restored + " of " + total);
        }
    }

    private JsonNode post(byte[] body) {
        for (int attempt = 1; ; attempt++) {
            try {
                return node.ask("POST", "raft/entries", body);
            } catch (CommandFailedException failed) {
                if (failed.exitCode() == CommandFailedException.REFUSED || attempt == MAX_TRIES) {
                    String message = failed.getMessage() + ". Before that, " + restored + " of " + total
                            + " entries were restored; the same command continues there";
                    throw failed.withMessage(message);
                }
            }
            console.sleep(RETRY_DELAY);
        }
    }

    /** Sums up the answers so far. */
    RestoreDocument result() {
        return new RestoreDocument(restored, left);
    }
}
