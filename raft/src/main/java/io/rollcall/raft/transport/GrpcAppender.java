package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.MemberLink;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/** Sends the log to a follower of an older release, on the thread of the {@link EntryAppender} that creates it. */
final class GrpcAppender extends GrpcLogAppender {
    private final MemberLink link;
    private final Thread sender = Thread.currentThread();

    GrpcAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower, MemberLink link) {
        super(server, leader, follower);
        this.link = link;
    }

    /** The engine calls this method from its constructor too. */
    @Override
    public GrpcServicesImpl getServerRpc() {
        try {
            return MemberRpc.of(getServer().getRaftServer()).older.server();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /**
     * Only the sending thread learns that the follower is no longer of an older release. It may be waiting for a stream
     * that has failed, and the engine ends that wait only if gRPC's threads find this appender running.
     */
    @Override
    public boolean isRunning() {
        // The fields are null while the constructor of the engine's class runs.
        return super.isRunning() && (!Thread.currentThread().equals(sender) || link.isOlder());
    }
}
