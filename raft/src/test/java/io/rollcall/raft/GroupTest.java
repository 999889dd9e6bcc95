package io.rollcall.raft;

import static io.rollcall.raft.Stores.await;
import static io.rollcall.raft.Stores.awaitSeq;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.entry;
import static io.rollcall.raft.Stores.eventually;
import static io.rollcall.raft.Stores.fill;
import static io.rollcall.raft.Stores.key;
import static io.rollcall.raft.Stores.propose;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.disk.AppliedMark;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EngineClient;
import io.rollcall.raft.entry.Applied;
import io.rollcall.raft.entry.AppliedListener;
import io.rollcall.raft.entry.BatchCodec;
import io.rollcall.raft.entry.BatchId;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.entry.ProposeResult.Committed;
import io.rollcall.raft.entry.ProposeResult.NoQuorum;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.raft.group.GroupSurvey;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus.MemberAt;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.raft.transport.RaftPeers;
import io.rollcall.raft.write.Proposals;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftClientReply;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members in one process, each with its own engine and directory. */
@Tag("system")
class GroupTest {

    private final Path directory;

    @AutoClose
    private final Stores stores;

    GroupTest(@TempDir Path directory) {
        this.directory = directory;
        this.stores = new Stores(directory, 3);
    }

    @Test
    void any_member_takes_writes_and_shows_each_write_that_it_has_confirmed() {
        // A follower then gives up its leader only after a silence that is longer than the limit of a request.
        stores.election(Duration.ofSeconds(2)).startAll();
        RaftStore follower = stores.follower();
        Committed done = committed(follower, register("x"));

        assertThat(entry(follower, "x").version()).isEqualTo(done.version());
        assertThat(Stores.patiently(follower, Command.update(Stores.instance("x"), Expected.version(99)))
                        .join())
                .isEqualTo(new ProposeResult.Conflict(done.version()));
        assertThat(Stores.patiently(follower, new Command.Cancel(key("absent"), Expected.ANYTHING))
                        .join())
                .isEqualTo(new ProposeResult.Missing());
        for (RaftStore store : stores.all()) {
            assertThat(Stores.barrier(store)).isInstanceOf(ProposeResult.Committed.class);
            assertThat(entry(store, "x").version()).isEqualTo(done.version());
            assertThat(store.status().members()).hasSize(3);
            stores.atLeader(leader -> {
                Stores.barrier(store);
                assertThat(store.status().leader()).isNotNull();
                assertThat(store.status().reachesMajority()).isTrue();
            });
        }
    }

    @Test
    void when_the_leader_goes_writes_go_on_and_it_catches_up_when_it_is_back() {
        stores.startAll();
        RaftStore leader = stores.leader();
        committed(leader, register("before"));
        String id = leader.status().self();
        stores.stop(id);

        Committed after = eventually(stores.leader(), register("after"));
        RaftStore back = stores.start(id);
        awaitSeq(back, after.seq());
        assertThat(back.get(key("before"))).isNotNull();
        assertThat(back.get(key("after"))).isNotNull();
    }

    @Test
    void without_a_quorum_everything_is_answered_within_two_seconds() {
        stores.startAll();
        RaftStore last = stores.leader();
        committed(last, register("before"));
        stores.members().stream()
                .map(Member::id)
                .filter(id -> !id.equals(last.status().self()))
                .forEach(stores::stop);

        ManualLoop loop = new ManualLoop();
        Proposals proposals =
                new Proposals(loop, RaftEnvironment.of(loop, new SecureRandom(), Stores.hosts()), last.supervisor);
        for (int i = 0; i < 3; i++) {
            CompletableFuture<ProposeResult> read = proposals.barrier(RaftSettings.TIME_LIMIT);
            CompletableFuture<ProposeResult> write =
                    proposals.propose(BatchCodec.command(register("lost")), RaftSettings.TIME_LIMIT);
            loop.advance(Duration.ofSeconds(2));
            assertThat(write).isCompletedWithValueMatching(NoQuorum.class::isInstance);
            assertThat(read).isCompletedWithValueMatching(NoQuorum.class::isInstance);
        }
        CompletableFuture<ProposeResult> read = last.barrier();
        assertThat(propose(last, register("lost"))).isInstanceOf(NoQuorum.class);
        assertThat(read.join()).isInstanceOf(NoQuorum.class);
        await(() -> last.status().leader() == null);
        assertThat(propose(last, register("never")))
                .isInstanceOfSatisfying(
                        NoQuorum.class, none -> assertThat(none.fate()).isEqualTo(ProposeResult.Fate.NEVER_SENT));
        assertThat(last.get(key("before"))).isNotNull();
    }

