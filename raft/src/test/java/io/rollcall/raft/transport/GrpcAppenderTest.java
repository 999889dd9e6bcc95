package io.rollcall.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class GrpcAppenderTest {
    /** Otherwise the engine ignores the failure of the stream, and the sender waits for that stream for ever. */
    @Test
    void after_the_upgrade_of_its_follower_it_stops_sending_but_still_handles_failures(@TempDir Path directory)
            throws Exception {
        try (Stores stores =
                new Stores(directory, 2).election(Duration.ofSeconds(2)).startAll()) {
            RaftStore leader = stores.leader();
            RaftPeerId upgraded =
                    RaftPeerId.valueOf(stores.other(leader).status().self());
            MemberRpc rpc = MemberRpc.of(Stores.server(leader));
            EntryAppender owner = rpc.appender(upgraded).orElseThrow();

            GrpcAppender appender = new GrpcAppender(
                    owner.getServer(), owner.getLeaderState(), owner.getFollower(), rpc.link(upgraded));

            assertThat(appender.isRunning()).as("for the sending thread").isFalse();
            assertThat(CompletableFuture.supplyAsync(appender::isRunning, task -> new Thread(task).start())
                            .join())
                    .as("for a thread of gRPC")
                    .isTrue();
        }
    }
}
