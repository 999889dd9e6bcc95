package io.rollcall.spring.test;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.Directory;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The node of this JVM, and the clients that know its registry. Thread-safe. */
final class SharedNode {
    private static @Nullable SharedNode running;

    private final String url;
    private final String nacosAddress;
    private final BooleanSupplier isDelivered;
    private final RegistryClient client;
    /** The clients of the applications under test, with the only names that each follows. */
    private final Map<RegistryClient, List<String>> applications = new ConcurrentHashMap<>();

    private final Set<DiscoveryView> views = ConcurrentHashMap.newKeySet();

    private SharedNode(ServerJar.Running node) {
        isDelivered = node.isDelivered();
        url = "http://127.0.0.1:" + node.main() + "/eureka/";
        nacosAddress = "127.0.0.1:" + node.nacos();
        client = RegistryClient.start(ClientSettings.builder()
                .server(url)
                .everyStatus()
                .distrust(Duration.ZERO)
                .build());
        client.awaitReady(Duration.ofSeconds(30));
    }

    /** Starts the node if this is the first call. It runs until the JVM ends. */
    static synchronized SharedNode running() {
        if (running == null) {
            running = new SharedNode(ServerJar.start(ThirdPartyClient.ALIBABA.isPresent()));
        }
        return running;
    }

    String url() {
        return url;
    }

    String nacosAddress() {
        return nacosAddress;
    }

    /**
     * Makes tests wait until this client knows what they wait for.
     *
     * @param only the names to which the client is limited; empty if it can find every application
     */
    void add(RegistryClient application, List<String> only) {
        applications.put(application, only);
    }

    void add(DiscoveryView view) {
        views.add(view);
    }

    void remove(DiscoveryView view) {
        views.remove(view);
    }

    void remove(RegistryClient application) {
        applications.remove(application);
    }

    List<Instance> instances(String application) {
        return client.application(application);
    }

    /** @param instances those of every status, while other clients may return only those that are up */
    boolean isKnownToApplications(String name, List<Instance> instances) {
        return isKnownToStarters(name, instances)
                && views.stream().allMatch(view -> view.knows(name, client.directory()))
                && isDelivered.getAsBoolean();
    }

    private boolean isKnownToStarters(String name, List<Instance> instances) {
        Set<Instance> up = up(instances);
        return applications.entrySet().stream().allMatch(each -> {
            List<String> only = each.getValue();
            if (only.isEmpty()) {
                return up(each.getKey().application(name)).equals(up);
            }
            Set<Instance> known = up(each.getKey().directory().application(name));
            return up.containsAll(known)
                    && only.stream().flatMap(this::found).filter(up::contains).allMatch(known::contains);
        });
    }

    private Stream<Instance> found(String name) {
        return Stream.of(client.application(name), client.vip(name), client.secureVip(name))
                .flatMap(List::stream);
    }

    private static Set<Instance> up(List<Instance> instances) {
        return instances.stream()
                .filter(instance -> instance.status() == InstanceStatus.UP)
                .collect(Collectors.toSet());
    }

    @Override
    public String toString() {
        Directory directory = client.directory();
        return directory.size() == 0
                ? "The registry is empty."
                : directory.applicationNames().stream()
                        .flatMap(name -> directory.application(name).stream())
                        .map(SharedNode::line)
                        .collect(Collectors.joining("\n  ", "The registry holds:\n  ", ""));
    }

    private static String line(Instance instance) {
        return String.join(
                " ",
                instance.app(),
                instance.id(),
                instance.status().name(),
                instance.hostName() + ":" + instance.port().number(),
                instance.metadata().toString());
    }
}
