package io.rollcall.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnStatusTest {
    @ParameterizedTest
    @CsvSource({
        "STARTING,       false, NOT_YET,   GOOD,      STARTING",
        "STARTING,       false, ACCEPTING, UNCHECKED, STARTING",
        "STARTING,       false, ACCEPTING, GOOD,      UP",
        "STARTING,       false, ACCEPTING, BAD,       DOWN",
        "UP,             false, NOT_YET,   GOOD,      UP",
        "UP,             false, REFUSING,  GOOD,      OUT_OF_SERVICE",
        "OUT_OF_SERVICE, false, ACCEPTING, GOOD,      OUT_OF_SERVICE",
        "DOWN,           false, ACCEPTING, GOOD,      DOWN",
        "OUT_OF_SERVICE, true,  NOT_YET,   GOOD,      STARTING",
        "OUT_OF_SERVICE, true,  ACCEPTING, GOOD,      UP",
        "OUT_OF_SERVICE, true,  ACCEPTING, BAD,       DOWN"
    })
    void only_starting_ends_by_itself(
            InstanceStatus initial,
            boolean released,
            OwnStatus.Readiness readiness,
            OwnStatus.Health health,
            InstanceStatus reported) {
        OwnStatus status = new OwnStatus(initial, released, readiness, health);

        assertThat(status.reported()).isEqualTo(reported);
        assertThat(status.withInitial(initial).reported()).isEqualTo(reported);
    }
}
