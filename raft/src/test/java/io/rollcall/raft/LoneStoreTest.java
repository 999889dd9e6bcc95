package io.rollcall.raft;

import static io.rollcall.raft.Stores.await;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.entry;
import static io.rollcall.raft.Stores.fill;
import static io.rollcall.raft.Stores.key;
import static io.rollcall.raft.Stores.propose;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.Vips;
import io.rollcall.raft.disk.MemberFile;
import io.rollcall.raft.engine.Snapshotter;
import io.rollcall.raft.entry.Applied;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.Heard;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.entry.ProposeResult.Committed;
import io.rollcall.raft.entry.ProposeResult.DiskFull;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.model.StoreStatus.State;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without other members: a group of one with a durable log. */
@Tag("system")
class LoneStoreTest {
    private final Path directory;

    @AutoClose
    private final Stores stores;

    LoneStoreTest(@TempDir Path directory) {
        this.directory = directory;
        this.stores = new Stores(directory);
    }

    @Test
    void committed_entries_survive_a_restart() {
        Committed first = committed(stores.start("a"), register("x"));
        assertThat(first).isEqualTo(new Committed(1, 1));
        committed(
                stores.get("a"), new Command.SetOverride(key("x"), InstanceStatus.OUT_OF_SERVICE, Expected.version(1)));
        stores.stop("a");

        RaftStore again = stores.start("a");
        assertThat(again.status().state()).isNotEqualTo(State.ASLEEP);
        assertThat(Stores.barrier(again)).isEqualTo(new ProposeResult.Committed(0, 2));
        assertThat(entry(again, "x").instance()).isEqualTo(Stores.instance("x"));
        assertThat(entry(again, "x").override()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(again.status().role()).isEqualTo(Role.LEADER);
    }

    @Test
    void a_start_that_was_killed_while_the_log_was_made_begins_again() throws IOException {
        RaftSettings settings = stores.settings("a", List.of());
        Path current = Files.createDirectories(settings.groupDirectory().resolve("current"));
        MemberFile.write(settings, MemberFile.Bootstrap.FORMED);
        Files.writeString(current.resolve("raft-meta.tmp"), "term=0");

        committed(stores.start("a"), register("x"));
    }

    @Test
    void many_proposals_share_few_entries_of_the_log() {
        RaftStore store = stores.start("a");
        committed(store, register("first"));
        List<CompletableFuture<ProposeResult>> answers = IntStream.range(0, 2_000)
                .mapToObj(i -> Stores.patiently(store, register("i" + i)))
                .toList();
        answers.forEach(answer -> assertThat(answer.join()).isInstanceOf(Committed.class));

        assertThat(store.status().seq()).isEqualTo(2_001);
        assertThat(store.status().counts().batches()).isLessThan(400);
    }

    @Test
    void the_status_shows_that_every_committed_entry_is_applied_and_how_much_is_on_the_disk() {
        RaftStore store = stores.start("a");
        committed(store, register("x"));

        await(() -> {
            StoreStatus status = store.status();
            return status.committedIndex() > 0 && status.committedIndex() == status.appliedIndex();
        });
        await(() -> store.status().disk().usedBytes() > 0);
    }

    @Test
    void a_snapshot_is_taken_by_itself_and_the_log_behind_it_dropped() {
        RaftSettings.Limits soon = new RaftSettings.Limits(16L << 20, 1_000_000, 20, 0);
        stores.with(soon);
        RaftStore store = stores.start("a");
        for (int i = 0; i < 60; i++) {
            committed(store, register("i" + i % 7));
            committed(store, new Command.Cancel(key("i" + i % 7), Expected.ANYTHING));
        }
        committed(store, register("last"));
        await(() -> store.status().snapshotIndex() > 20);
        stores.stop("a");

        RaftStore again = stores.start("a");
        Stores.barrier(again);
        assertThat(again.status().seq()).isEqualTo(121);
        assertThat(again.status().entries()).isEqualTo(1);
    }

    @Test
    void a_snapshot_shortens_an_idle_log() throws Exception {
        committed(stores.start("a"), register("before"));
        // A new term begins a new file.
        stores.stop("a");
        RaftStore store = stores.start("a");
        Stores.fill(store, "i", 12);
        assertThat(Stores.files(directory, "log_0-.*")).hasSize(1);

        store.snapshot().join();

        await(() -> Stores.files(directory, "log_0-.*").isEmpty());
    }

    @Test
    void a_snapshot_is_taken_after_a_log_of_16_mebibytes_or_half_the_size_of_the_last_one() {
        String large = "x".repeat(250 * 1024);
        RaftStore store = stores.start("a");
        for (int i = 0; i < 60; i++) {
            committed(store, register("x", i + large));
        }
        assertThat(store.status().snapshotIndex()).isEqualTo(-1);
        for (int i = 0; i < 10; i++) {
            committed(store, register("x", i + large));
        }
        await(() -> store.status().snapshotIndex() > 0);
        assertThat(Snapshotter.maxLogBytes(20L << 20)).isEqualTo(16L << 20);
        assertThat(Snapshotter.maxLogBytes(1L << 30)).isEqualTo(512L << 20);
    }

    @Test
    void a_nearly_full_disk_refuses_writes_and_nothing_else() {
        AtomicLong usable = new AtomicLong(1L << 30);
        stores.withDisk(path -> usable.get());
        RaftStore store = stores.start("a");
        committed(store, register("x"));

        usable.set(1L << 20);
        await(() -> propose(store, register("y")) instanceof DiskFull);
        assertThat(store.get(key("x"))).isNotNull();
        assertThat(Stores.barrier(store)).isInstanceOf(ProposeResult.Committed.class);
        assertThat(store.status().disk().isNearlyFull()).isTrue();

        usable.set(1L << 30);
        await(() -> propose(store, register("y")) instanceof Committed);
    }

    @Test
    void a_listener_gets_the_entries_and_then_every_change_in_order() {
        RaftStore store = stores.start("a");
        committed(store, register("before"));
        Heard listener = new Heard();
        store.listen(listener);
        fill(store, "i", 20);

        assertThat(listener.copies()).containsExactly(1L);
        assertThat(listener.changes())
                .extracting(Applied::seq)
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(2, 21).mapToObj(Long::valueOf).toList());
        assertThat(store.since(19))
                .hasValue(listener.changes().subList(18, 20).stream()
                        .map(Applied::key)
                        .toList());
    }