    @Test
    void a_member_that_starts_while_the_others_are_away_shows_what_it_had_and_goes_on_with_them() {
        stores.startAll();
        fill(stores.leader(), "i", 10);
        stores.leader().snapshot().join();
        fill(stores.leader(), "j", 10);
        stores.all().forEach(store -> awaitSeq(store, 20));
        List<String> ids = stores.members().stream().map(Member::id).toList();
        stores.stopAll();

        for (String id : ids) {
            RaftStore alone = stores.start(id);
            awaitSeq(alone, 20);
            assertThat(alone.status().leader()).isNull();
            assertThat(alone.status().reachesMajority()).isFalse();
            assertThat(alone.copy().entries()).hasSize(20);
            assertThat(propose(alone, register("lost"))).isInstanceOf(NoQuorum.class);
            stores.stop(id);
        }
        stores.startAll();
        Committed next = eventually(stores.follower(), register("next"));
        stores.all().forEach(store -> awaitSeq(store, next.seq()));
        assertThat(stores.all())
                .allSatisfy(store -> assertThat(store.copy().entries())
                        .containsExactlyInAnyOrderElementsOf(
                                stores.leader().copy().entries()));
    }

    /** Sends the batch with a new call id, so that the leader takes it for a new request. */
    private void assertAnswered(byte[] batch, ProposeResult expected) {
        stores.atLeader(leader -> {
            EngineClient client = leader.engine().orElseThrow().client();
            CompletableFuture<RaftClientReply> reply = client.write(client.self(), client.nextCall(), batch);
            assertThat(reply).succeedsWithin(Eventually.PATIENCE).matches(RaftClientReply::isSuccess);
            ByteBuffer results = reply.join().getMessage().getContent().asReadOnlyByteBuffer();
            assertThat(BatchCodec.readResults(results)).containsExactly(expected);
        });
    }

    @Test
    void a_write_that_gets_into_the_log_again_is_applied_once() {
        Command update = Command.update(Stores.instance("x"), Expected.version(1));
        byte[] batch = BatchCodec.batch(new BatchId(42, 1), 100, List.of(BatchCodec.command(update)));
        stores.startAll();
        RaftStore leader = stores.leader();
        committed(leader, Command.register(Stores.instance("x").withStatus(InstanceStatus.DOWN), Expected.ANYTHING));
        assertAnswered(batch, new Committed(2, 2));
        assertAnswered(batch, new Committed(2, 2));

        stores.all().forEach(store -> awaitSeq(store, 2));
        stores.all().forEach(store -> store.snapshot().join());
        stores.stopAll();
        stores.startAll();
        assertAnswered(batch, new Committed(2, 2));
        assertThat(stores.leader().status().seq()).isEqualTo(2);
    }

    @Test
    void a_member_that_lost_its_data_joins_again_by_a_snapshot() throws IOException {
        stores.startAll();
        RaftStore leader = stores.leader();
        fill(leader, "i", 40);
        String lost = stores.other(leader).status().self();
        stores.stop(lost);
        fill(leader, "j", 40);
        assertThat(leader.snapshot().join()).isEqualTo(80);
        // On a busy machine, the other member may lead by now.
        stores.all().forEach(store -> store.snapshot().join());
        Stores.delete(stores.directory(lost));

        RaftStore back = stores.start(lost);
        awaitSeq(back, 80);
        await(back, State.RUNNING);
        assertThat(back.status().snapshotIndex()).isPositive();
        assertThat(back.status().entries()).isEqualTo(80);
        committed(back, register("again"));
    }

    @Test
    void a_member_that_lost_its_data_is_joining_until_it_has_applied_the_entries() throws IOException {
        stores.startAll();
        fill(stores.leader(), "i", 5);
        String lost = stores.follower().status().self();
        stores.stop(lost);
        Stores.delete(stores.directory(lost));
        // No entry arrives before the listener is in place.
        List<String> others =
                stores.all().stream().map(one -> one.status().self()).toList();
        stores.stopAll();
        RaftStore back = stores.start(lost);
        CompletableFuture<Boolean> mayApply = new CompletableFuture<>();
        back.listen(new AppliedListener() {
            @Override
            public void replaced(StoreCopy copy) {}

            @Override
            public void applied(List<Applied> changes) {
                mayApply.join();
            }
        });
        try {
            others.forEach(stores::start);
            await(() -> back.supervisor.lifecycle.now().why().contains("copies the entries"));
            assertThat(back.supervisor.lifecycle.state()).isEqualTo(State.JOINING);
        } finally {
            mayApply.complete(true);
        }

        await(back, State.RUNNING);
        assertThat(back.status().entries()).isEqualTo(5);
    }

