package io.rollcall.server.platform.http.connections;

import static io.rollcall.server.platform.memory.Share.UNREAD_ANSWERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.memory.HeapBudget;
import java.util.ArrayList;
import java.util.List;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.transport.TCPNIOConnection;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;
import org.glassfish.grizzly.nio.transport.TCPNIOTransportBuilder;
import org.junit.jupiter.api.Test;

/** Tests which clients are disconnected and which answers are refused, with room for two and a half large answers. */
class UnreadDataTest {
    private final TCPNIOTransport unused = TCPNIOTransportBuilder.newInstance().build();
    private final HeapBudget budget = new HeapBudget(64 << 20);
    private final int large = (int) (budget.capacity(UNREAD_ANSWERS) * 3 / 10);
    private final byte[] a = new byte[large];
    private final byte[] b = new byte[large];
    private final byte[] c = new byte[large];
    private long now;
    private final UnreadData unread =
            new UnreadData(budget, UNREAD_ANSWERS, () -> now, NIOConnection::terminateSilently);

    @Test
    void only_clients_that_read_nothing_for_long_are_disconnected() {
        Reader steady = new Reader(a);
        Reader stuck = new Reader(b);
        now += 1;
        Reader late = new Reader(c);
        now += UnreadData.CHANCE_NANOS - 1;
        steady.claim.progress();

        assertThat(unread.hasRoomFor(null)).isTrue();
        assertThat(stuck.isOpen()).isFalse();
        assertThat(late.isOpen()).isTrue();
        assertThat(steady.isOpen()).isTrue();
    }

    @Test
    void if_all_clients_make_progress_new_large_answers_are_refused() {
        List<Reader> steady = List.of(new Reader(a), new Reader(b), new Reader(c));
        for (int i = 0; i < 5; i++) {
            now += UnreadData.CHANCE_NANOS;
            steady.forEach(reader -> reader.claim.progress());
            assertThat(unread.hasRoomFor(new byte[large])).isFalse();
            assertThat(unread.hasRoomFor(null)).isFalse();
            assertThat(unread.hasRoomFor(a)).isTrue();
        }
        assertThat(steady).allMatch(Reader::isOpen);
    }

    @Test
    void a_shared_answer_counts_once_until_all_clients_have_read_it() {
        Reader first = new Reader(a);
        Reader second = new Reader(a);
        assertThat(budget.used(UNREAD_ANSWERS)).isEqualTo(large + 2L * UnreadData.CLAIM_BYTES);

        first.claim.release();
        first.claim.release();
        assertThat(budget.used(UNREAD_ANSWERS)).isEqualTo(large + UnreadData.CLAIM_BYTES);

        unread.forget(second);
        second.claim.release();
        assertThat(budget.used(UNREAD_ANSWERS)).isZero();
    }

    @Test
    void a_new_request_does_not_extend_the_time() {
        Reader reader = new Reader(a);
        now += UnreadData.CHANCE_NANOS - 1;
        unread.claim(reader, List.of(b));
        new Reader(c);
        assertThat(unread.hasRoomFor(null)).isFalse();

        now += 1;
        assertThat(unread.hasRoomFor(null)).isTrue();
        assertThat(reader.isOpen()).isFalse();
    }

    @Test
    void small_answers_beyond_the_capacity_disconnect_the_slowest_clients_at_once() {
        List<Reader> readers = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            readers.add(new Reader(new byte[100_000]));
            readers.get(0).claim.progress();
        }

        assertThat(budget.room(UNREAD_ANSWERS)).isBetween(-100_000L, 1_000L);
        assertThat(readers.get(0).isOpen()).isTrue();
        assertThat(readers.get(1).isOpen()).isFalse();
        assertThat(readers.get(99).isOpen()).isTrue();
    }

    @Test
    void an_answer_that_exceeds_the_capacity_can_be_read_beside_small_ones() {
        Reader huge = new Reader(new byte[5 * large]);
        Reader small = new Reader(new byte[1_000]);

        assertThat(List.of(huge, small)).allMatch(Reader::isOpen);
    }

    @Test
    void a_client_that_reads_nothing_for_minutes_is_disconnected_even_if_there_is_room() {
        Reader abandoned = new Reader(new byte[1_000]);
        now += UnreadData.ABANDONED_NANOS;
        new Reader(new byte[1_000]);

        assertThat(abandoned.isOpen()).isFalse();
    }

    /** A connection without a client, with one unread answer. */
    private final class Reader extends TCPNIOConnection {
        final UnreadData.Claim claim;
        private boolean givenUp;

        Reader(byte[] answer) {
            super(unused, null);
            claim = unread.claim(this, List.of(answer));
        }

        @Override
        public boolean isOpen() {
            return !givenUp;
        }

        @Override
        public void terminateSilently() {
            givenUp = true;
        }
    }
}
