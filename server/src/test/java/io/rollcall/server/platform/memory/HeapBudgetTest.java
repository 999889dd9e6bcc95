package io.rollcall.server.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.random.Repetitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeapBudgetTest {
    private static final long MIB = 1 << 20;

    private final HeapBudget budget = new HeapBudget(256 * MIB);

    @Test
    void a_full_share_refuses_until_bytes_are_given_back() {
        assertThat(budget.tryTake(Share.CONNECTIONS, budget.room(Share.CONNECTIONS)))
                .isTrue();

        assertThat(budget.tryTake(Share.CONNECTIONS, 1)).isFalse();
        assertThat(budget.room(Share.CONNECTIONS)).isZero();

        budget.giveBack(Share.CONNECTIONS, 1);
        assertThat(budget.tryTake(Share.CONNECTIONS, 1)).isTrue();
    }

    @Test
    void a_registry_beyond_the_budget_leaves_room_for_the_raft_log() {
        HeapBudget medium = new HeapBudget(128 * MIB);
        HeapBudget small = new HeapBudget(64 * MIB);

        assertThat(medium.canHold(104 * MIB, 0)).isTrue();
        assertThat(medium.canHold(88 * MIB, 16 * MIB)).isTrue();
        assertThat(medium.canHold(89 * MIB, 16 * MIB)).isFalse();
        assertThat(small.canHold(small.limitBytes(), 16 * MIB)).isTrue();
    }

    @Test
    void copies_give_way_to_instances() {
        long forInstances = budget.capacity(Share.REGISTRY);
        budget.take(Share.COPIES, budget.capacity(Share.COPIES));

        assertThat(budget.used(Share.COPIES)).isPositive();
        assertThat(budget.tryTake(Share.REGISTRY, forInstances)).isTrue();
        assertThat(budget.capacity(Share.COPIES)).isLessThan(MIB);
    }

    /**
     * The shares for copies, tokens and callers are excluded. They have no guaranteed room, because a node that does
     * not use them would waste it.
     */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"COPIES", "TOKENS", "CALLERS"})
    void a_share_has_room_when_all_others_have_taken_too_much(Share share) {
        for (Share other : Share.values()) {
            budget.take(other, other == share ? 0 : budget.limitBytes());
        }

        assertThat(budget.tryTake(share, MIB)).isTrue();
    }

    @Test
    void shares_that_fill_in_any_order_stay_within_the_budget_once_the_droppable_ones_shrink() {
        for (long seed : Repetitions.seeds(200)) {
            HeapBudget filled = new HeapBudget(256 * MIB);
            List<Share> order = new ArrayList<>(List.of(Share.values()));
            Collections.shuffle(order, new Random(seed));
            order.forEach(share -> filled.take(share, filled.room(share)));
            for (Share share : Share.values()) {
                if (share.isDroppable()) {
                    filled.giveBack(share, Math.max(0, -filled.room(share)));
                }
            }

            assertThat(order.stream().mapToLong(filled::used).sum())
                    .as("%s", order)
                    .isLessThanOrEqualTo(filled.limitBytes());
        }
    }

    @Test
    void cached_answers_give_way_to_instances() {
        long room = budget.room(Share.REGISTRY);
        budget.take(Share.CACHED_ANSWERS, budget.room(Share.CACHED_ANSWERS));

        assertThat(budget.tryTake(Share.REGISTRY, room)).isTrue();
        assertThat(budget.room(Share.CACHED_ANSWERS)).isNegative();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 50, 200, 1_900, 19_000})
    void the_heap_that_a_message_names_has_room_for_the_registry(long mib) {
        HeapBudget larger = new HeapBudget(HeapBudget.heapMibFor(mib * MIB) * MIB);

        assertThat(larger.capacity(Share.REGISTRY)).isBetween(mib * MIB, mib * MIB * 12 / 10 + 40 * MIB);
    }

    @Test
    void a_reported_total_counts_like_taken_bytes() {
        AtomicLong total = new AtomicLong();
        budget.report(Share.UNREAD_FRAMES, total::get);
        budget.take(Share.UNREAD_FRAMES, 5);
        total.set(7);

        assertThat(budget.used(Share.UNREAD_FRAMES)).isEqualTo(12);
    }

    @Test
    void a_refusal_is_counted_and_names_the_limit_and_the_flag() {
        budget.take(Share.REQUEST_BODIES, budget.room(Share.REQUEST_BODIES));

        assertThat(budget.refuse(Share.REQUEST_BODIES))
                .contains("heap budget", "request bodies", "28 of 28 MiB", "heap of 256 MiB", "-Xmx");
        assertThat(budget.refusals(Share.REQUEST_BODIES)).isEqualTo(1);
    }

    @Test
    void the_advised_heap_has_room_for_the_open_connections() {
        HeapBudget small = new HeapBudget(128 * MIB);
        assertThat(small.tooSmallFor("more instances", 43 * MIB)).contains("-Xmx128m");

        small.take(Share.CONNECTIONS, 30 * MIB);
        assertThat(small.tooSmallFor("more instances", 43 * MIB)).contains("-Xmx192m");
    }
}
