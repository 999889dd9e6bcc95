package io.rollcall.raft.recovery;

import static io.rollcall.raft.Stores.await;
import static io.rollcall.raft.Stores.entry;
import static io.rollcall.raft.Stores.eventually;
import static io.rollcall.raft.Stores.key;
import static io.rollcall.raft.Stores.propose;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.ForcedFiles;
import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.disk.AppliedMark;
import io.rollcall.raft.disk.MemberFile;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The members n1 and n2 are lost for good, and n0 begins a new group. */
@Tag("system")
class GroupRecoveryTest {
    private final Path directory;

    @AutoClose
    private final Stores stores;

    GroupRecoveryTest(@TempDir Path directory) {
        this.directory = directory;
        this.stores = new Stores(directory, 3);
    }

    private void recover(String id, List<Member> invited) throws IOException {
        try (GroupRecovery recovery = GroupRecovery.open(List.of(stores.directory(id)))) {
            recovery.run("recovered", invited, stores.directory(id).resolve("old"));
        }
    }

    @Test
    void the_survivor_keeps_its_entries_takes_writes_and_new_members_join() throws IOException {
        stores.startAll();
        Stores.fill(stores.leader(), "i", 20);
        eventually(stores.leader(), new Command.SetOverride(key("i3"), InstanceStatus.DOWN, Expected.ANYTHING));
        RaftStore survivor = stores.get("n0");
        Stores.awaitSeq(survivor, 21);
        List<PersistentEntry> before = survivor.copy().entries();
        stores.stopAll();
        Stores.delete(stores.directory("n1"));
        Stores.delete(stores.directory("n2"));

        recover("n0", stores.members().subList(2, 3));

        stores.cluster("recovered");
        RaftStore recovered = stores.start("n0");
        eventually(recovered, Stores.register("after"));
        assertThat(recovered.copy().entries()).containsAll(before).hasSize(21);
        assertThat(entry(recovered, "after").version()).isEqualTo(22);
        Member added = stores.members().get(1);
        RaftStore joiner = stores.start("n1");
        await(joiner, State.JOINING);
        assertThat(joiner.status().why()).contains("rollcall raft add n1");
        stores.eventuallyChange(leader -> leader.add(added));
        await(joiner, State.RUNNING);

        // This one was named in the recovery.
        await(stores.start("n2"), State.RUNNING);
        assertThat(recovered.status().members()).hasSize(3);
        await(() -> Files.notExists(stores.directory("n0").resolve("raft-invited")));
        stores.stop("n0");
        eventually(stores.leader(), Stores.register("without the survivor"));
        assertThat(stores.leader().copy().entries()).containsAll(before).hasSize(22);
    }

    @Test
    void the_new_files_are_forced_before_they_replace_the_old_ones() throws Throwable {
        eventually(stores.start("n0", stores.members().subList(0, 1)), Stores.register("x"));
        stores.stop("n0");

        List<String> forced = ForcedFiles.by(stores.directory("n0"), () -> recover("n0", List.of()));

        String group = GroupRecovery.UNFINISHED + "/raft/" + RaftSettings.groupId("recovered");
        assertThat(forced)
                .containsSubsequence(
                        group + "/current/raft-meta.conf",
                        "old/" + MemberFile.NAME,
                        "old",
                        "",
                        GroupRecovery.UNFINISHED)
                .contains(group, group + "/sm");
    }

