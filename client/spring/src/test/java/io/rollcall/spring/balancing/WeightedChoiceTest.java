package io.rollcall.spring.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.spring.RollcallServiceInstance;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Which share Spring's default balancer gives a light instance beside one with the registered weight 9. */
@ExtendWith(OutputCaptureExtension.class)
class WeightedChoiceTest {
    private static final String ADVICE = "set spring.cloud.rollcall.weighted=true";

    private static ServiceInstance instance(String id, Map<String, String> metadata) {
        return new RollcallServiceInstance(
                Instance.of("ORDERS", id, id, "10.0.0.1", new Port(80, true)).withMetadata(metadata));
    }

    /** Of 10,000 calls. */
    private static long callsOfLight(Map<String, String> metadata, String configurations) {
        return callsOfLight(metadata, configurations, instance("heavy", Map.of("weight", "9")));
    }

    private static long callsOfLight(Map<String, String> metadata, String configurations, ServiceInstance... others) {
        ServiceInstance light = instance("light", metadata);
        ServiceInstance[] all =
                Stream.concat(Stream.of(light), Stream.of(others)).toArray(ServiceInstance[]::new);
        return callsOf(
                light,
                ServiceInstanceListSuppliers.from("orders", all),
                "spring.cloud.loadbalancer.configurations=" + configurations);
    }

    private static long callsOf(ServiceInstance light, ServiceInstanceListSupplier listed, String setting) {
        try (var context = new AnnotationConfigApplicationContext()) {
            TestPropertyValues.of("loadbalancer.client.name=orders", setting).applyTo(context);
            context.register(ServiceBalancing.class);
            context.registerBean(ServiceInstanceListSupplier.class, () -> listed);
            context.registerBean(
                    "reactorServiceInstanceLoadBalancer",
                    RoundRobinLoadBalancer.class,
                    () -> new RoundRobinLoadBalancer(
                            context.getBeanProvider(ServiceInstanceListSupplier.class), "orders"));
            context.refresh();
            RoundRobinLoadBalancer balancer = context.getBean(RoundRobinLoadBalancer.class);
            return IntStream.range(0, 10_000)
                    .filter(call -> light.equals(
                            Objects.requireNonNull(balancer.choose().block()).getServer()))
                    .count();
        }
    }

    @Test
    void registered_weights_alone_shift_no_traffic_and_the_log_says_so_once(CapturedOutput log) {
        assertThat(callsOfLight(Map.of("weight", "1"), "default")).isEqualTo(5_000);
        assertThat(log.getAll()).containsOnlyOnce(ADVICE).contains("The instances of orders have");
    }

    @Test
    void all_weights_count_once_an_operator_has_set_one() {
        assertThat(callsOfLight(Map.of("rollcall.weight", "1"), "default")).isBetween(750L, 1_250L);
        assertThat(callsOfLight(Map.of("rollcall.weight", "0"), "default")).isZero();
    }

    @Test
    void registered_weights_count_after_the_setting() {
        assertThat(callsOfLight(Map.of("weight", "1"), "weighted")).isBetween(750L, 1_250L);
    }

    @Test
    void the_starters_setting_uses_registered_weights_within_the_zone() {
        ServiceInstance light = instance("light", Map.of("weight", "1", "zone", "a"));
        ServiceInstance heavy = instance("heavy", Map.of("weight", "9", "zone", "a"));
        ServiceInstance far = instance("far", Map.of("weight", "90", "zone", "b"));
        var inZone = new ZonePreferenceServiceInstanceListSupplier(
                ServiceInstanceListSuppliers.from("orders", light, heavy, far),
                new LoadBalancerZoneConfig("a"),
                new LoadBalancerClientFactory(new LoadBalancerClientsProperties()));

        assertThat(callsOf(light, inZone, "spring.cloud.rollcall.weighted=true"))
                .isBetween(750L, 1_250L);
        assertThat(callsOf(light, inZone, "spring.cloud.rollcall.weighted=false"))
                .isEqualTo(5_000);
    }

    @Test
    void a_canary_without_a_weight_gets_a_tenth_beside_an_operators_weight_9() {
        assertThat(callsOfLight(Map.of(), "default", instance("heavy", Map.of("rollcall.weight", "9"))))
                .isBetween(750L, 1_250L);
    }

    @Test
    void the_log_is_silent_if_weights_are_equal_or_count(CapturedOutput log) {
        ServiceInstance repeated = instance("heavy", Map.of("weight", "2"));

        callsOfLight(Map.of("weight", "9.0"), "default");
        callsOfLight(Map.of("weight", "1"), "weighted");
        callsOfLight(Map.of("rollcall.weight", "1"), "default");
        callsOfLight(Map.of("weight", "1"), "default", repeated, repeated);

        assertThat(log.getAll()).doesNotContain(ADVICE);
    }
}
