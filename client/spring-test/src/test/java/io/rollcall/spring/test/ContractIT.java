package io.rollcall.spring.test;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.STARTING;
import static io.rollcall.client.model.InstanceStatus.UP;
import static io.rollcall.spring.test.ContractRig.URL;
import static io.rollcall.spring.test.ContractRig.port;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.spring.test.SmallApplications.Admin;
import io.rollcall.spring.test.SmallApplications.Listening;
import io.rollcall.spring.test.SmallApplications.Manual;
import io.rollcall.spring.test.SmallApplications.Plain;
import io.rollcall.spring.test.SmallApplications.War;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClient;

/**
 * The same applications and settings with the Netflix client and with the starter. The build runs this class twice, with
 * one of both on the class path. The results are the same, apart from each {@link Difference}.
 */
@Tag("contract")
@WithRollcall
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class ContractIT {
    private static final JdkClientHttpRequestFactory JDK = new JdkClientHttpRequestFactory();

    private final TestRegistry registry;
    private final ContractRig rig;

    ContractIT(TestRegistry registry) {
        this.registry = registry;
        this.rig = new ContractRig(registry);
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    @AfterAll
    static void awaitStops() throws InterruptedException {
        ContractRig.awaitStops();
    }

    @Test
    void the_guide_lists_each_difference_and_this_test_shows_it() throws IOException {
        assertThat(ClassUtils.isPresent("com.netflix.discovery.EurekaClient", null))
                .as("the Netflix client is on the class path")
                .isNotEqualTo(Difference.STARTER);
        String rows = Stream.of(Difference.values()).map(Difference::row).collect(Collectors.joining());
        assertThat(Files.readString(Path.of("../../docs/spring-boot.md"))).contains("---|\n" + rows + "\n");
        String source = Files.readString(Path.of("src/test/java/io/rollcall/spring/test/ContractIT.java"));
        assertThat(Difference.values()).allMatch(difference -> source.contains("Difference." + difference + "."));
    }

    @ParameterizedTest
    @CsvSource({"import, url", "import, discovery", "bootstrap, url", "bootstrap, discovery"})
    void settings_of_a_config_server_apply_also_after_a_refresh(
            String how, String where, TestRegistry ofThisTest, @TempDir Path folder) throws IOException {
        String name = how + "-" + where;
        Map<String, String> remote = new ConcurrentHashMap<>(Map.of("eureka.instance.metadata-map.weight", "1"));
        Path file = Files.writeString(
                folder.resolve("own.properties"),
                "eureka.instance.instance-id=wanted\n"
                        + (how.equals("import") ? "spring.config.import=configserver:" : ""));
        try (ExampleInstance server = ExampleInstance.configServer(remote)) {
            List<String> settings = new ArrayList<>(List.of(
                    "spring.application.name=" + name,
                    "server.port=0",
                    // At a refresh, the Netflix client of Spring Cloud 2025.1 loses the host that it has found itself.
                    "eureka.instance.hostname=localhost",
                    "eureka.instance.ip-address=127.0.0.1",
                    "spring.config.additional-location=" + file.toUri(),
                    "spring.cloud.config.fail-fast=true",
                    "eureka.instance.lease-renewal-interval-in-seconds=1",
                    "spring.cloud.bootstrap.enabled=" + how.equals("bootstrap")));
            if (!Difference.STARTER) {
                // A refresh sets the Netflix client DOWN and then UP, and its replicator thread can restore the DOWN.
                // Without that thread, the client registers when its heartbeat gets a 404.
                settings.add("eureka.client.on-demand-update-status-change=false");
                settings.add("eureka.client.initial-instance-info-replication-interval-seconds=3600");
            }
            if (where.equals("url")) {
                settings.add("spring.cloud.config.uri=http://localhost:" + server.port());
                remote.put("eureka.client.serviceUrl.defaultZone", registry.url());
            } else {
                ofThisTest.register("configserver", server.port());
                settings.addAll(List.of("spring.cloud.config.discovery.enabled=true", URL + registry.url()));
            }
            ConfigurableApplicationContext application =
                    rig.startOnlyWith(Plain.class, settings.toArray(String[]::new));
            Instance first = rig.await(name, UP);
            assertThat(first.id()).isEqualTo("wanted");
            assertThat(first.metadata()).containsEntry("weight", "1");

            remote.put("eureka.instance.metadata-map.weight", "9");
            remote.put("eureka.instance.lease-expiration-duration-in-seconds", "77");
            application.getBean(ContextRefresher.class).refresh();

            Instance refreshed = rig.await(
                    name,
                    instance -> instance.status() == UP
                            && "9".equals(instance.metadata().get("weight")));
            assertThat(refreshed.lease().durationSeconds()).isEqualTo(77);
        }
    }

    @Test
    void a_disabled_client_changes_nothing(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("own.properties"), "eureka.client.enabled=false");
        try (ExampleInstance good = ExampleInstance.answering();
                ExampleInstance unavailable = ExampleInstance.unavailable()) {
            String fixed = "spring.cloud.discovery.client.simple.instances.orders";
            ConfigurableApplicationContext application = rig.start(
                    ExampleApplication.class,
                    "disabled",
                    "spring.cloud.bootstrap.enabled=true",
                    "spring.cloud.config.enabled=false",
                    "spring.config.additional-location=" + file.toUri(),
                    "spring.cloud.loadbalancer.retry.retryable-status-codes=503",
                    fixed + "[0].uri=http://localhost:" + good.port(),
                    fixed + "[1].uri=http://localhost:" + unavailable.port());

            assertThat(application.getBeanNamesForType(ServiceRegistry.class)).isEmpty();
            assertThat(application.getBeanDefinitionNames()).noneMatch(bean -> bean.startsWith("rollcall"));
            assertThat(application.getBeanNamesForType(LoadBalancerCacheManager.class))
                    .isNotEmpty();
            assertThat(answers(() -> get(application, "orders"))).containsOnly("" + good.port());
        }
    }

    @Test
    void names_links_and_lease_are_registered() {
        int port = Ports.free();
        String origin = "http://localhost:" + port;
        ConfigurableApplicationContext application = rig.start(
                Plain.class,
                "named",
                "server.port=" + port,
                "server.servlet.context-path=/shop",
                URL + registry.url() + "," + registry.url().replaceFirst("/$", "") + ",",
                "eureka.client.service-url.other=",
                "eureka.instance.appname=label",
                "eureka.instance.instance-id=",
                "eureka.instance.app-group-name=shops",
                "eureka.instance.metadata-map.zone=",
                "eureka.instance.lease-renewal-interval-in-seconds=7",
                "eureka.instance.lease-expiration-duration-in-seconds=70",
                "eureka.instance.home-page-url-path=/start",
                "eureka.instance.status-page-url=http://status.example/${eureka.hostname}",
                "eureka.instance.health-check-url-path=/alive");

        Instance instance = rig.await("label", UP);
        assertThat(instance.vips()).isEqualTo(new Vips("named", "named"));
        assertThat(instance.id()).isEqualTo(Difference.EMPTY_ID.expected("localhost", "localhost:label:" + port));
        assertThat(instance.labels().appGroupName()).isEqualTo("SHOPS");
        assertThat(instance.lease()).isEqualTo(new LeaseTerms(7, 70));
        assertThat(instance.metadata())
                .containsEntry("management.port", "" + port)
                .doesNotContainKey("zone");
        assertThat(instance.links())
                .isEqualTo(
                        new Links(origin + "/start", "http://status.example/localhost", origin + "/shop/alive", null));
        DiscoveryClient discovery = application.getBean(DiscoveryClient.class);
        Eventually.until(() -> discovery.getInstances("named").size() == 1);
        assertThat(discovery.getInstances("label")).hasSize(Difference.APPLICATION_NAME.expected(0, 1));
    }

    @Test
    void callers_reach_a_proxy_with_tls_by_the_virtual_address() {
        int proxy = Ports.free();
        ConfigurableApplicationContext application = rig.start(
                Plain.class,
                "proxied",
                "eureka.instance.virtual-host-name=front",
                "eureka.instance.secure-port-enabled=true",
                "eureka.instance.secure-port=" + proxy,
                "eureka.instance.non-secure-port-enabled=false");

        Instance instance = rig.await("proxied", UP);
        assertThat(instance.vips()).isEqualTo(new Vips("front", "proxied"));
        assertThat(instance.port()).isEqualTo(new Port(port(application), false));
        Eventually.asserted(
                () -> assertThat(application.getBean(DiscoveryClient.class).getInstances("front"))
                        .extracting(ServiceInstance::getUri)
                        .containsExactly(URI.create("https://localhost:" + proxy)));
    }

    @Test
    void tls_of_the_web_server_is_registered(@TempDir Path folder) {
        List<Integer> ports = Ports.free(2);
        rig.start(
                Plain.class,
                "secure",
                "server.port=" + ports.get(0),
                "management.server.port=" + ports.get(1),
                "server.ssl.key-store="
                        + TestIdentity.create(folder, "secure").store().toUri(),
                "server.ssl.key-store-password=" + TestIdentity.PASSWORD);

        Instance instance = rig.await("secure", UP);
        assertThat(instance.securePort().enabled()).isEqualTo(Difference.TLS.expected(false, true));
        assertThat(instance.metadata()).containsEntry("management.port", "" + ports.get(1));
        assertThat(instance.links().statusPageUrl())
                .isEqualTo(
                        Difference.LINKS.expected("http", "https") + "://localhost:" + ports.get(1) + "/actuator/info");
    }

    @Test
    void without_fetch_and_registration_no_server_is_asked() {
        try (TcpProxy proxy = new TcpProxy(URI.create(registry.url()).getPort())) {
            ConfigurableApplicationContext application = rig.start(
                    Plain.class,
                    "off",
                    "spring.main.web-application-type=none",
                    URL + "http://127.0.0.1:" + proxy.port() + "/eureka/",
                    "eureka.client.fetch-registry=false",
                    "eureka.client.register-with-eureka=false");

            assertThat(application.getBean(DiscoveryClient.class).getServices()).isEmpty();
            application.close();
            assertThat(proxy.connections()).isZero();
        }
    }

    @Test
    void calls_prefer_the_zone_and_survive_dead_instances(TestRegistry ofThisTest) {
        int node = URI.create(registry.url()).getPort();
        try (TcpProxy serverA = new TcpProxy(node);
                TcpProxy serverB = new TcpProxy(node);
                ExampleInstance near = ExampleInstance.answering();
                ExampleInstance far = ExampleInstance.answering();
                ExampleInstance unavailable = ExampleInstance.unavailable()) {
            ofThisTest.register(near.inZone("zoned", "a"));
            ofThisTest.register(far.inZone("zoned", "b"));
            ofThisTest.register("flaky", near.port());
            ofThisTest.register("flaky", unavailable.port());
            // One service for each kind of call, so that each meets the dead instance.
            for (String service : List.of("fetched", "posted", "orders")) {
                ofThisTest.register(service, near.port());
                ofThisTest.register(service, Ports.free());
            }
            ConfigurableApplicationContext caller = rig.start(
                    ExampleApplication.class,
                    "caller",
                    "eureka.client.region=r",
                    "eureka.client.availability-zones.r=a,b",
                    "eureka.client.service-url.b=http://127.0.0.1:" + serverB.port() + "/eureka/",
                    "eureka.client.service-url.a=http://127.0.0.1:" + serverA.port() + "/eureka/",
                    "spring.cloud.loadbalancer.configurations=zone-preference",
                    "spring.cloud.loadbalancer.retry.retryable-status-codes=503");
            String good = "" + near.port();

            assertThat(answers(() -> get(caller, "zoned"))).containsOnly(good);
            assertThat(answers(() -> get(caller, "flaky"))).containsOnly(good);
            assertThat(unavailable.requests()).isPositive();
            assertThat(answers(() -> get(caller, "fetched"))).containsOnly(good);
            List<String> withRefusals = Difference.REFUSED_CALL.expected(List.of(good, "failed"), List.of(good));
            assertThat(answers(() -> balanced(caller)
                            .post()
                            .uri("http://posted/")
                            .retrieve()
                            .body(String.class)))
                    .hasSameElementsAs(withRefusals);
            assertThat(answers(caller.getBean(ExampleApplication.Orders.class)::get))
                    .containsOnly(good);
            assertThat(answers(() -> direct().get()
                            .uri("http://localhost:" + port(caller) + "/gateway")
                            .retrieve()
                            .body(String.class)))
                    .hasSameElementsAs(withRefusals);
            assertThat(caller.getBeanNamesForType(LoadBalancerCacheManager.class))
                    .hasSize(Difference.CACHE.expected(1, 0));
            rig.await("caller", UP);
            assertThat(serverA.connections()).isPositive();
            assertThat(serverB.connections()).isZero();
            caller.close();
        }
    }

    private static RestClient direct() {
        return RestClient.builder().requestFactory(JDK).build();
    }

    private static RestClient balanced(ConfigurableApplicationContext application) {
        return application
                .getBean("restClients", RestClient.Builder.class)
                .clone()
                .requestFactory(JDK)
                .build();
    }

    private static String get(ConfigurableApplicationContext application, String service) {
        return balanced(application)
                .get()
                .uri("http://" + service + "/")
                .retrieve()
                .body(String.class);
    }

    /** Spring asks the instances in turn, so these calls reach each of two. */
    private static List<String> answers(Supplier<String> call) {
        List<String> answers = new ArrayList<>();
        for (int number = 0; number < 4; number++) {
            if (catchThrowable(() -> answers.add(call.get())) != null) {
                answers.add("failed");
            }
        }
        return answers;
    }

    @Test
    void an_instance_stays_out_of_service_until_the_actuator_says_up() {
        ConfigurableApplicationContext application = rig.start(
                Plain.class,
                "held",
                "management.endpoints.web.exposure.include=serviceregistry",
                "eureka.instance.instance-id=held-${random.value}",
                "eureka.instance.initial-status=out-of-service");
        String id = rig.await("held", OUT_OF_SERVICE).id();
        assertThat(application.getBean(Registration.class).getInstanceId()).isEqualTo(id);

        // The override follows all that the start has sent.
        setStatus(application, "held", DOWN);
        assertThat(rig.node().json("api/v1/instances/HELD/" + id + "/history").findValuesAsText("says"))
                .noneMatch(event -> event.endsWith("UP"));
        setStatus(application, "held", UP);

        rig.node().put("eureka/apps/HELD/" + id + "/status?value=OUT_OF_SERVICE");
        rig.await("held", OUT_OF_SERVICE);
        setStatus(application, "held", UP);
        awaitOverride(application, Difference.STATUS_UP.expected("UP", "UNKNOWN"));

        setStatus(application, "held", OUT_OF_SERVICE);
        AvailabilityChangeEvent.publish(application, ReadinessState.ACCEPTING_TRAFFIC);
        awaitOverride(application, "OUT_OF_SERVICE");
        application.close();
        registry.await("held", List::isEmpty);
    }

    private void setStatus(ConfigurableApplicationContext application, String name, InstanceStatus status) {
        direct().post()
                .uri("http://localhost:" + port(application) + "/actuator/serviceregistry")
                .contentType(MediaType.APPLICATION_JSON)
                .body("{\"status\":\"" + status + "\"}")
                .retrieve()
                .toBodilessEntity();
        rig.await(name, status);
    }

    private static void awaitOverride(ConfigurableApplicationContext application, String override) {
        Eventually.asserted(() -> assertThat(HttpTarget.at(port(application))
                        .json("/actuator/serviceregistry")
                        .path("overriddenStatus")
                        .asText())
                .isEqualTo(override));
    }

    @Test
    void the_health_decides_the_status_if_asked_to() {
        ConfigurableApplicationContext application = rig.start(
                Plain.class,
                "checked",
                "management.health.livenessstate.enabled=true",
                "eureka.client.healthcheck.enabled=true");
        rig.await("checked", UP);

        AvailabilityChangeEvent.publish(application, LivenessState.BROKEN);
        rig.await("checked", DOWN);
        AvailabilityChangeEvent.publish(application, LivenessState.CORRECT);
        rig.await("checked", UP);
    }

    /** The application renews too rarely, but still reads the list. Its namespace keeps the hold away from other tests. */
    @Test
    void a_skipped_application_stays_healthy_for_its_probes() {
        HttpTarget namespace =
                HttpTarget.of(URI.create(registry.url()).resolve("/ns/skips").toString());
        register(namespace, "late", "other", 600);
        for (int i = 0; i < 10; i++) {
            register(namespace, "dead", "i" + i, 2);
        }
        ConfigurableApplicationContext application = rig.start(
                Plain.class,
                "late",
                ContractRig.URL + namespace.url() + "/eureka/",
                "eureka.instance.instance-id=one",
                "eureka.instance.lease-renewal-interval-in-seconds=600",
                "eureka.instance.lease-expiration-duration-in-seconds=2",
                "eureka.client.healthcheck.enabled=true",
                "management.endpoint.health.probes.enabled=true");

        Eventually.asserted(() ->
                assertThat(namespace.getJson("/eureka/apps/LATE/one").text()).contains("\"status\":\"UNKNOWN\""));
        // A client that lists this later instance has also read the skip.
        register(namespace, "mark", "one", 600);
        DiscoveryClient discovery = application.getBean(DiscoveryClient.class);
        Eventually.until(() -> discovery.getInstances("mark").size() == 1
                && discovery.getInstances("late").size() == 1);

        for (String probe : List.of("", "/liveness", "/readiness")) {
            assertThat(HttpTarget.at(ContractRig.port(application))
                            .json("/actuator/health" + probe)
                            .path("status")
                            .asText())
                    .isEqualTo("UP");
        }
        assertThat(namespace.json("/api/v1/instances/LATE/one").path("stated").asText())
                .isEqualTo("UP");
    }

    private static void register(HttpTarget node, String app, String id, int leaseSeconds) {
        Instance instance = Instance.of(app, id, "localhost", "127.0.0.1", new Port(1, true))
                .withVips(new Vips(app, app))
                .withLease(new LeaseTerms(1, leaseSeconds));
        node.post(
                        "/eureka/apps/" + instance.app(),
                        new String(EurekaJson.registration(instance), StandardCharsets.UTF_8))
                .expect(204);
    }

    @Test
    void the_start_and_an_operator_decide_the_status() {
        ConfigurableApplicationContext application = rig.start(
                Plain.class,
                "starting",
                "eureka.instance.instance-id=one",
                "eureka.instance.initial-status=STARTING",
                "management.endpoints.web.exposure.include=serviceregistry");
        rig.await("starting", Difference.START.expected(STARTING, UP));

        rig.node().put("eureka/apps/STARTING/one/status?value=OUT_OF_SERVICE");
        awaitOverride(application, "OUT_OF_SERVICE");
        application.close();
        registry.await("starting", instances -> instances.size() == Difference.TAKEN_OUT.expected(0, 1));
    }

    @Test
    @SuppressWarnings("unchecked")
    void a_lazy_application_gets_its_events_and_can_leave_and_return(TestRegistry ofThisTest) {
        ConfigurableApplicationContext application = rig.start(
                Listening.class,
                "lazy",
                "spring.main.lazy-initialization=true",
                URL + registry.url().replace("//", "//ann:made-up@"),
                "eureka.instance.metadata-map.zone=early");
        Listening events = application.getBean(Listening.class);

        assertThat(rig.await("lazy", UP).metadata())
                .containsEntry("gRPC_port", "9090")
                .containsEntry("late", "yes");
        assertThat(application.getEnvironment().getProperty("spring.cloud.loadbalancer.zone"))
                .isEqualTo("late");
        assertThat(events.registered).singleElement().asString().doesNotContain("made-up");
        events.heartbeat.set(false);
        ofThisTest.register("later", Ports.free());
        Eventually.until(events.heartbeat::get);

        ServiceRegistry<Registration> services = application.getBean(ServiceRegistry.class);
        Registration own = application.getBean(Registration.class);
        services.deregister(own);
        List<InstanceStatus> left = Difference.DEREGISTER.expected(List.of(DOWN), List.of());
        registry.await(
                "lazy",
                instances -> instances.stream().map(Instance::status).toList().equals(left));
        services.register(own);
        assertThat(rig.await("lazy", UP).metadata()).containsEntry("gRPC_port", "9090");

        AvailabilityChangeEvent.publish(application, ReadinessState.REFUSING_TRAFFIC);
        rig.await("lazy", Difference.READINESS.expected(UP, OUT_OF_SERVICE));
    }

    @Test
    void without_automatic_registration_there_is_a_service_registry() {
        ConfigurableApplicationContext application =
                rig.start(Manual.class, "manual", "spring.main.web-application-type=none");

        assertThat(application.getBeanNamesForType(ServiceRegistry.class)).hasSize(1);
        assertThat(application.getBeanNamesForType(AutoServiceRegistration.class))
                .isEmpty();
    }

    @Test
    void an_application_without_a_web_server_starts() {
        rig.start(Plain.class, "worker", "spring.main.web-application-type=none", "server.port=" + Ports.free());

        // The start of the starter waits until a server has accepted the registration.
        Eventually.asserted(
                () -> assertThat(rig.node().get("eureka/apps/WORKER").status())
                        .isEqualTo(Difference.NO_WEB_SERVER.expected(200, 404)));
    }

    @Test
    void a_war_registers_the_port_of_its_container(@TempDir Path folder) throws LifecycleException {
        int port = Ports.free();
        War war = new War(rig.settings("war", "server.port=" + port));
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(folder.toString());
        tomcat.setPort(port);
        tomcat.getConnector();
        tomcat.addContext("/war", folder.toString())
                .addServletContainerInitializer((classes, container) -> war.onStartup(container), null);
        tomcat.start();
        try {
            Instance instance = rig.await("war", UP);
            assertThat(instance.port()).isEqualTo(new Port(port, true));
            assertThat(instance.links().healthCheckUrl())
                    .isEqualTo("http://localhost:" + port + Difference.LINKS.expected("", "/war") + "/actuator/health");
        } finally {
            tomcat.stop();
            tomcat.destroy();
        }
        registry.await("war", List::isEmpty);
    }

    @Test
    void spring_boot_admin_shows_applications_with_a_context_path_as_up(TestRegistry ofThisTest)
            throws InterruptedException {
        // An application that stops also stops the threads of Reactor Netty, which Admin shares.
        ContractRig.awaitStops();
        int port = Ports.free();
        rig.start(Plain.class, "pathed", "server.port=" + port, "server.servlet.context-path=/shop/");
        rig.await("pathed", UP);
        // What the Netflix client registers for the same application: the path is only in the link.
        ofThisTest.register(Instance.of("linked", "linked-1", "127.0.0.1", "127.0.0.1", new Port(port, true))
                .withLinks(new Links(null, null, "http://127.0.0.1:" + port + "/shop/actuator/health", null)));

        var admin = rig.start(
                Admin.class,
                "admin",
                "server.port=" + Ports.free(),
                "spring.boot.admin.discovery.services=pathed,linked");

        Eventually.asserted(
                () -> assertThat(Admin.statuses(admin)).containsExactlyInAnyOrder("PATHED UP", "LINKED UP"));
    }

    @Test
    void a_url_that_cannot_be_parsed_stops_the_starter_without_its_secret(CapturedOutput log) {
        Throwable failure = catchThrowable(() -> rig.start(
                Plain.class,
                "invalid",
                "spring.main.web-application-type=none",
                "eureka.client.register-with-eureka=false",
                URL + registry.url().replace("//", "//ann:made^up@")));

        assertThat(failure != null).isEqualTo(Difference.INVALID_URL.expected(false, true));
        if (failure != null) {
            assertThat(failure).hasStackTraceContaining("%xx");
            assertThat(log.getAll()).contains("eureka.client.service-url").doesNotContain("made^up");
        }
    }
}
