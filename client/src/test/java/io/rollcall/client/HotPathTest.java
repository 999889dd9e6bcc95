package io.rollcall.client;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import java.lang.management.ManagementFactory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Look-ups run with each call of an application, so they must neither copy nor allocate. */
class HotPathTest {
    private static final int CALLS = 50_000;
    /** Allocations of the measurement and the compiler: far less than one byte per call. */
    private static final long NOISE_BYTES = CALLS / 10;

    /** Prevents the compiler from removing the look-ups. */
    private int seen;

    private final RegistryClient client = ClientRig.listing(IntStream.range(0, 200)
                    .mapToObj(i -> up("ORDERS", "o-" + i))
                    .toArray(Instance[]::new))
            .client;

    private static long allocatedBy(Runnable call) {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (int i = 0; i < 2_000; i++) {
            call.run();
        }
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < CALLS; i++) {
            call.run();
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void the_measurement_sees_one_small_object_a_call() {
        assertThat(allocatedBy(() -> seen += new int[1].length)).isGreaterThan(NOISE_BYTES);
    }

    @Test
    void a_look_up_by_application_allocates_nothing() {
        assertThat(allocatedBy(() -> seen += client.application("ORDERS").size()))
                .isLessThan(NOISE_BYTES);
    }

    @Test
    void a_look_up_by_virtual_address_allocates_nothing() {
        assertThat(allocatedBy(() -> seen +=
                        client.vip("ORDERS").size() + client.vip("orders").size()))
                .isLessThan(NOISE_BYTES);
    }

    @Test
    void a_choice_allocates_nothing() {
        assertThat(allocatedBy(() -> seen += client.choose("ORDERS").isPresent() ? 1 : 0))
                .isLessThan(NOISE_BYTES);
    }

    @Test
    void a_look_up_returns_the_same_list_each_time() {
        assertThat(client.application("ORDERS")).isSameAs(client.application("orders"));
    }
}
