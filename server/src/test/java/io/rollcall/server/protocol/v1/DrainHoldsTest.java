package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A drain stays apart from the status that the instance reports. */
class DrainHoldsTest {
    private static final String NATIVE = "/api/v1/instances/SHOP/s";
    private static final String EUREKA = "/eureka/apps/SHOP/s/status";

    @AutoClose
    private final LocalNode node = new LocalNode();

    private long timestamp;

    private void report(InstanceStatus status) {
        node.register(LocalNode.instance("SHOP", "s").withStatus(status).withLastDirtyTimestamp(++timestamp));
    }

    private String status() {
        return node.get(NATIVE).expect(200).json().path("status").asText();
    }

    private void restartInstance() {
        report(InstanceStatus.STARTING);
        report(InstanceStatus.UP);
    }

    @ParameterizedTest
    @EnumSource(names = {"UP", "OUT_OF_SERVICE", "DOWN", "STARTING"})
    void a_drain_outlasts_a_restart_whatever_the_instance_reported(InstanceStatus reported) {
        report(reported);
        node.post(NATIVE + "/drain", "").expect(200);
        restartInstance();

        assertThat(status()).isEqualTo("OUT_OF_SERVICE");
    }

    @ParameterizedTest
    @CsvSource({"DOWN,UP", "UP,OUT_OF_SERVICE"})
    void only_if_up_sets_no_override_for_an_instance_that_has_left(InstanceStatus reported, String afterRestart) {
        report(reported);
        node.post(NATIVE + "/drain?only-if-up=true", "").expect(200);
        assertThat(status()).isNotEqualTo("UP");
        restartInstance();

        assertThat(status()).isEqualTo(afterRestart);
    }

    @ParameterizedTest
    @EnumSource(names = {"UP", "OUT_OF_SERVICE", "DOWN", "STARTING"})
    void the_end_of_a_drain_keeps_what_the_instance_reported(InstanceStatus reported) {
        report(reported);
        node.post(NATIVE + "/drain", "").expect(200);
        node.delete(NATIVE + "/override").expect(204);

        assertThat(status()).isEqualTo(reported.name());
    }

    @ParameterizedTest
    @ValueSource(strings = {EUREKA + "?value=OUT_OF_SERVICE", NATIVE + "/override?status=UP"})
    void the_end_of_an_override_that_replaced_the_report_restores_the_report(String request) {
        report(InstanceStatus.DOWN);
        node.pass(Duration.ofSeconds(1));
        node.put(request);
        node.delete(NATIVE + "/override").expect(204);

        assertThat(status()).isEqualTo("DOWN");
    }

    @Test
    void the_routes_of_eureka_keep_its_rules() {
        report(InstanceStatus.OUT_OF_SERVICE);
        node.put(EUREKA + "?value=OUT_OF_SERVICE").expect(200);
        restartInstance();
        assertThat(status()).isEqualTo("UP");

        node.post(NATIVE + "/drain", "").expect(200);
        node.delete(EUREKA).expect(200);
        assertThat(status()).isEqualTo("UNKNOWN");
    }
}