    @Test
    void a_closed_engine_restarts_and_readers_see_no_older_state() {
        RaftStore store = stores.start("a");
        committed(store, register("x"));
        assertThat(store.snapshot().join()).isEqualTo(1);
        committed(store, register("y"));
        Heard listener = new Heard();
        store.listen(listener);
        store.engine().orElseThrow().close();

        await(() -> propose(store, register("z")) instanceof Committed);
        assertThat(listener.copies()).containsExactly(2L);
        assertThat(listener.changes()).extracting(Applied::seq).containsExactly(3L);
    }

    @Test
    void a_closed_store_refuses_all_requests() {
        RaftStore store = stores.start("a");
        committed(store, register("x"));
        stores.close();

        assertThat(propose(store, register("y"))).isInstanceOf(ProposeResult.Refused.class);
        assertThat(store.barrier().join()).isInstanceOf(ProposeResult.Refused.class);
        assertThat(store.status().state()).isEqualTo(State.CLOSED);
    }

    @Test
    void the_data_of_another_member_is_refused() throws Exception {
        committed(stores.start("a"), register("x"));
        stores.stop("a");
        Files.move(stores.directory("a"), stores.directory("b"));

        RaftStore stranger = stores.start("b");
        await(stranger, State.FAILED);
        assertThat(stranger.status().why()).contains("belongs to another member");
        assertThat(propose(stranger, register("y"))).isInstanceOf(ProposeResult.Refused.class);
    }

