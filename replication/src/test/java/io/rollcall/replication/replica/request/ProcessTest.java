package io.rollcall.replication.replica.request;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UNKNOWN;
import static io.rollcall.client.model.InstanceStatus.UP;
import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.RequestOrigin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A record knows the process that has registered. */
class ProcessTest {
    private static final long FIRST = START - 5;

    private final TestNode node = TestNode.withoutSelfPreservation();

    private static RegisteredInstance sent(long lastUpdated, long dirty) {
        return new RegisteredInstance(
                up("a").withLastDirtyTimestamp(dirty),
                new Registration(UNKNOWN, 0, 0, 0, 0, lastUpdated, ActionType.ADDED, false));
    }

    private void register(long lastUpdated, long dirty) {
        node.replica.register(sent(lastUpdated, dirty), RequestOrigin.CLIENT);
    }

    private long process() {
        return ReadStreams.instance(node, "a").process();
    }

    @Test
    void writes_without_a_registration_keep_the_process() {
        register(FIRST, START);
        node.setStatus("a", DOWN);
        node.clearStatus("a", UP);
        assertThat(process()).isEqualTo(FIRST);

        node.cancel("a");
        assertThat(process()).isEqualTo(FIRST);
    }

    @Test
    void a_time_that_a_server_has_written_names_no_process() {
        register(START + 1, START);
        assertThat(process()).isZero();

        node.replica.register(sent(FIRST, START + 1), RequestOrigin.EUREKA_PEER);
        assertThat(process()).isZero();

        node.replica.register(ImportMark.addTo(sent(FIRST, START + 2)), RequestOrigin.CLIENT);
        assertThat(process()).isZero();
    }

    @Test
    void a_later_registration_that_names_no_process_does_not_inherit_one() {
        register(FIRST, START);
        register(0, START + 1);

        assertThat(process()).isZero();
    }

    @Test
    void only_another_process_status_or_address_ends_the_steady_time() {
        register(FIRST, START);
        node.passSeconds(1);
        register(FIRST, START + 1_000);
        assertThat(node.shown("a").steadySinceMillis()).isEqualTo(START);

        register(START, START + 1_001);
        assertThat(node.shown("a").steadySinceMillis()).isEqualTo(START + 1_000);

        node.passSeconds(1);
        node.setStatus("a", DOWN);
        assertThat(node.shown("a").steadySinceMillis()).isEqualTo(START + 2_000);
    }

    @ParameterizedTest
    @CsvSource({FIRST + ", OUT_OF_SERVICE", START + ", UP", "0, UP"})
    void only_the_same_process_keeps_its_drain_after_an_expiry(long returning, InstanceStatus shown) {
        register(FIRST, START);
        node.setStatus("a", OUT_OF_SERVICE);
        node.passSeconds(200);
        assertThat(node.has("a")).isFalse();

        register(returning, START + 200_000);

        assertThat(node.status("a")).isEqualTo(shown);
    }

    @Test
    void a_cancel_ends_the_drain_of_the_same_process() {
        register(FIRST, START);
        node.setStatus("a", OUT_OF_SERVICE);
        node.cancel("a");
        node.passSeconds(1);

        register(FIRST, START + 1_000);

        assertThat(node.status("a")).isEqualTo(UP);
    }
}
