package io.rollcall.replication.replica.request;

import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.replica.state.RequestOrigin.CLIENT;
import static io.rollcall.testkit.Instances.registered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that no request of an operator revives an instance whose lease has ended. */
class EndedLeaseTest {
    private static final Instance DEAD = up("a").withStatus(InstanceStatus.STARTING);

    private final TestNode home = new TestNode();

    enum Request {
        DRAIN,
        OVERRIDE,
        UNDRAIN,
        EUREKA_OVERRIDE,
        EUREKA_UNDRAIN,
        METADATA,
        AMENDMENT;

        void sendTo(TestNode node) {
            RequestOutcome outcome = switch (this) {
                case DRAIN -> node.replica.setOverride(DEAD.key(), InstanceStatus.OUT_OF_SERVICE, CLIENT);
                case OVERRIDE -> node.replica.setOverride(DEAD.key(), InstanceStatus.UP, CLIENT);
                case UNDRAIN -> node.replica.clearOverride(DEAD.key(), CLIENT);
                case EUREKA_OVERRIDE -> node.setStatus("a", InstanceStatus.UP);
                case EUREKA_UNDRAIN -> node.clearStatus("a", InstanceStatus.UP);
                case METADATA -> node.replica.putMetadata(DEAD.key(), Map.of("k", "v"), CLIENT);
                case AMENDMENT ->
                    node.replica
                            .prepareRegistration(registered(up("a")), CLIENT, RegistrationKind.AMENDMENT)
                            .get();
            };
            assertThat(outcome).isEqualTo(RequestOutcome.DONE);
        }
    }

    private void hold() {
        home.register(DEAD);
        IntStream.range(0, 10).forEach(number -> home.register(up("other-" + number)));
        home.passSeconds(100);
    }

    private List<InstanceKey> held() {
        home.passSeconds(1);
        return List.copyOf(home.replica.expiry().protection().held());
    }

    @ParameterizedTest
    @EnumSource
    void a_held_instance_stays_held_until_its_client_renews(Request request) {
        hold();

        request.sendTo(home);
        assertThat(held()).contains(DEAD.key());

        home.renew("a");
        assertThat(held()).doesNotContain(DEAD.key());
    }

    @ParameterizedTest
    @EnumSource
    void a_request_at_another_node_leaves_the_instance_held_at_its_home(Request request) {
        hold();
        TestNode other = new TestNode("b");
        other.merge(ReadStreams.all(home));

        request.sendTo(other);
        home.merge(ReadStreams.all(other));

        assertThat(held()).contains(DEAD.key());
    }

    @ParameterizedTest
    @EnumSource
    void an_operator_request_does_not_postpone_the_expiry_of_a_remembered_instance(Request request) {
        home.register(DEAD);
        TestNode restarted = new TestNode();
        restarted.startFrom(home);
        restarted.passSeconds(80);

        request.sendTo(restarted);
        Stream.of(Request.values()).forEach(next -> next.sendTo(restarted));

        restarted.passSeconds(9);
        assertThat(restarted.replica.expiry().protection().silentHomes()).isEmpty();
        restarted.passSeconds(2);
        assertThat(restarted.replica.expiry().protection().silentHomes()).hasSize(1);
        restarted.passSeconds(510);
        assertThat(restarted.has("a")).isFalse();
    }
}
