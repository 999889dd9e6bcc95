package io.rollcall.server.platform.http;

import static io.rollcall.server.platform.memory.Share.REQUEST_BODIES;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.memory.HeapBudget;
import org.glassfish.grizzly.EmptyCompletionHandler;
import org.junit.jupiter.api.Test;

/** Tests the memory limit for large request bodies. */
class BodyMemoryTest {
    private final HeapBudget budget = new HeapBudget(256 << 20);
    private final int capacity = (int) budget.capacity(REQUEST_BODIES);
    private final BodyMemory clients = new BodyMemory(budget, false);

    private static BodyMemory.Share body(BodyMemory kind) {
        return kind.new Share(new EmptyCompletionHandler<>());
    }

    @Test
    void one_body_of_any_size_and_all_small_ones_fit() {
        BodyMemory.Share huge = body(clients);
        assertThat(huge.growTo(2 * capacity)).isTrue();
        assertThat(body(clients).growTo(BodyMemory.SMALL_BYTES)).isTrue();
        assertThat(body(clients).growTo(BodyMemory.SMALL_BYTES + 1)).isFalse();

        huge.cancelled();
        assertThat(budget.used(REQUEST_BODIES)).isZero();
    }

    @Test
    void clients_cannot_take_the_room_of_peers() {
        BodyMemory peers = new BodyMemory(budget, true);
        assertThat(body(clients).growTo(capacity)).isTrue();

        assertThat(body(peers).growTo(capacity / 4)).isTrue();
        assertThat(body(peers).growTo(capacity / 4)).isTrue();
        assertThat(body(peers).growTo(capacity / 4)).isFalse();
    }
}
