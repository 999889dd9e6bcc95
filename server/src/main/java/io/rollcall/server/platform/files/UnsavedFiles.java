package io.rollcall.server.platform.files;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of one node whose last save has failed. Thread-safe; a reader never waits for the disk. */
public final class UnsavedFiles {
    private static final Logger log = LoggerFactory.getLogger(UnsavedFiles.class);

    private final List<Saver> savers = new CopyOnWriteArrayList<>();

    /** How {@code rollcall doctor} reports an unsaved file. Only a problem changes its exit code. */
    public enum Severity {
        PROBLEM,
        NOTE
    }

    /** All disk operations of one save. */
    @FunctionalInterface
    public interface Write {
        void run() throws IOException;
    }

    /**
     * Adds a file for the life of the node. Its warning reads "cannot ACTION (CAUSE), so CONSEQUENCE".
     *
     * @param action names the file, as in "write FILE"
     * @param consequence what a restart loses, and what the operator should do
     */
    public Saver track(Severity severity, String action, String consequence) {
        Saver saver = new Saver(severity, action, consequence);
        savers.add(saver);
        return saver;
    }

    /** Returns one warning for each unsaved file. */
    public List<String> all() {
        return savers.stream().flatMap(Saver::warning).toList();
    }

    /** Returns the warnings of the severity {@link Severity#PROBLEM}. */
    public List<String> problems() {
        return savers.stream()
                .filter(saver -> saver.severity == Severity.PROBLEM)
                .flatMap(Saver::warning)
                .toList();
    }

    /** Runs the saves of one file, and logs only the first failure of a series. One thread at a time may save. */
    public static final class Saver {
        private final Severity severity;
        private final String action;
        private final String consequence;
        private volatile @Nullable String warning;

        private Saver(Severity severity, String action, String consequence) {
            this.severity = severity;
            this.action = action;
            this.consequence = consequence;
        }

        public void save(Write write) {
            try {
                write.run();
                if (hasFailed()) {
                    log.info("this node can {} again", action);
                }
                warning = null;
            } catch (IOException failed) {
                String text = "cannot " + action + " (" + failed + "), so " + consequence;
                if (!hasFailed()) {
                    log.warn(text);
                }
                warning = text;
            }
        }

        /** Whether the last save has failed. */
        public boolean hasFailed() {
            return warning != null;
        }

        private Stream<String> warning() {
            return Stream.ofNullable(warning);
        }
    }
}
