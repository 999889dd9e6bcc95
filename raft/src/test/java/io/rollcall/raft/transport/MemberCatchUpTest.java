package io.rollcall.raft.transport;

import static io.rollcall.raft.Stores.NEVER;
import static io.rollcall.raft.Stores.awaitSeq;
import static io.rollcall.raft.Stores.eventually;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.raft.transport.link.FailedRequestException;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import io.rollcall.testkit.TcpProxy.Way;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that lack entries get them from the leader n0. The others start no election. */
@Tag("system")
class MemberCatchUpTest {
    private static final Duration ELECTION = Duration.ofSeconds(1);

    /** The proxy passes on at most 64 KiB after each delay, which is 2 Mbit/s. */
    private static final Duration SLOW = Duration.ofMillis(250);

    private final Stores stores;
    private final Member second;
    private final TcpProxy toSecond;

    MemberCatchUpTest(@TempDir Path directory) {
        stores = new Stores(directory, 3);
        toSecond = new TcpProxy(stores.members().get(1).port());
        second = new Member("n1", "127.0.0.1", toSecond.port());
    }

    @AfterEach
    void close() {
        toSecond.close();
        stores.close();
    }

    private RaftStore startAlone(Duration election) {
        RaftStore leader =
                stores.election(election).start("n0", stores.members().subList(0, 1));
        stores.election(NEVER);
        eventually(leader, register("first"));
        return leader;
    }

    private RaftStore startJoiner() {
        RaftStore joiner = stores.start("n1", stores.members().subList(0, 2));
        Stores.await(joiner, State.JOINING);
        return joiner;
    }

    private RaftStore startGroup() {
        stores.election(NEVER).start("n1");
        stores.start("n2");
        List<Member> members = stores.members();
        stores.election(ELECTION).start("n0", List.of(members.get(0), second, members.get(2)));
        stores.election(NEVER);
        long seq = eventually(stores.leader(), register("first")).seq();
        stores.all().forEach(store -> awaitSeq(store, seq));
        return stores.get("n0");
    }

    /** Writes 1.4 MB, which take longer over the slow link than any fixed time limit of the engine. */
    private static long writeMuch(RaftStore leader) {
        for (int i = 0; i < 7; i++) {
            eventually(leader, register("i" + i, "x".repeat(200_000)));
        }
        return leader.status().seq();
    }

    @Test
    void a_member_is_added_by_a_snapshot_over_a_slow_link_that_carries_it_once() {
        RaftStore leader = startAlone(ELECTION);
        long seq = writeMuch(leader);
        leader.snapshot().join();
        RaftStore joiner = startJoiner();
        toSecond.delay(Way.THERE, SLOW);

        assertThat(leader.add(second).join()).isInstanceOf(MembershipResult.Done.class);

        awaitSeq(joiner, seq);
        assertThat(joiner.status().snapshotIndex()).isPositive();
        assertThat(toSecond.bytes(Way.THERE)).isBetween(1_400_000L, 1_600_000L);
    }

    @Test
    void an_add_ends_if_each_transfer_makes_progress_and_then_fails() {
        RaftStore leader = startAlone(Stores.ELECTION);
        writeMuch(leader);
        leader.snapshot().join();
        startJoiner();
        // Damages the entries, so each transfer fails at the digest.
        TcpProxy.Tap damage = (connection, way, piece) -> new String(piece, StandardCharsets.ISO_8859_1)
                .replace("xxxxxxxx", "xxxxxxxy")
                .getBytes(StandardCharsets.ISO_8859_1);

        try (TcpProxy damaging = new TcpProxy(stores.members().get(1).port(), damage)) {
            assertThat(leader.add(new Member("n1", "127.0.0.1", damaging.port()))
                            .join())
                    .isInstanceOfSatisfying(
                            MembershipResult.Refused.class,
                            refused -> assertThat(refused.why()).contains("did not catch up"));
            assertThat(damaging.bytes(Way.THERE)).isGreaterThan(2 * 1_400_000L);
        }
    }