    @Test
    void a_command_that_is_too_large_is_refused_and_the_next_one_is_committed() {
        RaftStore store = stores.start("a");
        Vips twice = new Vips("v".repeat(140_000), null);
        assertThatThrownBy(() -> Command.register(Stores.instance("large").withVips(twice), Expected.ANYTHING))
                .isInstanceOf(InvalidInstanceException.class)
                .hasMessageContaining("virtual addresses counted twice");

        Vips most = new Vips("v".repeat(130_000), null);
        committed(store, Command.register(Stores.instance("most").withVips(most), Expected.ANYTHING));
        committed(store, register("next"));
        stores.stop("a");

        assertThat(Stores.barrier(stores.start("a"))).isEqualTo(new ProposeResult.Committed(0, 2));
    }

    @Test
    void a_failed_snapshot_leaves_no_file() throws Exception {
        Path part = directory.resolve("a").resolve("raft-snapshot.part");
        AtomicLong usable = new AtomicLong(Long.MAX_VALUE);
        stores.withDisk(path -> usable.get());
        RaftStore store = stores.start("a");
        committed(store, register("x"));
        Path snapshots = stores.settings("a", List.of()).groupDirectory().resolve("sm");
        Stores.delete(snapshots);
        Files.createFile(snapshots);
        assertThat(store.snapshot()).failsWithin(1, TimeUnit.MINUTES);
        assertThat(part).doesNotExist();
        Files.delete(snapshots);
        Files.createDirectory(snapshots);

        usable.set(Stores.LIMITS.leastDiskBytes() + 1_000);
        await(() -> store.status().disk().usableBytes() == usable.get());
        assertThat(store.snapshot())
                .failsWithin(1, TimeUnit.MINUTES)
                .withThrowableThat()
                .withMessageContaining("a snapshot may take");
        committed(store, register("y"));
        usable.set(Long.MAX_VALUE);
        await(() -> store.status().disk().usableBytes() == usable.get());
        assertThat(store.snapshot().join()).isEqualTo(2);
        stores.stop("a");

        Files.writeString(part, "a part");
        assertThat(Stores.barrier(stores.start("a"))).isEqualTo(new ProposeResult.Committed(0, 2));
        assertThat(part).doesNotExist();
    }

    @Test
    void a_member_without_an_address_opens_no_port() {
        committed(stores.start("a"), register("x"));

        assertThat(stores.get("a").engine().orElseThrow().rpc().hasPort()).isFalse();
    }

    @Test
    void the_lone_member_of_a_secured_node_opens_no_port_without_tls() {
        List<Member> two = Stores.freeMembers(2);
        Member self = two.get(0);
        committed(stores.start("n0", List.of(self)), register("x"));
        stores.stop("n0");

        RaftStore secured = stores.secured().start("n0", List.of(self));

        assertThat(committed(secured, register("y")).seq()).isEqualTo(2);
        assertThatThrownBy(() -> new Socket(self.host(), self.port()).close()).isInstanceOf(ConnectException.class);
        assertThat(secured.add(two.get(1)).join())
                .isEqualTo(new MembershipResult.Refused("n0 runs alone and has opened no Raft port. Restart it with"
                        + " raft.tls-* and with all members in raft.members"));
    }

    @Test
    void a_secured_node_keeps_its_port_for_a_member_that_only_its_log_names() {
        List<Member> two = Stores.freeMembers(2);
        committed(stores.start("n0", two.subList(0, 1)), register("x"));
        stores.start("n1", two);
        stores.eventuallyChange(leader -> leader.add(two.get(1)));
        stores.stop("n0");

        RaftStore secured = stores.secured().start("n0", two.subList(0, 1));

        Stores.eventually(stores.get("n1"), register("y"));
        Stores.awaitSeq(secured, 2);
    }
}
