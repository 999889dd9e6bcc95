package io.rollcall.server.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InstanceHistoryTest {
    private static final int MOST = 1_000;

    private final ManualLoop time = new ManualLoop();
    private final InstanceHistory history = new InstanceHistory(time, (long) MOST * InstanceHistory.BYTES_PER_EVENT);

    private void add(String id, EventType... types) {
        for (EventType type : types) {
            history.add(new InstanceKey("SHOP", id), type, "has " + type, "");
        }
    }

    private void addWrite(String id, EventType type, long seq) {
        Dot write = new Dot(new NodeId("a", 1), seq);
        history.add(new InstanceKey("SHOP", id), new InstanceEvent(history.now(), type, "", "", write, 1));
    }

    private List<EventType> of(String id) {
        return history.of(new InstanceKey("SHOP", id)).stream()
                .map(InstanceEvent::type)
                .toList();
    }

    @Test
    void a_storm_removes_neither_decisions_nor_the_newest_reasons_why_instances_are_gone() {
        add("set", EventType.REGISTERED, EventType.STATUS_SET);
        add("cancelled", EventType.REGISTERED, EventType.CANCELLED);
        add("expired", EventType.REGISTERED, EventType.EXPIRED);
        add("listed", EventType.REGISTERED);
        for (int i = 0; i < 5 * MOST; i++) {
            add("r" + i, EventType.REGISTERED);
        }

        assertThat(history.bytes() / InstanceHistory.BYTES_PER_EVENT).isEqualTo(MOST);
        assertThat(of("listed")).isEmpty();
        assertThat(of("expired")).containsExactly(EventType.REGISTERED, EventType.EXPIRED);
        for (int i = 0; i < 5 * MOST; i++) {
            add("e" + i, EventType.EXPIRED);
        }

        assertThat(history.bytes() / InstanceHistory.BYTES_PER_EVENT).isEqualTo(MOST);
        assertThat(of("expired")).isEmpty();
        assertThat(of("e" + (5 * MOST - 1))).containsExactly(EventType.EXPIRED);
        assertThat(of("cancelled")).containsExactly(EventType.REGISTERED, EventType.CANCELLED);
        assertThat(of("set")).containsExactly(EventType.REGISTERED, EventType.STATUS_SET);
    }

    private List<String> recentChanges(String app) {
        return history.recentChanges(app).stream()
                .map(each -> each.key().id() + " " + each.event().type())
                .toList();
    }

    @Test
    void an_application_has_its_newest_comings_and_goings_in_the_order_of_time() {
        for (int i = 0; i < 100; i++) {
            add("s" + i, EventType.REGISTERED, EventType.CHANGED);
            time.advance(Duration.ofSeconds(1));
        }
        add("s0", EventType.MOVED, EventType.EXPIRED);
        history.add(new InstanceKey("CART", "c"), EventType.REGISTERED, "registered", "");

        assertThat(recentChanges("SHOP"))
                .hasSize(50)
                .startsWith("s51 REGISTERED")
                .endsWith("s99 REGISTERED", "s0 EXPIRED");
        assertThat(recentChanges("CART")).containsExactly("c REGISTERED");
    }

    @Test
    void events_of_one_millisecond_keep_the_order_of_their_writes() {
        addWrite("s1", EventType.REGISTERED, 1);
        addWrite("s2", EventType.REGISTERED, 2);
        addWrite("s1", EventType.CANCELLED, 3);

        assertThat(recentChanges("SHOP")).containsExactly("s1 REGISTERED", "s2 REGISTERED", "s1 CANCELLED");
    }

    @Test
    void the_index_of_applications_is_bounded() {
        for (int i = 0; i <= MOST / 10; i++) {
            history.add(new InstanceKey("A" + i, "one"), EventType.REGISTERED, "registered", "");
        }

        assertThat(recentChanges("A0")).isEmpty();
        assertThat(recentChanges("A1")).containsExactly("one REGISTERED");
    }

    @Test
    void a_storm_in_one_namespace_leaves_the_events_of_the_others() {
        Namespace prod = new Namespace("prod");
        for (int i = 0; i < 300; i++) {
            history.add(prod.key("PAY", "p" + i), EventType.REGISTERED, "", "");
        }

        for (int i = 0; i < 5 * MOST; i++) {
            history.add(new InstanceKey("DEV/JOB", "j" + i), EventType.CANCELLED, "", "");
        }

        assertThat(history.latest(prod, null, Stream.empty())).hasSize(300);
        assertThat(history.bytes()).isEqualTo((long) MOST * InstanceHistory.BYTES_PER_EVENT);
    }

    @Test
    void among_many_small_namespaces_the_quietest_gives_way() {
        InstanceKey busy = new InstanceKey("BUSY/PAY", "p");
        for (int i = 0; i < MOST; i++) {
            history.add(busy, EventType.REGISTERED, "", "");
            history.add(new InstanceKey("N" + i + "/JOB", "j"), EventType.CANCELLED, "", "");
        }

        assertThat(history.of(busy)).isNotEmpty();
        assertThat(history.of(new InstanceKey("N0/JOB", "j"))).isEmpty();
        assertThat(history.of(new InstanceKey("N999/JOB", "j"))).hasSize(1);
        assertThat(history.bytes()).isLessThanOrEqualTo((long) MOST * InstanceHistory.BYTES_PER_EVENT);
    }

    @Test
    void one_instance_that_never_rests_keeps_few_events_and_the_last_decision() {
        add("s-1", EventType.STATUS_SET);
        for (int i = 0; i < 100; i++) {
            add("s-1", EventType.REGISTERED, EventType.EXPIRED);
        }

        assertThat(of("s-1")).hasSize(16).startsWith(EventType.STATUS_SET).endsWith(EventType.EXPIRED);
        for (int i = 0; i < 100; i++) {
            add("s-2", EventType.STATUS_SET);
        }
        add("s-2", EventType.EXPIRED);
        assertThat(of("s-2")).hasSize(16).endsWith(EventType.EXPIRED);
    }

    @Test
    void an_instance_is_forgotten_a_day_after_its_end_and_not_while_it_is_registered() {
        add("gone", EventType.REGISTERED, EventType.CANCELLED);
        add("listed", EventType.REGISTERED);
        time.advance(InstanceHistory.KEPT);
        List<EventType> before = of("gone");
        time.advance(InstanceHistory.KEPT);

        assertThat(before).hasSize(2);
        assertThat(of("gone")).isEmpty();
        assertThat(of("listed")).hasSize(1);
        assertThat(history.bytes() / InstanceHistory.BYTES_PER_EVENT).isEqualTo(1);
    }

    private void addDetail(EventType type, EventDetail detail) {
        history.add(new InstanceKey("SHOP", "s"), new InstanceEvent(history.now(), type, "", "", null, 1, detail));
    }

    @Test
    void the_last_loss_and_the_last_status_outlast_other_events() {
        addDetail(EventType.EXPIRED, new EventDetail.Gone(null, Cause.EXPIRED, true));
        for (int i = 0; i < 20; i++) {
            addDetail(EventType.CHANGED, new EventDetail.Status(InstanceStatus.DOWN, null));
        }
        for (int i = 0; i < 20; i++) {
            add("s", EventType.MOVED);
        }

        assertThat(of("s")).startsWith(EventType.EXPIRED, EventType.CHANGED, EventType.MOVED);
    }

    @Test
    void the_heap_of_an_address_is_counted_until_its_event_expires() {
        addDetail(
                EventType.EXPIRED,
                new EventDetail.Gone(new InstanceAddress("h".repeat(250), "", 80, ""), Cause.EXPIRED, true));
        assertThat(history.bytes()).isGreaterThan(InstanceHistory.BYTES_PER_EVENT + 500);

        time.advance(InstanceHistory.KEPT.plusSeconds(1));
        assertThat(history.gone()).isEmpty();
        assertThat(history.bytes()).isZero();
    }
}
