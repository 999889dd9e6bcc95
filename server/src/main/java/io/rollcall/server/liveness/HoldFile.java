package io.rollcall.server.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.wire.WireLimits;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code NAME+holds}, in which release 8 has saved the holds beside its last list. */
public final class HoldFile {
    private static final Logger log = LoggerFactory.getLogger(HoldFile.class);

    private final Path path;
    private final Runnable flushList;

    /** @param flushList writes the pending changes of the last list */
    public HoldFile(Path path, Runnable flushList) {
        this.path = path;
        this.flushList = flushList;
    }

    /** Writes the saved holds into the records of the listed instances, and deletes the file. */
    void moveInto(Replica replica) {
        if (!Files.exists(path)) {
            return;
        }
        try {
            JsonNode json = new ObjectMapper()
                    .readTree(TextFile.read(path, WireLimits.MESSAGE_BYTES).text());
            JsonNode names = json.path("saved");
            for (int i = 0; i < names.size() / 2; i++) {
                InstanceKey key = new InstanceKey(
                        names.path(2 * i).asText(), names.path(2 * i + 1).asText());
                restore(key, json.path("details").path(i), replica);
            }
            flushList.run();
            Files.delete(path);
        } catch (IOException | InvalidInstanceException unusable) {
            log.warn("this node cannot take the held instances from {}; delete that file", path, unusable);
        }
    }

    /**
     * The instance of a home that a peer has heard may have renewed since.
     *
     * @param details the reason, the seconds of the wait, whether the wait is over, and the lastDirtyTimestamp
     */
    private static void restore(InstanceKey key, JsonNode details, Replica replica) {
        LiveInstance listed = replica.get(key);
        InstanceRecord record = replica.holds().live(key);
        if (listed == null
                || record == null
                || listed.lease().isHome()
                || listed.encoded().lastDirtyTimestamp() != details.path(3).asLong()) {
            return;
        }
        if (listed.isRemembered()
                || record.version().home().name().equals(replica.self().name())) {
            replica.holds()
                    .restore(
                            record,
                            HoldReason.named(details.path(0).asText()),
                            details.path(2).asBoolean());
        }
    }
}
