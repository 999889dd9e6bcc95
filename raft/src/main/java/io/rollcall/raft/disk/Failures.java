package io.rollcall.raft.disk;

import java.io.IOException;
import java.util.Optional;

/** Explains why the engine or a file has failed. */
public final class Failures {
    private Failures() {}

    /** What an operator must change; empty if the failure does not show it. */
    public static Optional<String> obstacle(Throwable failed) {
        return failed instanceof ObstacleException
                ? Optional.of(String.valueOf(failed.getMessage()))
                : DataDirectory.explain(failed)
                        .map(what -> what + ". This user has to read and write all files of the data directory");
    }

    /** Returns one line for the log and the status: the file that cannot be used, or else the innermost cause. */
    public static String reason(Throwable failed) {
        return DataDirectory.explain(failed).orElseGet(() -> {
            Throwable cause = rootCause(failed);
            return cause.equals(failed)
                    ? String.valueOf(failed.getMessage())
                    : failed.getMessage() + " (" + cause + ")";
        });
    }

    /** Whether a failure needs a stack trace. One of the disk or the network does not. */
    public static boolean isBug(Throwable failed) {
        return !(rootCause(failed) instanceof IOException);
    }

    /** The engine wraps its exceptions, so the outer messages say little. */
    public static Throwable rootCause(Throwable failed) {
        Throwable cause = failed;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
