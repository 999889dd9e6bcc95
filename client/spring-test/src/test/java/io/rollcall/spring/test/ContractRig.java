package io.rollcall.spring.test;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.testkit.HttpTarget;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts applications with the settings of the Netflix client, and stops them after a test. */
final class ContractRig implements AutoCloseable {
    static final String URL = "eureka.client.service-url.defaultZone=";

    /** The Netflix client polls, and leaves a change of its status for its next round if there were several. */
    private static final List<String> SHORT_INTERVALS = List.of(
            "eureka.client.registry-fetch-interval-seconds=1",
            "eureka.client.instance-info-replication-interval-seconds=1",
            "eureka.client.initial-instance-info-replication-interval-seconds=1");

    /** The Netflix client needs 3 s to stop, so the next test does not wait for it. */
    private static final List<Thread> STOPPING = new ArrayList<>();

    private final TestRegistry registry;
    private final List<ConfigurableApplicationContext> running = new ArrayList<>();

    ContractRig(TestRegistry registry) {
        this.registry = registry;
    }

    /** The API of the node. */
    HttpTarget node() {
        return HttpTarget.of(URI.create(registry.url()).resolve("/").toString());
    }

    /** Returns the usual settings of an application. A given one replaces the usual one with its name. */
    String[] settings(String name, String... given) {
        List<String> usual = List.of(
                "spring.application.name=" + name,
                "server.port=0",
                "eureka.instance.hostname=localhost",
                URL + registry.url());
        return replace(usual, given);
    }

    private static String[] replace(List<String> usual, String... given) {
        Map<String, String> byName = new LinkedHashMap<>();
        Stream.concat(usual.stream(), Stream.of(given))
                .forEach(setting -> byName.put(setting.substring(0, setting.indexOf('=')), setting));
        return byName.values().toArray(String[]::new);
    }

    ConfigurableApplicationContext start(Class<?> application, String name, String... given) {
        return startOnlyWith(application, settings(name, given));
    }

    ConfigurableApplicationContext startOnlyWith(Class<?> application, String... settings) {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(application)
                .run(Stream.of(replace(SHORT_INTERVALS, settings))
                        .map(setting -> "--" + setting)
                        .toArray(String[]::new));
        running.add(context);
        return context;
    }

    Instance await(String application, InstanceStatus status) {
        return await(application, instance -> instance.status() == status);
    }

    /** Waits until the application has one instance, which is as wanted. */
    Instance await(String application, Predicate<Instance> wanted) {
        return registry.await(application, instances -> instances.size() == 1 && wanted.test(instances.get(0)))
                .get(0);
    }

    static int port(ConfigurableApplicationContext application) {
        return application.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    @Override
    public void close() {
        for (ConfigurableApplicationContext application : running) {
            Thread thread = new Thread(application::close);
            thread.start();
            STOPPING.add(thread);
        }
    }

    static void awaitStops() throws InterruptedException {
        for (Thread thread : STOPPING) {
            thread.join();
        }
    }
}
