package io.rollcall.raft.transport;

import io.rollcall.raft.disk.EngineFiles;
import io.rollcall.raft.disk.ReceivedSnapshots;
import io.rollcall.raft.log.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Passes entries, snapshots and vote requests to the engine, and holds each answer back until what it confirms is on this
 * member's disk. The engine alone confirms entries that it finds in its cache, and forces neither a received snapshot nor
 * the directory of its vote file. Any thread may call.
 */
final class DurableAnswers {
    /** Bounds the answers that wait for a hanging disk. Further ones fail, and the leader sends the request again. */
    private static final int MAX_WAITING = 1_000;

    /** How long a snapshot waits for earlier entries. */
    private static final Duration DISK_WAIT = Duration.ofSeconds(30);

    private final RaftServer server;
    private final Path group;
    /** Guarded by this. */
    private final ReceivedSnapshots snapshots;
    /** The engine's answer to the last request that added entries. It writes them in order. Guarded by this. */
    private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(null);
    /** Answers that have waited for {@link #lastWrite}. Guarded by this. */
    private int waiting;

    /** @param group the directory with the log and the snapshots */
    DurableAnswers(RaftServer server, Path group) {
        this.server = server;
        this.group = group;
        this.snapshots = new ReceivedSnapshots(group);
    }

    CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        // The engine's outer method would pass the request to another thread and wait for it.
        RaftServer.Division division = MemberRpc.division(server, request.getServerRequest());
        RaftServerAsynchronousProtocol engine = (RaftServerAsynchronousProtocol) division;
        // The answer to a heartbeat confirms no entry that is not committed.
        return request.getEntriesCount() == 0
                ? engine.appendEntriesAsync(request)
                : append(engine, division.getRaftLog(), request);
    }

    private synchronized CompletableFuture<AppendEntriesReplyProto> append(
            RaftServerAsynchronousProtocol engine, RaftLog log, AppendEntriesRequestProto request) throws IOException {
        snapshots.discard();
        TermIndex last = TermIndex.valueOf(request.getEntries(request.getEntriesCount() - 1));
        boolean isRepeated = log.contains(last);
        CompletableFuture<AppendEntriesReplyProto> reply = engine.appendEntriesAsync(request);
        if (isRepeated) {
            // The flush index alone is no proof: until the disk has truncated replaced entries, it still counts them.
            CompletableFuture<?> written = afterLastWrite();
            reply = reply.thenCompose(answer -> answer.getResult() == AppendResult.SUCCESS
                    ? written.thenApply(done -> answer)
                    : CompletableFuture.completedFuture(answer));
        } else if (log.contains(last)) {
            lastWrite = reply;
            waiting = 0;
        }
        return reply.thenApply(answer -> requireFlushed(answer, log));
    }

    private CompletableFuture<?> afterLastWrite() {
        return lastWrite.isDone() || ++waiting <= MAX_WAITING
                ? lastWrite
                : CompletableFuture.failedFuture(new IOException("the disk has not written earlier entries yet"));
    }

    private static AppendEntriesReplyProto requireFlushed(AppendEntriesReplyProto answer, RaftLog log) {
        if (answer.getResult() == AppendResult.SUCCESS && log.getFlushIndex() < answer.getMatchIndex()) {
            throw new CompletionException(new IOException("entry " + answer.getMatchIndex() + " is not on the disk"));
        }
        return answer;
    }

    /** Blocks while the disk writes the part. */
    synchronized InstallSnapshotReplyProto install(InstallSnapshotRequestProto part) throws IOException {
        SnapshotChunkProto chunk = part.getSnapshotChunk();
        if (chunk.getRequestIndex() == 0) {
            snapshots.begin(sender(part));
        }
        try {
            InstallSnapshotReplyProto reply = server.installSnapshot(part.toBuilder()
                    .setSnapshotChunk(chunk.toBuilder().setDone(false))
                    .build());
            if (reply.getResult() != InstallSnapshotResult.SUCCESS) {
                snapshots.discard(sender(part));
                return reply;
            }
            snapshots.written(part.getSerializedSize());
            return chunk.getDone() ? complete(part, reply) : reply;
        } catch (IOException | RuntimeException failed) {
            snapshots.discard(sender(part));
            throw failed;
        }
    }

    private static String sender(InstallSnapshotRequestProto part) {
        return part.getServerRequest().getRequestorId().toStringUtf8();
    }

    /** The engine purges its log when a part is marked as the last one. It gets that mark after the file is forced. */
    private InstallSnapshotReplyProto complete(InstallSnapshotRequestProto last, InstallSnapshotReplyProto written)
            throws IOException {
        // The engine drops the writes that still wait for the disk, and would never answer their requests.
        MemberAnswers.await(lastWrite, DISK_WAIT);
        snapshots.force();
        SnapshotChunkProto chunk = last.getSnapshotChunk();
        InstallSnapshotReplyProto installed = server.installSnapshot(last.toBuilder()
                .setSnapshotChunk(chunk.toBuilder().clearFileChunks().setRequestIndex(chunk.getRequestIndex() + 1))
                .build());
        DurableFile.force(group);
        snapshots.discard();
        return installed.toBuilder().setRequestIndex(written.getRequestIndex()).build();
    }

    /** Called after a connection from another member has ended. Its transfer cannot go on. */
    synchronized void disconnected(String member) {
        snapshots.discard(member);
    }

    RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        RequestVoteReplyProto reply = server.requestVote(request);
        if (reply.getServerReply().getSuccess()) {
            forceVote(request);
        }
        return reply;
    }

    /** Makes this member's vote in an election durable, also that for itself. */
    void forceVote(RequestVoteRequestProto election) throws IOException {
        if (!election.getPreVote()) {
            DurableFile.force(EngineFiles.current(group));
        }
    }
}
