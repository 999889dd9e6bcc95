package io.rollcall.spring.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.balancing.AvoidedInstances;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.spring.RollcallServiceInstance;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class RefusedInstancesTest {
    private final Instance one = instance("o-1", 8081);
    private final Instance other = instance("o-2", 8082);
    private final List<ServiceInstance> both = List.of(shown(one), shown(other));
    private long nanos;
    private final RefusedInstances refused = new RefusedInstances(() -> nanos);

    private static Instance instance(String id, int port) {
        return Instance.of("ORDERS", id, "localhost", "127.0.0.1", new Port(port, true));
    }

    private static ServiceInstance shown(Instance instance) {
        return new RollcallServiceInstance(instance);
    }

    /** Reports the instance with another class and without its id, as the servlet gateway does. */
    private void refuse(Instance instance) {
        refused.without(both);
        refused.failed(
                new DefaultServiceInstance(
                        "", "ORDERS", instance.hostName(), instance.port().number(), false),
                new ConnectException("Connection refused"));
    }

    @Test
    void a_refused_instance_is_left_out_for_ten_seconds() {
        assertThat(refused.without(both)).isSameAs(both);
        refuse(one);
        assertThat(refused.without(both)).containsExactly(shown(other));
        nanos = Duration.ofSeconds(10).toNanos() - 1;
        assertThat(refused.without(both)).containsExactly(shown(other));
        nanos++;
        assertThat(refused.without(both)).isEqualTo(both);
    }

    @Test
    void a_changed_entry_ends_the_refusal() {
        refuse(one);
        List<ServiceInstance> restarted = List.of(shown(one.withLastDirtyTimestamp(7)), shown(other));
        assertThat(refused.without(restarted)).isEqualTo(restarted);
    }

    @Test
    void if_all_refused_all_are_tried() {
        refuse(one);
        refuse(other);
        assertThat(refused.without(both)).isEqualTo(both);
    }

    @Test
    void if_all_are_avoided_a_retry_goes_to_one_that_has_not_just_failed() {
        refuse(one);
        nanos = Duration.ofSeconds(2).toNanos();
        refuse(other);
        assertThat(refused.without(both)).containsExactly(shown(one));
        assertThat(secondsLeftOut(both)).isOne();
    }

    private void timeOut(Instance instance) {
        refused.started(shown(instance));
        refused.failed(shown(instance), new SocketTimeoutException("Connect timed out"));
    }

    /** Advances the clock until the whole list is offered again. */
    private int secondsLeftOut(List<ServiceInstance> list) {
        int seconds = 0;
        for (; seconds < 1_000 && !refused.without(list).equals(list); seconds++) {
            nanos += Duration.ofSeconds(1).toNanos();
        }
        return seconds;
    }

    private int secondsAfterTimeout() {
        refused.without(both);
        timeOut(one);
        return secondsLeftOut(both);
    }

    @Test
    void each_timeout_doubles_the_period_up_to_a_limit() {
        assertThat(Stream.generate(this::secondsAfterTimeout).limit(6)).containsExactly(10, 20, 40, 80, 160, 160);
    }

    @Test
    void a_refusal_after_a_timeout_lasts_ten_seconds() {
        secondsAfterTimeout();
        refused.started(shown(one));
        refuse(one);
        assertThat(secondsLeftOut(both)).isEqualTo(10);
    }

    @Test
    void concurrent_timeouts_count_once() {
        secondsAfterTimeout();
        timeOut(one);
        timeOut(one);
        assertThat(secondsLeftOut(both)).isEqualTo(20);
    }

    @Test
    void a_trial_without_a_result_keeps_other_calls_away_for_one_period() {
        secondsAfterTimeout();
        refused.started(shown(one));
        assertThat(secondsLeftOut(both)).isEqualTo(10);
        refused.started(shown(one));
        assertThat(secondsLeftOut(both)).isZero();
    }

    @Test
    void an_answer_ends_the_period_and_its_growth() {
        secondsAfterTimeout();
        timeOut(one);
        refused.answered(shown(one));
        assertThat(secondsLeftOut(both)).isZero();
        assertThat(secondsAfterTimeout()).isEqualTo(10);
    }

    @Test
    void a_changed_entry_starts_with_the_first_period() {
        secondsAfterTimeout();
        List<ServiceInstance> restarted = List.of(shown(one.withLastDirtyTimestamp(7)), shown(other));
        refused.without(restarted);
        timeOut(one);
        assertThat(secondsLeftOut(restarted)).isEqualTo(10);
    }

    @Test
    void a_longer_period_applies_only_while_others_answer() {
        secondsAfterTimeout();
        timeOut(one);
        refused.failed(shown(other), new SocketTimeoutException("Read timed out"));
        assertThat(secondsLeftOut(both)).isEqualTo(10);
        refused.answered(shown(other));
        assertThat(secondsLeftOut(both)).isEqualTo(10);
    }

    @Test
    void a_timeout_is_forgotten_after_ten_minutes() {
        secondsAfterTimeout();
        nanos = Duration.ofMinutes(10).toNanos();
        assertThat(secondsAfterTimeout()).isEqualTo(10);
    }

    @Test
    void instances_beyond_the_limit_stay_in_the_list() {
        List<Instance> many = IntStream.rangeClosed(1, AvoidedInstances.MOST_ADDRESSES + 2)
                .mapToObj(port -> instance("o-" + port, port))
                .toList();
        List<ServiceInstance> list =
                many.stream().map(RefusedInstancesTest::shown).toList();
        refused.without(list);
        many.forEach(this::timeOut);
        assertThat(refused.without(list)).hasSize(2);
    }
}
