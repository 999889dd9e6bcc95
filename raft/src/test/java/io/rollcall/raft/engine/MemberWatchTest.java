package io.rollcall.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.agreement.Agreement;
import io.rollcall.raft.entry.Applied;
import io.rollcall.raft.entry.AppliedListener;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.raft.model.GroupView.MemberView;
import io.rollcall.raft.model.LinkState;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class MemberWatchTest {
    @AutoClose
    private final Stores stores;

    MemberWatchTest(@TempDir Path directory) {
        // With this election timeout, n0 stays the leader on a busy machine.
        stores = new Stores(directory, 3).election(Duration.ofSeconds(2)).startAll();
        stores.eventuallyLeads("n0");
    }

    @Test
    void a_follower_shows_role_reachability_and_lag_of_the_others_and_a_restarted_one_is_stale_until_confirmed() {
        Stores.eventually(stores.get("n0"), Stores.register("first"));
        RaftStore follower = stores.get("n1");
        Stores.await(() -> view(follower, "n0").equals(current(Role.LEADER))
                && view(follower, "n1").equals(current(Role.FOLLOWER))
                && view(follower, "n2").equals(current(Role.FOLLOWER)));

        stores.stop("n2");
        for (int i = 0; i < 5; i++) {
            Stores.eventually(follower, Stores.register("missed-" + i));
        }
        Stores.await(() -> !view(follower, "n2").reachable());
        assertThat(view(follower, "n2").role()).isEqualTo(Role.NONE);
        assertThat(view(follower, "n2").lag().orElseThrow()).isGreaterThanOrEqualTo(5);

        RaftStore restarted = stores.start("n2");
        assertThat(restarted.status().group().staleBecause()).isNotEmpty();
        Stores.await(() -> restarted.barrier().join() instanceof ProposeResult.Committed);
        assertThat(restarted.status().group().staleBecause()).isEmpty();
    }

    @Test
    void a_member_that_does_not_apply_its_log_says_how_far_it_is_behind() {
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        RaftStore slow = stores.get("n1");
        Stores.await(() -> slow.barrier().join() instanceof ProposeResult.Committed);
        slow.listen(new AppliedListener() {
            @Override
            public void replaced(StoreCopy copy) {}

            @Override
            public void applied(List<Applied> changes) {
                resumed.join();
            }
        });
        try {
            for (int i = 0; i < 3; i++) {
                Stores.eventually(stores.get("n0"), Stores.register("x" + i));
            }
            Eventually.asserted(() -> {
                long lag =
                        stores.get("n0").status().appliedIndex() - slow.status().appliedIndex();
                assertThat(lag).isGreaterThanOrEqualTo(3);
                assertThat(slow.status().group().staleBecause())
                        .isEqualTo("this member is " + lag + " log entries behind its group");
                assertThat(view(stores.get("n2"), "n1").lag()).hasValue(lag);
            });
        } finally {
            resumed.complete(null);
        }
        Stores.await(() -> slow.status().group().staleBecause().isEmpty());
    }

    private static MemberView view(RaftStore store, String member) {
        return store.status().group().member(member);
    }

    private static MemberView current(Role role) {
        return new MemberView(role, true, LinkState.UP, OptionalLong.of(0), Agreement.SAME);
    }
}
