package io.rollcall.replication.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.wire.Namespace;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvictorTest {
    private static final long SECOND = 1_000_000_000L;

    private final LeaseBook book = new LeaseBook(Duration.ofMinutes(10), false);
    private final Evictor evictor = new Evictor(book, true, lease -> false);

    private Lease start(int number, long now) {
        return LeaseBookTest.start(book, "i" + number, new LeaseTerms(30, 90), now);
    }

    private void startMany(int count, long now) {
        IntStream.range(0, count).forEach(number -> start(number, now));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, false",
        "5, 5, false",
        "6, 6, true",
        "6, 39, true",
        "6, 40, false",
        "15, 100, false",
        "16, 100, true",
        "150, 1000, false",
        "151, 1000, true"
    })
    void more_than_five_and_more_than_fifteen_in_a_hundred_are_too_many(int going, int vouched, boolean tooMany) {
        assertThat(NamespaceEvictor.isTooMany(going, vouched)).isEqualTo(tooMany);
    }

    @Test
    void nothing_is_evicted_where_nothing_is_due() {
        assertThat(evictor.tick(0, 1)).isEmpty();
        start(1, 0);
        assertThat(evictor.tick(90 * SECOND - 1, 1)).isEmpty();
        assertThat(evictor.tick(90 * SECOND, 1)).containsExactly(new InstanceKey("ORDERS", "i1"));
        assertThat(book.size()).isZero();
    }

    @Test
    void evictions_of_the_last_minute_count_towards_the_limit() {
        for (int i = 0; i < 40; i++) {
            start(i, i < 6 ? 0 : i < 12 ? 30 * SECOND : 300 * SECOND);
        }
        assertThat(evictor.tick(90 * SECOND, 1))
                .as("6 of 40, and 6 have missed a renewal")
                .isEmpty();
        for (int i = 6; i < 12; i++) {
            start(i, 300 * SECOND);
        }
        assertThat(evictor.tick(134 * SECOND, 1)).as("they may still come back").isEmpty();
        assertThat(evictor.tick(135 * SECOND, 1)).hasSize(6);
        Lease last = start(40, 46 * SECOND);
        assertThat(evictor.tick(136 * SECOND, 1)).as("7 of 41 within a minute").isEmpty();
        assertThat(evictor.protection().held()).containsExactly(last.key());
        assertThat(evictor.tick(196 * SECOND, 1))
                .as("a minute later the 6 are forgotten")
                .containsExactly(last.key());
    }

    @Test
    void an_instance_that_tells_an_absurd_interval_does_not_hold_up_the_others() {
        LeaseBookTest.start(book, "absurd", new LeaseTerms(Integer.MAX_VALUE, 90), 0);
        startMany(5, 0);
        assertThat(evictor.tick(90 * SECOND, 5)).isEmpty();
        book.end(new InstanceKey("ORDERS", "i0"));
        assertThat(evictor.tick(180 * SECOND, 6)).hasSize(5);
    }

    @Test
    void a_lease_that_is_replaced_while_it_is_held_is_held_no_longer() {
        startMany(6, 0);
        assertThat(evictor.tick(90 * SECOND, 5)).isEmpty();
        startMany(6, 90 * SECOND);
        assertThat(evictor.tick(91 * SECOND, 6)).isEmpty();
        assertThat(evictor.protection()).isEqualTo(Protection.NONE);
        assertThat(evictor.tick(179 * SECOND, 7)).isEmpty();
        assertThat(book.size()).isEqualTo(6);
    }

    @Test
    void what_an_operator_lets_go_does_not_hold_up_the_next() {
        startMany(20, 0);
        assertThat(evictor.tick(90 * SECOND, 5)).isEmpty();
        assertThat(evictor.protection().sinceMillis()).isEqualTo(5);
        evictor.release(Namespace.PUBLIC);
        assertThat(evictor.tick(91 * SECOND, 6)).hasSize(20);
        start(30, 2 * SECOND);
        assertThat(evictor.tick(92 * SECOND, 7)).hasSize(1);
    }

    @Test
    void a_tick_without_a_change_examines_no_held_lease() {
        Evictor alone = new Evictor(book, true, new Evictor.Sparing() {
            @Override
            public boolean spares(Lease lease) {
                throw new AssertionError("examined " + lease.key());
            }

            @Override
            public boolean maySpareAny() {
                return false;
            }
        });
        startMany(20, 0);
        alone.tick(90 * SECOND, 5);
        Protection first = alone.protection();

        alone.tick(91 * SECOND, 6);

        assertThat(first.held()).hasSize(20);
        assertThat(alone.protection()).isSameAs(first);
    }

    @Test
    void each_renewal_of_a_held_lease_is_noticed_also_after_one_that_came_too_late() {
        startMany(20, 0);
        Lease lease = start(20, 0);
        evictor.tick(90 * SECOND, 5);

        book.renew(lease, SECOND);
        evictor.tick(91 * SECOND, 6);
        assertThat(evictor.protection().held()).hasSize(21);

        book.renew(lease, 91 * SECOND);
        evictor.tick(92 * SECOND, 7);
        assertThat(evictor.protection().held()).hasSize(20).doesNotContain(lease.key());

        evictor.tick(181 * SECOND, 8);
        assertThat(evictor.protection().held()).hasSize(21);
    }

    @Test
    void a_held_lease_that_is_published_again_counts_once() {
        startMany(20, 0);
        Lease lease = start(20, 0);
        evictor.tick(90 * SECOND, 5);

        book.adopt(lease);
        evictor.tick(91 * SECOND, 6);

        assertThat(evictor.protection().reason()).startsWith("21 of 21 ");
    }

    @Test
    void switched_off_it_evicts_whatever_is_due() {
        startMany(100, 0);
        assertThat(new Evictor(book, false, lease -> false).tick(90 * SECOND, 1))
                .hasSize(100);
    }
}
