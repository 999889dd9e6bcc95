package io.rollcall.raft.engine;

import io.rollcall.raft.disk.Failures;
import io.rollcall.raft.log.DurableFile;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a member whose applied entries are not those of its group. A file beside the log keeps the member stopped after
 * a restart, when it might otherwise lead before it has compared itself again. Any thread may call.
 */
public final class Divergence {
    private static final Logger log = LoggerFactory.getLogger(Divergence.class);
    static final String NAME = "diverged";

    private final RaftSettings settings;
    private final Lifecycle lifecycle;
    private final Function<String, Optional<String>> nodes;
    private final LongSupplier appliedIndex;
    private final Path file;
    private volatile boolean found;

    public Divergence(
            RaftSettings settings,
            Lifecycle lifecycle,
            Function<String, Optional<String>> nodes,
            LongSupplier appliedIndex) {
        this.settings = settings;
        this.lifecycle = lifecycle;
        this.nodes = nodes;
        this.appliedIndex = appliedIndex;
        this.file = settings.groupDirectory().resolve(NAME);
    }

    public boolean isFound() {
        return found;
    }

    /** Fails the store if an earlier run has found a divergence, and returns whether it has. */
    public boolean load() throws IOException {
        if (Files.exists(file)) {
            fail(Files.readString(file).strip());
        }
        return found;
    }

    /** Fails the store for good. Blocks on the disk. */
    public synchronized void found(String evidence) {
        if (found) {
            return;
        }
        fail(evidence);
        try {
            DurableFile.write(file, evidence + "\n");
        } catch (IOException failed) {
            log.warn(
                    "{} cannot be written, so this member compares itself again after a restart: {}",
                    file,
                    Failures.reason(failed));
        }
    }

    private void fail(String evidence) {
        found = true;
        String folder = settings.dataDir().toAbsolutePath().normalize().toString();
        // The index keeps a second divergence from moving the folder into the first one.
        String aside = folder + ".diverged-" + appliedIndex.getAsLong();
        String export = settings.self() + "-diverged.jsonl.gz";
        String at = " --at " + nodes.apply(settings.self()).orElse("<URL of this node>");
        lifecycle.become(
                State.FAILED,
                "the entries of this member are not those of its group: " + evidence
                        + ". Its files are kept, and may hold the only copy of some writes. Export them with"
                        + " 'rollcall snapshot save --stale " + export + at + "'. To rejoin, run 'mv "
                        + quoted(folder) + " " + quoted(aside) + "' and restart this node. Then"
                        + " 'rollcall snapshot restore --dry-run " + export + at + "' shows what the group lacks");
    }

    private static String quoted(String path) {
        return path.matches("[\\w/.@+-]*") ? path : '"' + path.replaceAll("[\"$`\\\\]", "\\\\$0") + '"';
    }
}