    @Test
    void a_member_joins_again_by_a_snapshot_that_is_larger_than_a_message_may_be() throws IOException {
        String padding = "x".repeat(200_000);
        int entries = (16 << 20) / padding.length() + 1;
        stores.startAll();
        RaftStore leader = stores.leader();
        for (int i = 0; i < entries; i++) {
            eventually(leader, register("i" + i, padding));
        }
        String lost = stores.other(leader).status().self();
        stores.stop(lost);
        Stores.delete(stores.directory(lost));
        stores.all().forEach(store -> store.snapshot().join());

        RaftStore back = stores.start(lost);
        awaitSeq(back, entries);
        await(back, State.RUNNING);
        assertThat(back.status().entries()).isEqualTo(entries);
    }

    @Test
    void a_new_member_is_added_after_the_log_was_purged_and_another_removed() {
        Member added = new Member("n3", "127.0.0.1", Ports.free());
        List<Member> four =
                Stream.concat(stores.members().stream(), Stream.of(added)).toList();
        stores.startAll();
        RaftStore leader = stores.leader();
        fill(leader, "i", 60);
        leader.snapshot().join();
        RaftStore joiner = stores.start("n3", four);
        await(joiner, State.JOINING);
        assertThat(joiner.status().why()).contains("rollcall raft add");

        stores.change(leading -> leading.add(added));
        awaitSeq(joiner, 60);
        await(joiner, State.RUNNING);
        committed(joiner, register("by the new one"));
        assertThat(joiner.status().members()).hasSize(4);

        String removed = stores.other(leader).status().self();
        RaftStore changed = stores.change(leading -> leading.remove(removed));
        assertThat(changed.status().members())
                .extracting(MemberAt::id)
                .hasSize(3)
                .doesNotContain(removed);
        assertThat(leader.remove("nobody").join()).isInstanceOf(MembershipResult.Refused.class);
        committed(leader, register("after"));
        await(stores.get(removed), State.JOINING);
    }

    @Test
    void a_survey_ends_at_the_leader_and_does_not_wait_for_silent_members_after_it() {
        stores.startAll();
        Engine asking = stores.get("n0").engine().orElseThrow();
        List<String> others = RaftPeers.ids(RaftPeers.without(asking.group().members(), "n0"));
        stores.eventuallyLeads(others.get(0));
        stores.stop(others.get(1));

        stores.atLeader(before -> {
            stores.eventuallyLeads(others.get(0));
            Stores.barrier(stores.get("n0")); // n0 has a connection to the leader now.
            GroupSurvey survey = GroupSurvey.run(stores.settings("n0", stores.members()), asking);
            assertThat(survey.leader().map(leader -> leader.id().toString())).hasValue(others.get(0));
            assertThat(survey.silent()).isEmpty();
        });
    }

    @Test
    void the_leader_hands_over_to_the_named_member() {
        stores.startAll();
        RaftStore former = stores.atLeader(leader -> {
            RaftStore follower = stores.other(leader);
            assertThat(leader.transfer(follower.status().self()).join()).isInstanceOf(MembershipResult.Done.class);
            assertThat(follower.status().role()).isEqualTo(Role.LEADER);
        });
        eventually(stores.other(former), register("x"));
    }

    @Test
    void all_members_may_move_to_other_addresses_while_they_are_stopped() {
        stores.startAll();
        committed(stores.leader(), register("x"));
        stores.stopAll();
        try (Stores moved = new Stores(directory, 3).startAll()) {
            RaftStore follower = moved.follower();
            eventually(follower, register("y"));
            assertThat(follower.get(key("x"))).isNotNull();
        }
    }

    @Test
    void a_leader_with_a_full_disk_refuses_forwarded_writes() {
        Set<String> full = ConcurrentHashMap.newKeySet();
        stores.withDisk(path -> full.contains(String.valueOf(path.getFileName())) ? 1 : Long.MAX_VALUE)
                .startAll();
        RaftStore follower = stores.follower();
        committed(follower, register("x"));
        await(() -> {
            full.add(stores.leader().status().self());
            return propose(follower, register("y")) instanceof ProposeResult.DiskFull;
        });
        assertThat(Stores.barrier(follower)).isInstanceOf(ProposeResult.Committed.class);
        full.clear();
        await(() -> propose(follower, register("y")) instanceof Committed);
    }

    @Test
    void a_leader_with_a_full_disk_hands_over_to_the_member_with_room() {
        stores.withDisk(path -> path.endsWith("n2") ? Long.MAX_VALUE : 1).startAll();
        stores.eventuallyLeads("n0");

        await(() -> propose(stores.get("n2"), register("x")) instanceof Committed);
        awaitSeq(stores.get("n0"), 1);
    }