    @Test
    void the_lost_members_come_back_and_do_not_disturb_the_new_group() throws IOException {
        stores.startAll();
        Stores.fill(stores.leader(), "i", 3);
        Stores.awaitSeq(stores.get("n0"), 3);
        stores.stopAll();
        recover("n0", List.of());
        RaftStore recovered = stores.cluster("recovered").start("n0");
        eventually(recovered, Stores.register("new"));

        RaftStore back = stores.cluster("test").start("n1");
        await(() -> back.status().why().contains("n0 belongs to a group of another name now"));
        assertThat(propose(back, Stores.register("lost"))).isInstanceOf(ProposeResult.NoQuorum.class);
        // Both together are a majority of the old group.
        stores.start("n2");
        eventually(back, Stores.register("old"));

        eventually(recovered, Stores.register("newer"));
        assertThat(recovered.status().members()).hasSize(1);
        assertThat(recovered.get(key("old"))).isNull();

        stores.stop("n1");
        RaftStore configured = stores.cluster("recovered").start("n1");
        await(configured, State.FAILED);
        assertThat(configured.status().why())
                .contains("has 'cluster test', and this is cluster recovered", "moved away");
    }

    @Test
    void the_newest_of_several_directories_is_recovered_and_the_old_files_are_kept() throws IOException {
        stores.startAll();
        eventually(stores.leader(), Stores.register("all"));
        Stores.awaitSeq(stores.get("n0"), 1);
        stores.stop("n0");
        eventually(stores.leader(), Stores.register("later"));
        stores.stopAll();
        Path own = stores.directory("n0");
        Path old = own.resolve("old");

        try (GroupRecovery recovery = GroupRecovery.open(List.of(own, stores.directory("n2")))) {
            assertThat(recovery.member().state().entries()).hasSize(1);
            assertThat(recovery.newest().id()).isEqualTo("n2");
            assertThat(recovery.newest().lastWrite()).isPresent();
            assertThat(recovery.others()).extracting(StoreStatus.MemberAt::id).containsExactlyInAnyOrder("n1", "n2");
            recovery.run("recovered", List.of(), old);
        }

        RaftStore recovered = stores.cluster("recovered").start("n0");
        eventually(recovered, Stores.register("after"));
        assertThat(recovered.get(key("later"))).isNotNull();
        assertThat(Files.readString(old.resolve("raft-member"))).contains("cluster test");
        assertThat(StoppedMember.read(old).state().entries()).hasSize(1);
    }

    /** The old log has been moved away. The new one is in its place, or not yet. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_recovery_that_was_interrupted_begins_anew(boolean isInPlace) throws IOException {
        eventually(stores.start("a", List.of()), Stores.register("x"));
        stores.stop("a");
        recover("a", List.of());
        Path own = stores.directory("a");
        Path old = own.resolve("old");
        Path unfinished = Files.createDirectory(own.resolve(GroupRecovery.UNFINISHED));
        Files.writeString(unfinished.resolve(GroupRecovery.OLD_FILES), "old");
        Files.move(old.resolve(AppliedMark.NAME), own.resolve(AppliedMark.NAME));
        Files.copy(old.resolve(MemberFile.NAME), own.resolve(MemberFile.NAME), REPLACE_EXISTING);
        if (!isInPlace) {
            Files.move(own.resolve("raft"), unfinished.resolve("raft"));
        }
        RaftStore broken = stores.start("a", List.of());
        await(broken, State.FAILED);
        assertThat(broken.status().why()).contains("is missing");
        stores.stop("a");

        recover("a", List.of());

        assertThat(StoppedMember.read(old).state().entries()).hasSize(1);
        assertThat(unfinished).doesNotExist();
        RaftStore recovered = stores.cluster("recovered").start("a", List.of());
        eventually(recovered, Stores.register("y"));
        assertThat(recovered.get(key("x"))).isNotNull();
    }

    @Test
    void a_directory_that_is_in_use_is_refused_and_stays_as_it_is() {
        RaftStore store = stores.start("a", List.of());
        eventually(store, Stores.register("x"));

        assertThatThrownBy(() -> recover("a", List.of())).hasMessageContaining("a running node uses");

        eventually(store, Stores.register("y"));
    }

    @Test
    void a_directory_without_data_is_named() {
        assertThatThrownBy(() -> GroupRecovery.open(List.of(directory)))
                .hasMessageContaining("is not the directory of a node with persistent entries");
    }
}
