package io.rollcall.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** An application without the starter. The build runs this class with Netflix's client, and again with Alibaba's. */
@SpringBootTest(
        classes = ThirdPartyClientIT.Shop.class,
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "spring.application.name=kiosk",
            // The annotation overrides these settings for tests or for production.
            "eureka.client.enabled=false",
            "eureka.client.fetch-registry=false",
            "eureka.client.availability-zones.us-east-1=zone-A",
            "eureka.client.serviceUrl.zone-A=no-url",
            "eureka.client.tls.enabled=true",
            "eureka.client.tls.trust-store=file:missing.p12",
            "spring.cloud.nacos.discovery.enabled=false",
            "spring.cloud.nacos.discovery.namespace=prod",
            "spring.cloud.nacos.discovery.group=PAY",
            "spring.cloud.nacos.discovery.ephemeral=false",
            "spring.cloud.nacos.discovery.naming-push-empty-protection=true",
            "spring.cloud.nacos.username=kiosk",
            "spring.cloud.nacos.password=secret"
        })
@WithRollcall(register = true)
@DirtiesContext
@Tag("third-party")
@Tag("system")
class ThirdPartyClientIT {
    @EnableAutoConfiguration
    static class Shop {}

    @Autowired
    private LoadBalancerClient balancer;

    @RepeatedTest(2)
    void each_test_finds_only_its_own_instance(TestRegistry registry, RepetitionInfo turn) {
        int port = 8080 + turn.getCurrentRepetition();
        assertThat(balancer.choose("Stock")).isNull();

        registry.register("Stock", port);

        assertThat(balancer.choose("Stock").getPort()).isEqualTo(port);
        assertThat(balancer.choose("stock").getPort()).isEqualTo(port);
    }

    @Test
    void the_application_knows_the_metadata_and_status_that_a_test_has_awaited(TestRegistry registry) {
        RegistryClient stock = registry.register("stock", 8081);

        stock.changeMetadata(Map.of("version", "2", "empty", "", "zone", "A"), Eventually.PATIENCE);
        registry.await("stock", all -> all.get(0).metadata().containsKey("version"));
        assertThat(balancer.choose("stock").getMetadata()).containsEntry("version", "2");

        stock.changeStatus(InstanceStatus.DOWN, Eventually.PATIENCE);
        registry.await("stock", all -> all.get(0).status() == InstanceStatus.DOWN);
        assertThat(balancer.choose("stock")).isNull();
    }

    @Test
    void an_instance_with_another_virtual_address_comes_and_goes(TestRegistry registry) {
        String name = ThirdPartyClient.NETFLIX.isPresent() ? "depot" : "stock";

        RegistryClient stock = registry.register(stock("s-1").withVips(new Vips("store,depot", null)));
        assertThat(balancer.choose(name).getPort()).isEqualTo(8081);

        stock.close();
        registry.await("stock", all -> all.isEmpty());
        assertThat(balancer.choose(name)).isNull();
    }

    @Test
    void instances_that_a_client_hides_or_shows_differently_do_not_block_the_test(TestRegistry registry) {
        registry.register(stock("plain"));
        registry.register(stock("same-address"));
        registry.register(stock("no-weight").withMetadata(Map.of("weight", "0")));
        registry.register(stock("secure").withSecurePort(new Port(8443, true)));
        registry.register(stock("no-vip").withVips(Vips.NONE));
        registry.register("PAY@@stock", 8082);

        assertThat(registry.await("stock", all -> true)).hasSize(5);
    }

    private static Instance stock(String id) {
        return Instance.of("stock", id, "localhost", "127.0.0.1", new Port(8081, true));
    }

    @Test
    void the_application_registers_and_the_node_leaves_no_files(
            TestRegistry registry, @Value("${local.server.port}") int port) {
        registry.await("kiosk", all -> all.size() == 1 && all.get(0).status() == InstanceStatus.UP);

        assertThat(balancer.choose("kiosk").getPort()).isEqualTo(port);
        assertThat(Path.of("rollcall-data")).doesNotExist();
    }

    @Nested
    @WithRollcall
    @TestPropertySource(properties = {"spring.application.name=stall", "spring.cloud.discovery.blocking.enabled=false"})
    class Reactive {
        @Test
        void an_application_finds_instances_and_does_not_register(
                TestRegistry registry, @Autowired ReactiveDiscoveryClient discovery) {
            assertThat(discovery.getInstances("stock").toStream()).isEmpty();

            registry.register("stock", 8081);

            assertThat(discovery
                            .getInstances("stock")
                            .map(ServiceInstance::getPort)
                            .toStream())
                    .containsExactly(8081);
            assertThat(registry.await("stall", all -> true)).isEmpty();
        }
    }
}