    @Test
    void a_leader_does_not_hand_over_while_all_disks_are_full() {
        AtomicInteger checks = new AtomicInteger();
        RaftEnvironment.DiskSpace full = path -> {
            checks.addAndGet(path.endsWith("n0") ? 1 : 0);
            return 1;
        };
        stores.withDisk(full).election(Duration.ofSeconds(2)).startAll();

        stores.atLeader(leader -> {
            long term = leader.status().term();
            int before = checks.get();
            await(() -> checks.get() >= before + 6);
            assertThat(leader.status().term()).isEqualTo(term);
        });
    }

    @Test
    void a_lone_node_grows_into_a_group() {
        committed(stores.start("n0", List.of()), register("x"));
        stores.stop("n0");

        RaftStore first = stores.start("n0");
        eventually(first, register("y"));
        for (Member member : stores.members().subList(1, 3)) {
            RaftStore joiner = stores.start(member.id());
            await(joiner, State.JOINING);
            stores.change(leader -> leader.add(member));
            awaitSeq(joiner, 2);
        }
        stores.stop("n0");
        eventually(stores.leader(), register("z"));
    }

    @Test
    void an_empty_majority_forms_no_group_without_the_member_that_may_have_data() {
        committed(stores.start("n0", List.of()), register("x"));
        stores.stop("n0");
        List<RaftStore> empty = List.of(stores.start("n1"), stores.start("n2"));
        for (RaftStore store : empty) {
            assertThat(propose(store, register("y"))).isInstanceOf(NoQuorum.class);
            await(() -> store.status().why().contains("needs all its members, and only 2 of 3"));
        }

        eventually(stores.start("n0"), register("y"));
        for (int i = 0; i < 2; i++) {
            Member member = stores.members().get(i + 1);
            await(empty.get(i), State.JOINING);
            stores.change(leader -> leader.add(member));
            awaitSeq(empty.get(i), 2);
        }
    }

    @Test
    void a_member_that_lost_only_its_log_has_no_vote_until_it_has_asked_the_group() throws IOException {
        stores.startAll();
        String late = stores.follower().status().self();
        stores.stop(late);
        committed(stores.leader(), register("acknowledged"));
        String keeps = stores.leader().status().self();
        String loses = stores.other(stores.get(keeps)).status().self();
        stores.stop(loses);
        stores.stop(keeps);
        Stores.delete(stores.directory(loses).resolve("raft"));

        RaftStore without = stores.start(loses);
        RaftStore behind = stores.start(late);
        await(() -> without.status().why().contains("it has no leader"));
        assertThat(propose(behind, register("y")))
                .as("with its voice, one could lead that lacks what was acknowledged")
                .isInstanceOf(ProposeResult.NoQuorum.class);
        assertThat(without.status().state()).isEqualTo(State.STARTING);
        await(() -> behind.status().why().endsWith("but " + loses + " has none and " + keeps + " does not respond"));

        stores.start(keeps);
        awaitSeq(without, 1);
        awaitSeq(behind, 1);
        await(without, State.RUNNING);
        assertThat(without.get(key("acknowledged"))).isNotNull();
    }

    @Test
    void a_member_that_lacks_what_it_had_applied_is_refused_and_joins_anew_without_its_data() throws IOException {
        stores.startAll();
        RaftStore follower = stores.follower();
        String id = follower.status().self();
        fill(follower, "i", 5);
        AppliedMark mark = new AppliedMark(stores.directory(id));
        await(() -> mark.read().settled().getIndex() == follower.status().appliedIndex());
        stores.stop(id);
        Stores.delete(stores.directory(id), "log_inprogress.*");

        RaftStore without = stores.start(id);
        await(without, State.FAILED);
        assertThat(without.status().why()).contains("were applied here", "empty the node's data directory");
        stores.stop(id);

        Stores.delete(stores.directory(id));
        RaftStore back = stores.start(id);
        awaitSeq(back, 5);
        await(back, State.RUNNING);
        committed(back, register("more"));
    }

    @Test
    void an_add_has_the_same_checks_as_the_settings() {
        stores.startAll();
        String taken = stores.members().get(0).address();
        int port = stores.members().get(0).port();

        // The check does not take this spelling for loopback, and no connection to it would leave this machine.
        assertRefused(new Member("x", "::ffff:127.0.0.1", Ports.refusing()), "not on loopback", "TLS");
        assertRefused(new Member("x", "127.0.0.1", port), "two raft members have the address " + taken);
        assertThat(stores.leader().status().members()).hasSize(3);
    }

    private void assertRefused(Member member, String... words) {
        stores.atLeader(leader -> assertThat(leader.add(member).join())
                .isInstanceOfSatisfying(
                        MembershipResult.Refused.class,
                        refused -> assertThat(refused.why()).contains(words)));
    }
}
