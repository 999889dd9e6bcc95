package io.rollcall.spring.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The registry in a test without Spring. */
@WithRollcall
@Tag("system")
class TestRegistryIT {
    @RepeatedTest(2)
    void instances_of_a_test_leave_after_it(TestRegistry registry) {
        assertThat(registry.await("billing", instances -> true)).isEmpty();
        registry.register("billing", 1);
        assertThat(registry.await("billing", instances -> true)).hasSize(1);
    }

    @Test
    void a_failure_shows_what_the_registry_holds(TestRegistry registry) {
        RegistryClient billing = registry.register("billing", 1);
        billing.changeStatus(InstanceStatus.DOWN, Duration.ofSeconds(30));
        registry.await("billing", instances -> instances.get(0).status() == InstanceStatus.DOWN);
        TestRegistry impatient = new TestRegistry(SharedNode.running(), Duration.ZERO);
        assertThatThrownBy(() -> impatient.await("billing", instances -> instances.size() == 2))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("BILLING billing-1 DOWN localhost:1 {}");
    }

    @Test
    void the_libraries_of_the_server_are_not_on_the_class_path() {
        assertThatThrownBy(() -> Class.forName("io.rollcall.server.Main")).isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> Class.forName("org.glassfish.grizzly.http.server.HttpServer"))
                .isInstanceOf(ClassNotFoundException.class);
    }
}
