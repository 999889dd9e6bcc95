package io.rollcall.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rollcall.raft.ForcedFiles;
import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.disk.SavedLog;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.raft.transport.link.LinkPort;
import io.rollcall.raft.transport.link.Members;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pins the behaviour of Ratis that this module needs and that its API does not promise. If a test fails after an upgrade, review the
 * classes that its comment names.
 */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("system")
class RatisAssumptionsTest {
    @Nested
    class Follower {
        @AutoClose
        private final BareFollower follower;

        Follower(@TempDir Path directory) throws IOException {
            follower = new BareFollower(directory);
        }

        private AppendEntriesReplyProto answer(AppendEntriesRequestProto.Builder request) throws IOException {
            return follower.append(request).join();
        }

        private AppendEntriesReplyProto commit(long previous, long leaderCommit) throws IOException {
            return answer(follower.heartbeat(1)
                    .setPreviousLog(TermIndex.valueOf(1, previous).toProto())
                    .setLeaderCommit(leaderCommit));
        }

        private FollowerInfoProto info() {
            return follower.division.getInfo().getRoleInfoProto().getFollowerInfo();
        }

        /** DurableAnswers, GroupState. */
        @Test
        void new_entries_wait_for_the_disk_while_repeated_ones_and_heartbeats_do_not() throws Throwable {
            answer(follower.entries(1, 0, 0));
            follower.hangDisk();
            CompletableFuture<AppendEntriesReplyProto> written = follower.append(follower.entries(1, 1, 2));

            assertThat(follower.log().contains(TermIndex.valueOf(1, 2))).isTrue();
            assertThat(answer(follower.entries(1, 1, 2)).getMatchIndex()).isEqualTo(2);
            assertThat(commit(2, 2).getMatchIndex()).isEqualTo(-1);
            assertThat(follower.log().getFlushIndex()).isZero();
            assertThat(follower.log().getLastCommittedIndex()).isZero();
            assertThat(info().getOutstandingOp()).isEqualTo(1);
            assertThat(written).isNotDone();

            assertThat(ForcedFiles.by(follower.group, () -> {
                        follower.resumeDisk();
                        written.join();
                    }))
                    .contains("current/log_inprogress_0");
            assertThat(written.join().getMatchIndex()).isEqualTo(2);
            assertThat(follower.log().getFlushIndex()).isEqualTo(2);
            assertThat(info().getOutstandingOp()).isZero();
        }

        /** AppendRequests, CommitNotices. */
        @Test
        void a_heartbeat_commits_up_to_its_previous_entry_and_a_refusal_names_the_next_index() throws IOException {
            answer(follower.entries(1, 0, 5));
            assertThat(answer(follower.heartbeat(1)).getFollowerCommit()).isEqualTo(-1);
            assertThat(commit(3, 5).getFollowerCommit()).isEqualTo(3);

            AppendEntriesReplyProto gap = commit(9, 9);
            AppendEntriesReplyProto otherTerm = answer(
                    follower.heartbeat(1).setPreviousLog(TermIndex.valueOf(0, 5).toProto()));
            AppendEntriesReplyProto committed = answer(follower.entries(1, 2, 7));
            assertThat(List.of(gap, otherTerm, committed))
                    .allMatch(
                            reply -> reply.getResult() == AppendResult.INCONSISTENCY && reply.getFollowerCommit() == 3)
                    .extracting(AppendEntriesReplyProto::getNextIndex)
                    .containsExactly(6L, 5L, 4L);
        }

        /** AppendRequests, SnapshotTransfer, MemberRequests. */
        @Test
        void an_earlier_term_is_refused_with_the_current_one() throws IOException {
            answer(follower.heartbeat(3));

            AppendEntriesReplyProto reply = answer(follower.heartbeat(1));
            InstallSnapshotReplyProto part = follower.server.installSnapshot(
                    follower.snapshotPart("one", 0).build());

            assertThat(reply.getResult()).isEqualTo(AppendResult.NOT_LEADER);
            assertThat(part.getResult()).isEqualTo(InstallSnapshotResult.NOT_LEADER);
            assertThat(List.of(reply.getTerm(), part.getTerm())).containsOnly(3L);
        }

