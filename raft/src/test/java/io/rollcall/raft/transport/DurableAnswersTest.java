package io.rollcall.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.raft.ForcedFiles;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("system")
class DurableAnswersTest {
    @AutoClose
    private final BareFollower follower;

    private final DurableAnswers answers;

    DurableAnswersTest(@TempDir Path directory) throws IOException {
        follower = new BareFollower(directory);
        answers = new DurableAnswers(follower.server, follower.group);
    }

    private CompletableFuture<AppendEntriesReplyProto> append(long term, long first, long last) throws IOException {
        return answers.append(follower.entries(term, first, last).build());
    }

    private InstallSnapshotReplyProto install(String transfer, int part) throws IOException {
        return answers.install(follower.snapshotPart(transfer, part).build());
    }

    /** The engine alone has answered the same entries by then, and the heartbeat after them. */
    private void assertUnanswered(CompletableFuture<?> repeated, long term, long first, long last) throws IOException {
        assertThat(follower.append(follower.entries(term, first, last)).join().getMatchIndex())
                .isEqualTo(last);
        assertThat(answers.append(follower.heartbeat(term).build()).join().getResult())
                .isEqualTo(AppendResult.SUCCESS);
        assertThat(repeated).isNotDone();
    }

    @Test
    void repeated_entries_are_confirmed_only_when_the_disk_has_them() throws IOException {
        follower.hangDisk();
        CompletableFuture<AppendEntriesReplyProto> first = append(1, 0, 2);
        CompletableFuture<AppendEntriesReplyProto> repeated = append(1, 0, 1);
        assertUnanswered(CompletableFuture.anyOf(first, repeated), 1, 0, 2);

        follower.resumeDisk();

        assertThat(repeated.join().getMatchIndex()).isEqualTo(1);
        assertThat(follower.log().getFlushIndex()).isEqualTo(2);
    }

    @Test
    void forced_entries_that_a_new_leader_replaces_do_not_count_for_their_successors() throws IOException {
        append(1, 0, 5).join();
        follower.hangDisk();
        CompletableFuture<?> unused = append(1, 6, 6);
        follower.awaitHang();
        unused = append(2, 3, 4);
        CompletableFuture<AppendEntriesReplyProto> repeated = append(2, 3, 4);
        assertThat(follower.log().getFlushIndex()).isEqualTo(5);
        assertUnanswered(repeated, 2, 3, 4);

        follower.resumeDisk();

        assertThat(repeated.join().getMatchIndex()).isEqualTo(4);
    }

    @Test
    void an_entry_that_is_only_in_the_cache_is_never_confirmed() throws IOException {
        follower.hangDisk();
        CompletableFuture<?> _ = follower.append(follower.entries(1, 0, 0));

        assertThatThrownBy(() -> append(1, 0, 0).join()).hasRootCauseMessage("entry 0 is not on the disk");
    }

    @Test
    void a_member_that_could_not_take_a_part_of_the_log_takes_the_next() throws IOException {
        append(1, 0, 0).join();
        AppendEntriesRequestProto.Builder outdated = follower.entries(1, 1, 1);
        outdated.getEntriesBuilder(0).setTerm(0);
        assertThatThrownBy(() -> answers.append(outdated.build()).join()).hasStackTraceContaining("term");

        answers.append(follower.entries(1, 1, 2).setLeaderCommit(2).build()).join();

        assertThat(follower.log().getFlushIndex()).isEqualTo(2);
        Eventually.until("all is applied", () -> follower.division.getInfo().getLastAppliedIndex() == 2);
    }

    @Test
    void a_snapshot_is_forced_before_it_replaces_the_log_and_a_vote_before_it_is_given() throws Throwable {
        append(1, 0, 2).join();
        install("one", 0);

        List<String> forced = ForcedFiles.by(follower.group, () -> {
            InstallSnapshotReplyProto reply = install("one", 1);
            assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
            assertThat(reply.getRequestIndex()).isEqualTo(1);
            assertThat(answers.vote(follower.voteRequest("n2", 2, false))
                            .getServerReply()
                            .getSuccess())
                    .isTrue();
        });

        // The file has this name only until the engine installs it.
        assertThat(forced).containsSubsequence("tmp", "tmp/snapshot-one", "tmp/snapshot-one/snapshot.1_9", "", "");
        assertThat(forced).endsWith("current/raft-meta.tmp", "current");
        assertThat(follower.group.resolve("sm/snapshot.1_9")).hasContent("ab");
        Eventually.until("the log is purged", () -> follower.log().getStartIndex() == RaftLog.INVALID_LOG_INDEX);
    }

    @Test
    void a_broken_transfer_is_deleted_by_the_next_one_by_entries_and_with_its_connection() throws IOException {
        install("one", 0);
        install("two", 0);
        answers.disconnected("n2");
        assertThat(follower.files("snapshot-.*")).containsExactly("tmp/snapshot-two");

        answers.disconnected("n1");
        assertThat(follower.files("snapshot.*")).isEmpty();

        install("three", 0);
        append(1, 0, 0).join();
        assertThat(follower.files("snapshot.*")).isEmpty();

        install("four", 0);
        InstallSnapshotRequestProto.Builder damaged = follower.snapshotPart("four", 1);
        damaged.getSnapshotChunkBuilder().getFileChunksBuilder(0).setData(ByteString.copyFromUtf8("x"));
        assertThatThrownBy(() -> answers.install(damaged.build())).hasMessageContaining("MD5 mismatch");
        assertThat(follower.files("snapshot.*")).isEmpty();
    }
}
