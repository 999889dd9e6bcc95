package io.rollcall.server.maintenance.rules;

import io.rollcall.server.platform.files.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file of a {@link RuleTable}: the time of the write, and the {@link RuleRows}. Confined to one thread at a time. */
public final class RuleFile {
    private static final Logger log = LoggerFactory.getLogger(RuleFile.class);

    /** An unchanged table is written again after this time, so that the file shows when the node last ran. */
    private static final Duration REWRITE = Duration.ofDays(1);

    private final RuleTable kind;
    private final Path path;
    private final boolean hasPeers;
    private long savedChecksum;
    private long savedAt;

    public RuleFile(RuleTable kind, Path path, boolean hasPeers) {
        this.kind = kind;
        this.path = path;
        this.hasPeers = hasPeers;
    }

    /** Returns the saved rows; none if the file is missing or unusable. */
    public List<MaintenanceRule> load(long now) {
        if (!Files.exists(path)) {
            return List.of();
        }
        try {
            String[] parts = Files.readString(path).split("\n", 2);
            RuleRows saved = RuleRows.parse(kind, parts[parts.length - 1])
                    .filter(RuleRows::isWhole)
                    .orElseThrow(() -> new IOException("it is damaged"));
            savedAt = Long.parseLong(parts[0]);
            savedChecksum = saved.checksum();
            if (hasPeers && !saved.rows().isEmpty() && now - savedAt > kind.endKeptMillis) {
                throw new IOException("it is so old that the peers may have forgotten the end of a rule");
            }
            return saved.rows();
        } catch (IOException | NumberFormatException unusable) {
            log.warn(
                    "this node ignores the maintenance rules in {} ({}); repeat those that rollcall maintenance ls does not show",
                    path,
                    unusable.getMessage());
            return List.of();
        }
    }

    /** Replaces the file in one step if it is outdated, and returns when the disk has it. */
    public void save(RuleRows table, long now) throws IOException {
        if (table.checksum() == savedChecksum && (table.rows().isEmpty() || now - savedAt < REWRITE.toMillis())) {
            return;
        }
        DataFolder.write(path, now + "\n" + table.text());
        savedChecksum = table.checksum();
        savedAt = now;
    }
}
