package io.rollcall.spring.test;

import io.rollcall.client.Directory;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.context.ConfigurableApplicationContext;

/** The instances that an application finds through a {@link ThirdPartyClient}. Thread-safe. */
final class DiscoveryView {
    private final ThirdPartyClient client;
    private final ConfigurableApplicationContext context;
    private final Function<String, List<ServiceInstance>> lookUp;

    /** The names by which each application was found so far. The registry forgets them before the client does. */
    private final Map<String, Set<String>> names = new HashMap<>();

    DiscoveryView(
            ThirdPartyClient client,
            ConfigurableApplicationContext context,
            Function<String, List<ServiceInstance>> lookUp) {
        this.client = client;
        this.context = context;
        this.lookUp = lookUp;
    }

    /** Whether the client has caught up with the registry for one application. */
    synchronized boolean knows(String application, Directory registry) {
        String lowerCase = application.toLowerCase(Locale.ROOT);
        Set<String> known = names.computeIfAbsent(lowerCase, unused -> new HashSet<>(List.of(lowerCase)));
        known.add(application);
        registry.application(application).stream().flatMap(DiscoveryView::vips).forEach(known::add);
        // Spring 7 stops a cached context while other tests run.
        return !context.isRunning()
                || known.stream().allMatch(name -> switch (client) {
                    case NETFLIX -> netflixKnows(name, registry);
                    case ALIBABA -> alibabaKnows(name, registry);
                });
    }

    /** Netflix's client finds instances by their virtual address, in any letter case. */
    private boolean netflixKnows(String name, Directory registry) {
        boolean onlyUp = setting("filter-only-up-instances", Boolean.class, true);
        if (!setting("registry-refresh-single-vip-address", String.class, name).equalsIgnoreCase(name)) {
            return true;
        }
        List<Instance> expected = registry.applicationNames().stream()
                .flatMap(application -> registry.application(application).stream())
                .filter(instance -> vips(instance).anyMatch(name::equalsIgnoreCase))
                .filter(instance -> !onlyUp || instance.status() == InstanceStatus.UP)
                .toList();
        List<ServiceInstance> found = lookUp.apply(name);
        return found.size() == expected.size() && expected.stream().allMatch(instance -> isAmong(found, instance));
    }

    private <T> T setting(String key, Class<T> type, T fallback) {
        return context.getEnvironment().getProperty("eureka.client." + key, type, fallback);
    }

    /** Alibaba's client has a cache for each spelling of a name, and cannot ask for the services of another group. */
    private boolean alibabaKnows(String name, Directory registry) {
        if (name.contains("@@")) {
            return true;
        }
        List<Instance> all = registry.application(name);
        List<Instance> usable = all.stream()
                .filter(instance ->
                        instance.status() == InstanceStatus.UP && Destination.weightOf(instance.metadata()) > 0)
                .toList();
        List<ServiceInstance> found = lookUp.apply(name);
        // Nacos lists only one of the instances that share an address, and that one may be unusable.
        Map<String, List<Instance>> byAddress =
                all.stream().collect(Collectors.groupingBy(DiscoveryView::nacosAddress));
        return found.stream().allMatch(seen -> usable.stream().anyMatch(instance -> shows(seen, instance)))
                && byAddress.values().stream()
                        .filter(usable::containsAll)
                        .allMatch(sharing -> sharing.stream().anyMatch(instance -> isAmong(found, instance)));
    }

    private static String nacosAddress(Instance instance) {
        Destination destination = Destination.of(instance);
        return destination.address() + ":" + destination.port();
    }

    private boolean isAmong(List<ServiceInstance> found, Instance instance) {
        return found.stream().anyMatch(seen -> shows(seen, instance));
    }

    private boolean shows(ServiceInstance seen, Instance instance) {
        Map<String, String> metadata = new HashMap<>(instance.metadata());
        boolean hasAddress;
        if (client == ThirdPartyClient.NETFLIX) {
            hasAddress = instance.hostName().equals(seen.getHost())
                    && seen.getPort() == (seen.isSecure() ? instance.securePort() : instance.port()).number();
        } else {
            hasAddress = nacosAddress(instance).equals(seen.getHost() + ":" + seen.getPort());
            String zone = Destination.of(instance).zone();
            if (!zone.isEmpty()) {
                metadata.putIfAbsent(Destination.ZONE, zone);
            }
        }
        return hasAddress && comparable(metadata).equals(comparable(seen.getMetadata()));
    }

    /** Removes the entries that a protocol adds or hides. */
    private static Map<String, String> comparable(Map<String, String> metadata) {
        Map<String, String> copy = new HashMap<>(metadata);
        copy.keySet().removeIf(key -> key.matches("(rollcall|nacos)\\..*|secure|@class"));
        return copy;
    }

    private static Stream<String> vips(Instance instance) {
        return Stream.of(Objects.requireNonNullElse(instance.vips().plain(), "").split(",", -1))
                .filter(vip -> !vip.isBlank());
    }
}
