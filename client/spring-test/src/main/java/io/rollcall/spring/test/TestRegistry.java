package io.rollcall.spring.test;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The registry of a test. {@link WithRollcall} provides it. Thread-safe. */
public final class TestRegistry {
    private final SharedNode node;
    private final Duration patience;
    private final Map<RegistryClient, Instance> registered = new ConcurrentHashMap<>();

    /** @param patience longest wait for a state of the registry */
    TestRegistry(SharedNode node, Duration patience) {
        this.node = node;
        this.patience = patience;
    }

    /** The URL for Eureka clients, such as {@code http://127.0.0.1:41234/eureka/}. */
    public String url() {
        return node.url();
    }

    /**
     * Registers an instance that is up, at a port of this machine. Returns when the application under test and each
     * client that watches the registry know it.
     *
     * @return renews the instance, changes its status or metadata, and removes it when closed, at latest after the test
     */
    public RegistryClient register(String application, int port) {
        return register(
                Instance.of(application, application + "-" + port, "localhost", "127.0.0.1", new Port(port, true)));
    }

    /** Registers any instance, otherwise like {@link #register(String, int)}. */
    public RegistryClient register(Instance instance) {
        RegistryClient client = RegistryClient.start(ClientSettings.builder()
                .server(url())
                .withoutLookUp()
                .instance(instance)
                .build());
        registered.put(client, instance);
        client.awaitReady(patience);
        await(instance.app(), instances -> contains(instances, instance));
        return client;
    }

    private static boolean contains(List<Instance> instances, Instance wanted) {
        return instances.stream().anyMatch(instance -> instance.key().equals(wanted.key()));
    }

    /**
     * Waits until the instances of an application are as a test wants them, and the application under test knows it.
     *
     * @param state receives the instances of every status
     * @return those instances
     * @throws AssertionError after 30 s, with all that the registry holds
     */
    public List<Instance> await(String application, Predicate<? super List<Instance>> state) {
        long start = System.nanoTime();
        while (true) {
            List<Instance> instances = node.instances(application);
            boolean isExpected = state.test(instances);
            if (isExpected && node.isKnownToApplications(application, instances)) {
                return instances;
            }
            if (System.nanoTime() - start > patience.toNanos()) {
                String fault = isExpected ? " have not reached the application under test" : " are not as expected";
                throw new AssertionError(
                        "The instances of " + application + fault + " after " + patience.toSeconds() + " s. " + this);
            }
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(5);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the registry", interrupted);
        }
    }

    void removeInstances() {
        registered.keySet().forEach(RegistryClient::close);
        registered.values().forEach(gone -> await(gone.app(), instances -> !contains(instances, gone)));
        registered.clear();
    }

    /** Lists all that the registry holds, one instance a line. */
    @Override
    public String toString() {
        return node.toString();
    }
}
