package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.MemberLink;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.storage.FileChunkReader;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Sends one snapshot to one follower, in small parts of which several are in flight. It has no time limit: it fails when
 * the connection ends, and {@code Reconnector} ends a silent one. Used by the own thread of one {@link EntryAppender}.
 */
final class SnapshotTransfer implements Closeable {
    /** A part takes less than the default election timeout at 1 Mbit/s, and the follower counts each as a heartbeat. */
    private static final int PART_BYTES = 32 << 10;

    /** Allows 10 MB/s at a round trip of 100 ms. */
    private static final int MAX_UNANSWERED_PARTS = 32;

    private final EntryAppender appender;
    private final MemberLink link;
    private final SnapshotInfo snapshot;
    private final FileInfo file;
    /** Keeps the file open, so the transfer goes on if a newer snapshot replaces it. */
    private final FileChunkReader reader;

    private final Queue<CompletableFuture<InstallSnapshotReplyProto>> unanswered = new ArrayDeque<>();
    private int parts;
    private boolean isAllSent;

    SnapshotTransfer(EntryAppender appender, MemberLink link, SnapshotInfo snapshot) throws IOException {
        this.appender = appender;
        this.link = link;
        this.snapshot = snapshot;
        this.file = snapshot.getFiles().get(0);
        this.reader = FileChunkReader.newInstance(
                file, Path.of("sm").resolve(file.getPath().getFileName()));
    }

    long index() {
        return snapshot.getIndex();
    }

    /** Reads the answers so far and sends more parts. Returns whether the follower has the snapshot. Waits for no answer. */
    boolean advance() throws IOException {
        while (!unanswered.isEmpty() && unanswered.element().isDone()) {
            InstallSnapshotReplyProto reply = MemberAnswers.await(unanswered.remove(), Duration.ZERO);
            if (reply.getResult() == InstallSnapshotResult.NOT_LEADER) {
                appender.onFollowerTerm(reply.getTerm());
            }
            if (!reply.getServerReply().getSuccess()) {
                throw new IOException("it responded with " + reply.getResult());
            }
            appender.getFollower().updateLastRpcResponseTime();
            if (reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED) {
                return true;
            }
        }
        while (!isAllSent && unanswered.size() < MAX_UNANSWERED_PARTS && appender.isRunning()) {
            CompletableFuture<InstallSnapshotReplyProto> answer = MemberAnswers.call(
                    link, MemberCall.INSTALL_SNAPSHOT, nextPart(), InstallSnapshotReplyProto::parseFrom);
            unanswered.add(answer);
            CompletableFuture<?> _ = answer.whenComplete((reply, failure) -> appender.wake());
            appender.getFollower().updateLastRpcSendTime(false);
        }
        return isAllSent && unanswered.isEmpty();
    }

    private InstallSnapshotRequestProto nextPart() throws IOException {
        // Has the term in which the appender began, or fails. The engine's own parts take the member's current term, in
        // which another member may lead.
        AppendEntriesRequestProto leader = appender.request(List.of(), null);
        FileChunkProto data = reader.readFileChunk(PART_BYTES);
        isAllSent = data.getDone();
        InstallSnapshotRequestProto.Builder part = InstallSnapshotRequestProto.newBuilder()
                // A follower refuses call ids below that of a broken transfer, even from another leader.
                .setServerRequest(leader.getServerRequest().toBuilder().clearCallId())
                .setLeaderTerm(leader.getLeaderTerm())
                .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                        // Names the follower's directory. A follower that deletes no broken transfer then keeps one
                        // copy.
                        .setRequestId(Long.toString(index()))
                        .setRequestIndex(parts++)
                        .setTermIndex(snapshot.getTermIndex().toProto())
                        .addFileChunks(data)
                        .setTotalSize(file.getFileSize())
                        .setDone(isAllSent));
        if (isAllSent) {
            // Only here, because the follower forces the members to its disk with each part that names them.
            RaftConfiguration members = appender.getServer().getRaftConf();
            part.setLastRaftConfigurationLogEntryProto(
                    LogProtoUtils.toLogEntryProto(members, null, members.getLogEntryIndex()));
        }
        return part.build();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