        /** Greeting. */
        @Test
        void a_request_for_another_member_is_accepted_and_one_for_another_group_is_not() throws IOException {
            AppendEntriesRequestProto.Builder request = follower.heartbeat(1);
            request.getServerRequestBuilder().setReplyId(ByteString.copyFromUtf8("n2"));
            assertThat(answer(request).getResult()).isEqualTo(AppendResult.SUCCESS);

            request.getServerRequestBuilder()
                    .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId()));
            assertThatThrownBy(() -> answer(request)).isInstanceOf(GroupMismatchException.class);
        }

        /** DurableAnswers, ReceivedSnapshots, SnapshotTransfer. */
        @Test
        void a_snapshot_stays_in_its_own_directory_and_the_log_is_kept_until_a_part_is_marked_as_the_last()
                throws IOException {
            answer(follower.entries(1, 0, 2));
            follower.server.installSnapshot(follower.snapshotPart("broken", 0).build());
            follower.server.installSnapshot(follower.snapshotPart("one", 0).build());
            InstallSnapshotRequestProto.Builder last = follower.snapshotPart("one", 1);
            last.getSnapshotChunkBuilder().setDone(false);
            follower.server.installSnapshot(last.build());

            assertThat(follower.files("snapshot\\..*|log_.*"))
                    .containsExactly(
                            "current/log_inprogress_0",
                            "tmp/snapshot-broken/snapshot.1_9",
                            "tmp/snapshot-one/snapshot.1_9",
                            "tmp/snapshot-one/snapshot.1_9.md5");

            last.getSnapshotChunkBuilder().setDone(true).setRequestIndex(2).clearFileChunks();
            follower.server.installSnapshot(last.build());

            assertThat(follower.group.resolve("sm/snapshot.1_9")).hasContent("ab");
            assertThat(follower.log().getStartIndex()).isEqualTo(-1);
            assertThat(commit(9, 9).getFollowerCommit()).isEqualTo(9);
            assertThat(follower.server
                            .installSnapshot(follower.snapshotPart("again", 0).build())
                            .getResult())
                    .isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
        }

        /** The package log, SavedLog, EngineFiles, Snapshotter. */
        @Test
        void the_files_have_the_known_layout_and_a_purge_deletes_whole_segments() throws IOException {
            answer(follower.entries(1, 0, 2));
            answer(follower.entries(2, 3, 14).setLeaderCommit(14));

            assertThat(follower.files("log_.*|raft-meta|sm"))
                    .containsExactly("current/log_0-2", "current/log_inprogress_3", "current/raft-meta", "sm");
            assertThat(follower.group.resolve("current/raft-meta")).content().contains("term=2", "votedFor=");
            assertThat(SavedLog.read(follower.group).tail())
                    .extracting(LogEntryProto::getTerm)
                    .hasSize(15)
                    .startsWith(1L, 1L, 1L, 2L);

            Eventually.until("all is applied", () -> follower.division.getInfo().getLastAppliedIndex() == 14);
            follower.log().purge(14).join();
            assertThat(follower.files("log_.*")).containsExactly("current/log_inprogress_3");
        }

        /** SilentLeader, LostLeader, Leadership. */
        @Test
        void a_pre_vote_changes_no_term_and_a_hand_over_skips_it() throws IOException {
            assertThat(wouldVote()).as("without a leader").isTrue();
            answer(follower.entries(1, 0, 0));
            assertThat(wouldVote()).as("within the election timeout").isFalse();
            assertThat(follower.division.getInfo().getCurrentTerm()).isEqualTo(1);

            follower.server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                    .setServerRequest(follower.from("n1"))
                    .setLeaderLastEntry(TermIndex.valueOf(1, 0).toProto())
                    .build());

            Eventually.until(
                    "the term rises although no other member runs",
                    () -> follower.division.getInfo().getCurrentTerm() > 1);
        }

        private boolean wouldVote() throws IOException {
            return follower.server
                    .requestVote(follower.voteRequest("n2", 7, true))
                    .getServerReply()
                    .getSuccess();
        }
    }

    /** EntryAppender, CommitNotices, EngineClient. */
    @Test
    void a_leader_lets_its_appender_lower_the_match_index_and_send_in_its_term_only(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 2)) {
            stores.election(Stores.NEVER).start("n1");
            stores.election(Duration.ofSeconds(2)).start("n0");
            RaftStore leader = stores.leader();
            RaftServer server = Stores.server(leader);
            EntryAppender appender =
                    MemberRpc.of(server).appender(RaftPeerId.valueOf("n1")).orElseThrow();
            FollowerInfo follower = appender.getFollower();
            long term = leader.status().term();
            assertThat(appender.getServer()).isInstanceOf(RaftClientAsynchronousProtocol.class);
            assertThat(appender.request(List.of(), null).getLeaderTerm()).isEqualTo(term);
            assertThat(follower.getMatchIndex()).isNotNegative();

            assertThat(appender.onFollowerTerm(term + 1)).isTrue();

            Eventually.until("the term has ended", () -> leader.status().term() > term);
            assertThat(appender.isRunning()).isFalse();
            assertThatThrownBy(() -> appender.request(List.of(), null)).isInstanceOf(IllegalStateException.class);
            stores.stop("n0");
            follower.setSnapshotIndex(RaftLog.INVALID_LOG_INDEX);
            assertThat(follower.getMatchIndex()).isEqualTo(-1);
        }
    }

    /** Fails if Ratis changes its set of messages, because MemberRpc must carry each of them. */
    @Test
    void members_exchange_only_the_known_messages() {
        assertThat(Stream.of(RaftServerProtocol.class, RaftServerAsynchronousProtocol.class)
                        .flatMap(protocol -> Stream.of(protocol.getMethods())))
                .extracting(method -> method.getName() + " " + method.getParameterTypes()[0].getSimpleName())
                .containsExactlyInAnyOrder(
                        "appendEntries AppendEntriesRequestProto",
                        "appendEntriesAsync AppendEntriesRequestProto",
                        "installSnapshot InstallSnapshotRequestProto",
                        "readIndexAsync ReadIndexRequestProto",
                        "requestVote RequestVoteRequestProto",
                        "startLeaderElection StartLeaderElectionRequestProto");
    }

    /** MemberRpc forces the vote before it sends the request. */
    @Test
    void a_candidate_writes_its_own_vote_before_it_asks_for_others(@TempDir Path directory) throws Exception {
        try (Stores stores = new Stores(directory, 2).startAll()) {
            stores.stopAll();
            Path file = Stores.files(stores.directory("n0"), "raft-meta").get(0);
            CompletableFuture<String> written = new CompletableFuture<>();
            AtomicLong term = new AtomicLong();
            LinkPort.Requests voter = (from, kind, body, answer) -> {
                try {
                    if (kind != MemberCall.VOTE.kind()) {
                        answer.fail("this member only votes");
                        return;
                    }
                    RequestVoteRequestProto request = RequestVoteRequestProto.parseFrom(body);
                    if (!request.getPreVote() && term.compareAndSet(0, request.getCandidateTerm())) {
                        written.complete(Files.readString(file));
                    }
                    answer.send(RequestVoteReplyProto.newBuilder()
                            .setServerReply(RaftRpcReplyProto.newBuilder()
                                    .setReplyId(ByteString.copyFromUtf8("n1"))
                                    .setSuccess(true))
                            .build()
                            .toByteArray());
                } catch (IOException failed) {
                    written.completeExceptionally(failed);
                }
            };
            InetSocketAddress address = new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), stores.members().get(1).port());
            LinkPort port = LinkPort.open(address, Members.PLAIN, voter);
            try (port) {
                stores.start("n0");
                assertThat(written.get()).contains("votedFor=n0", "term=" + term.get());
            }
        }
    }

    /** EntryAppender waits for no new entries by itself. Here, the next heartbeat is due only after minutes. */
    @Test
    void the_engine_notifies_the_appender_of_each_new_entry(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 2).election(Stores.NEVER)) {
            RaftStore leader = stores.start("n0", stores.members().subList(0, 1));
            Stores.committed(leader, Stores.register("alone"));
            Stores.await(stores.start("n1"), State.JOINING);
            assertThat(leader.add(stores.members().get(1)).join()).isInstanceOf(MembershipResult.Done.class);

            Stores.fill(leader, "i", 3);

            Stores.awaitSeq(stores.get("n1"), 4);
        }
    }

    /** AppendRequests sets that mark once a new member keeps up. MemberAnswers knows the failure by its text. */
    @Test
    void a_new_member_gets_no_vote_without_the_mark_of_a_snapshot(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 2)) {
            RaftStore leader = stores.start("n0", stores.members().subList(0, 1));
            Stores.committed(leader, Stores.register("alone"));
            Engine engine = leader.engine().orElseThrow();
            List<RaftPeer> both = RaftPeers.of(stores.settings("n0", stores.members()));
            CompletableFuture<Throwable> failure = CompletableFuture.supplyAsync(
                    () -> catchThrowable(() -> {
                        throw engine.client()
                                .changeMembers(engine.client().self(), both.subList(0, 1), both)
                                .getException();
                    }),
                    task -> new Thread(task).start());
            MemberRpc rpc = MemberRpc.of(Stores.server(leader));
            Eventually.until(() -> rpc.appender(both.get(1).getId()).isPresent());
            EntryAppender appender = rpc.appender(both.get(1).getId()).orElseThrow();

            appender.getFollower().updateMatchIndex(appender.getRaftLog().getLastCommittedIndex());
            appender.getFollower().updateLastRpcResponseTime();
            appender.getLeaderState().onFollowerSuccessAppendEntries(appender.getFollower());

            assertThat(failure.join()).hasMessageEndingWith(" due to NOPROGRESS");
            assertThat(engine.group().members()).hasSize(1);
        }
    }
}
