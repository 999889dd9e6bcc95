package io.rollcall.raft;

import io.rollcall.raft.log.DamagedStoreException;
import io.rollcall.raft.log.LogCheck;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains why the engine or a file has failed. */
final class Failures {
 private Failures() {}

    /** What an operator must change; empty if the failure does not show it. */
    static Optional<String> obstacle(Throwable failed) {
        return failed instanceof ObstacleException
                ? Optional.of(String.valueOf(failed.getMessage()))
                : DataDirectory.explain(failed)
                        .map(what -> what + ". This user has to read and write all files of the data directory");
    }

    /** Returns one line for the log and the status: the file that cannot be used, or else the innermost cause. */
    static String reason(Throwable failed) {
        return DataDirectory.explain(failed).orElseGet(() -> {
            Throwable cause = rootCause(failed);
            return cause == failed ? String.valueOf(failed.getMessage()) : failed.getMessage() + " (" + cause + ")";
        });
    }

    /** Whether a failure needs a stack trace. One of the disk or the network does not. */
    static boolean isBug(Throwable failed) {
        return !(rootCause(failed) instanceof IOException);
    }

    /** The engine wraps its exceptions, so the outer messages say little. */
    static Throwable rootCause(Throwable failed) {
        Throwable cause = failed;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
