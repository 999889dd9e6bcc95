package io.rollcall.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import de.codecentric.boot.admin.server.services.InstanceRegistry;
import io.rollcall.client.RegistryClient;
import io.rollcall.spring.test.SmallApplications.Admin;
import io.rollcall.spring.test.SmallApplications.Plain;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import reactor.core.scheduler.Schedulers;

/** Applications that follow only some services. That of the test context names them, and the others follow on demand. */
@SpringBootTest(
        classes = Plain.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {"eureka.client.enabled=false", "spring.cloud.rollcall.applications=named"})
@DirtiesContext
@WithRollcall
@Tag("system")
class OnDemandIT {
    private static ConfigurableApplicationContext start(
            ContractRig rig, Class<?> application, String name, String... more) {
        Stream<String> usual = Stream.of(
                "eureka.client.enabled=false",
                "spring.cloud.rollcall.enabled=true",
                "spring.cloud.rollcall.on-demand=true");
        return rig.start(
                application, name, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
    }

    /** On a machine that stalls, a first look-up may be empty, but only after its whole wait. */
    private static void assertFindsAtOnce(BooleanSupplier lookUp) {
        long start = System.nanoTime();
        if (!lookUp.getAsBoolean()) {
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
            Eventually.until(lookUp::getAsBoolean);
        }
    }

    @Test
    void an_application_finds_only_the_services_that_it_names_but_lists_all(
            TestRegistry registry, @Autowired DiscoveryClient discovery) {
        registry.register("other", 1);
        registry.register("named", 2);

        assertThat(discovery.getInstances("named")).hasSize(1);
        assertThat(discovery.getInstances("other")).isEmpty();
        Eventually.asserted(() -> assertThat(discovery.getServices()).contains("named", "other"));
    }

    @Test
    void an_application_loads_only_what_it_looks_up_and_the_registry_shows_that(TestRegistry registry) {
        ContractRig rig = new ContractRig(registry);
        List.of("prices", "taxes", "unused").forEach(name -> registry.register(name, 1));
        try (ExampleInstance config = ExampleInstance.configServer(Map.of(
                "management.endpoints.web.exposure.include",
                "*",
                "management.endpoint.health.show-details",
                "always"))) {
            registry.register("configserver", config.port());
            try (ConfigurableApplicationContext till = start(
                    rig,
                    Plain.class,
                    "till",
                    "spring.config.import=configserver:",
                    "spring.cloud.config.discovery.enabled=true")) {
                HttpTarget actuator = HttpTarget.at(ContractRig.port(till));
                assertThat(actuator.get("/actuator/health").text())
                        .contains("\"discoveryClient\":{\"status\":\"UP\"")
                        .doesNotContain("unused");
                actuator.get("/actuator/info").expect(200);
                actuator.get("/actuator/metrics/rollcall.client.instances").expect(200);
                Eventually.asserted(() -> assertThat(
                                actuator.get("/actuator/serviceregistry").text())
                        .contains("\"UP\""));

                DiscoveryClient discovery = till.getBean(DiscoveryClient.class);
                ReactiveDiscoveryClient reactive = till.getBean(ReactiveDiscoveryClient.class);
                assertFindsAtOnce(() -> discovery.getInstances("prices").size() == 1);
                assertFindsAtOnce(() -> reactive.getInstances("taxes")
                                .subscribeOn(Schedulers.parallel())
                                .toStream()
                                .count()
                        == 1);
                assertFindsAtOnce(() -> reactive.getServices()
                        .subscribeOn(Schedulers.parallel())
                        .toStream()
                        .anyMatch("unused"::equals));

                assertThat(till.getBean(RegistryClient.class).directory().applicationNames())
                        .containsExactly("CONFIGSERVER", "PRICES", "TAXES", "TILL");
                Eventually.asserted(() -> {
                    JsonNode shown = rig.node().json("api/v1/applications/till/callers");
                    assertThat(shown.path("calls").findValuesAsText("name"))
                            .containsExactly("CONFIGSERVER", "PRICES", "TAXES");
                    assertThat(shown.path("calls").findValuesAsText("instances"))
                            .containsOnly("1");
                    assertThat(shown.path("instancesWithWholeList").asInt()).isZero();
                    assertThat(shown.path("calledBy")).isEmpty();
                });
            }
        }
    }

    /** Admin follows no instance at first, so only the new name can cause its next search. */
    @Test
    void spring_boot_admin_finds_an_application_that_registers_later(TestRegistry registry) {
        try (ExampleInstance late = ExampleInstance.answering();
                ConfigurableApplicationContext admin = start(
                        new ContractRig(registry),
                        Admin.class,
                        "admin",
                        "server.port=" + Ports.free(),
                        "spring.cloud.rollcall.instance.register=false",
                        "spring.boot.admin.discovery.services=late")) {
            registry.register("late", late.port());

            Eventually.asserted(() -> assertThat(admin.getBean(InstanceRegistry.class)
                            .getInstances()
                            .map(shown -> shown.getRegistration().getName() + " "
                                    + shown.getStatusInfo().getStatus())
                            .toIterable())
                    .containsExactly("LATE UP"));
        }
    }
}
