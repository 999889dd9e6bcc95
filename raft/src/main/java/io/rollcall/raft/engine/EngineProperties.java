package io.rollcall.raft.engine;

import io.rollcall.raft.entry.Batch;
import io.rollcall.raft.entry.BatchCodec;
import io.rollcall.raft.log.LogFile;
import io.rollcall.raft.model.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Translates the settings to properties of the engine. All other properties keep the engine's default. */
public final class EngineProperties {

    /** A batch just below the full size still takes one command of maximum size. */
    static final int MAX_BATCH_BYTES = Batch.FULL_BYTES + BatchCodec.MAX_COMMAND_BYTES + 4 * Batch.MAX_COMMANDS + 64;

    private EngineProperties() {}

    public static RaftProperties of(RaftSettings settings) {
        RaftProperties properties = new RaftProperties();
        // The engine's default is below /tmp.
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(settings.engineDirectory().toFile()));
        elections(properties, settings);
        log(properties, settings);
        // Snapshotter takes snapshots beside the apply thread. The engine's automatic snapshots would block every
        // write while the file is written.
        Snapshot.setAutoTriggerEnabled(properties, false);
        // The engine closes after a longer pause. A process that was suspended for a minute must continue.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(300, TimeUnit.SECONDS));
        // How long a new member may make no progress. It covers a new connection and one repeated transfer.
        RaftServerConfigKeys.setStagingTimeout(
                properties, millis(settings.election().multipliedBy(6).plusSeconds(3)));
        // Proposers retry for two seconds, or for 30 while a lone node starts.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(60, TimeUnit.SECONDS));
        return properties;
    }

    private static void elections(RaftProperties properties, RaftSettings settings) {
        Rpc.setTimeoutMin(properties, millis(settings.election()));
        Rpc.setTimeoutMax(properties, millis(settings.election().multipliedBy(2)));
        if (settings.isAlone()) {
            // There are no other candidates to wait for.
            Rpc.setFirstElectionTimeoutMin(properties, TimeDuration.valueOf(5, TimeUnit.MILLISECONDS));
            Rpc.setFirstElectionTimeoutMax(properties, TimeDuration.valueOf(20, TimeUnit.MILLISECONDS));
        }
    }

    /** Delays the first election, so that there is time to turn elections off. */
    static void postponeFirstElection(RaftProperties properties) {
        Rpc.setFirstElectionTimeoutMin(properties, TimeDuration.valueOf(20, TimeUnit.SECONDS));
        Rpc.setFirstElectionTimeoutMax(properties, TimeDuration.valueOf(21, TimeUnit.SECONDS));
    }

    private static void log(RaftProperties properties, RaftSettings settings) {
        Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(LogFile.MAX_BYTES));
        Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
        Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(LogFile.MAX_ENTRY_BYTES));
        // Must be larger than the limit of the appender above.
        Log.setWriteBufferSize(properties, SizeInBytes.valueOf("2MB"));
        Log.setSegmentCacheNumMax(properties, 2);
        Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        // Halves the number of forced writes. After a restart, the members determine the commit index again.
        Log.setLogMetadataEnabled(properties, false);
        // With this option, a follower that failed once to append entries appends none until it restarts. It also takes
        // a request that begins like one still being written for the same request, although it may contain more or
        // other entries. DurableAnswers waits for such a write instead.
        Log.setAppendEntriesComposeEnabled(properties, false);
        Log.setPurgeUptoSnapshotIndex(properties, true);
        Log.setPurgePreservationLogNum(properties, settings.limits().keptLogEntries());
        Log.setPurgeGap(properties, 1);
    }

    private static TimeDuration millis(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
