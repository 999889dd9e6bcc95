package io.rollcall.server.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class OutsideHeapTest {
    private final OutsideHeap outsideHeap = new OutsideHeap();

    @Test
    void the_number_of_direct_buffers_is_limited_and_unreferenced_ones_are_replaced() {
        List<ByteBuffer> taken = new ArrayList<>();
        for (int i = 0; i < OutsideHeap.MOST; i++) {
            ByteBuffer buffer = outsideHeap.hold(new byte[] {(byte) i});
            assertThat(buffer.isDirect()).isTrue();
            // Answers are sent from duplicates of the buffer.
            taken.add(buffer.duplicate());
        }
        System.gc();
        assertThat(outsideHeap.hold(new byte[] {7}).isDirect()).isFalse();
        for (int i = 0; i < OutsideHeap.MOST; i++) {
            assertThat(taken.get(i).get(0)).isEqualTo((byte) i);
        }

        taken.remove(0);
        Eventually.until(() -> {
            System.gc();
            return outsideHeap.hold(new byte[] {8}).isDirect();
        });
        assertThat(taken.get(0).get(0)).isEqualTo((byte) 1);
    }
}