    @Test
    void a_leader_stays_while_its_only_follower_receives_large_entries_over_a_slow_link() {
        RaftStore leader = startGroup();
        stores.stop("n1");
        long seq = writeMuch(leader);
        long term = leader.status().term();
        toSecond.drop(Way.THERE);
        RaftStore behind = stores.start("n1");
        Stores.await(behind, State.RUNNING);
        long before = toSecond.bytes(Way.THERE);
        toSecond.heal();
        toSecond.delay(Way.THERE, SLOW);
        Eventually.until("the entries are on their way", () -> toSecond.bytes(Way.THERE) > before + 50_000);

        stores.stop("n2");

        awaitSeq(behind, seq);
        eventually(leader, register("after"));
        assertThat(leader.status().term()).isEqualTo(term);
    }

    @Test
    void a_follower_hears_its_leader_while_a_long_request_arrives() {
        RaftStore leader = startGroup();
        Engine follower = stores.get("n1").engine().orElseThrow();
        Eventually.until(
                "n1 has had a heartbeat", () -> follower.group().leaderId().isPresent());
        MemberRpc rpc = leader.engine().orElseThrow().rpc();
        EntryAppender appender = rpc.appender(RaftPeerId.valueOf("n1")).orElseThrow();
        appender.stopAsync().join();
        Eventually.until("n0 is silent", () -> follower.group().leaderSilence().toMillis() > 600);
        toSecond.delay(Way.THERE, SLOW);
        long began = System.nanoTime();

        Eventually.until(
                "n1 has refused the bytes",
                () -> rpc.link(RaftPeerId.valueOf("n1"))
                        .request(MemberCall.APPEND.kind(), new byte[200_000])
                        .handle((answer, failure) -> failure instanceof FailedRequestException)
                        .get());

        assertThat(follower.group().leaderSilence()).isLessThan(Duration.ofNanos(System.nanoTime() - began));
    }

    @Test
    void a_member_restored_from_an_old_copy_catches_up_with_the_same_leader(@TempDir Path copy) throws IOException {
        RaftStore leader = startGroup();
        long term = leader.status().term();
        Path data = stores.directory("n1");
        stores.stop("n1");
        Stores.copy(data, copy.resolve("n1"));
        RaftStore member = stores.start("n1");
        long seq = eventually(leader, register("second")).seq();
        awaitSeq(member, seq);
        awaitSeq(member, eventually(leader, register("third")).seq());
        stores.stop("n1");
        Stores.delete(data);
        Files.move(copy.resolve("n1"), data);

        RaftStore restored = stores.start("n1");

        awaitSeq(restored, seq + 1);
        assertThat(restored.copy().entries()).hasSize(3);
        assertThat(leader.status().term()).isEqualTo(term);
    }

    @Test
    void an_add_with_a_wrong_address_ends_while_clients_write_and_does_not_stick() {
        RaftStore leader = startGroup();
        Member right = new Member("n3", "127.0.0.1", Ports.free(1).get(0));
        RaftStore joiner = stores.start("n3", List.of(stores.members().get(0), right));
        Stores.await(joiner, State.JOINING);
        try (TcpProxy nowhere = new TcpProxy(0)) {
            Member wrong = new Member("n3", "127.0.0.1", nowhere.port());
            CompletableFuture<Throwable> refusal =
                    CompletableFuture.supplyAsync(() -> failureOfAdding(wrong), task -> new Thread(task).start());
            MemberRpc rpc = leader.engine().orElseThrow().rpc();
            Eventually.until(
                    "the leader calls the wrong address",
                    () -> rpc.appender(RaftPeerId.valueOf("n3")).isPresent());
            assertThat(failureOfAdding(wrong)).isInstanceOf(ReconfigurationInProgressException.class);
            Eventually.until("the leader gives up", () -> {
                leader.barrier().join();
                return refusal.isDone();
            });
            assertThat(refusal.join()).isInstanceOf(ReconfigurationTimeoutException.class);
        }

        assertThat(stores.get("n2").add(right).join()).isInstanceOf(MembershipResult.Done.class);
        awaitSeq(joiner, 1);
    }

    /** Asks the leader through a follower, without the checks that come before an operator's request. */
    private Throwable failureOfAdding(Member member) {
        Engine follower = stores.get("n2").engine().orElseThrow();
        List<RaftPeer> current = follower.group().members();
        List<RaftPeer> wanted =
                Stream.concat(current.stream(), Stream.of(RaftPeers.of(member))).toList();
        return catchThrowable(() -> follower.client().changeMembers(RaftPeerId.valueOf("n0"), current, wanted));
    }
}
