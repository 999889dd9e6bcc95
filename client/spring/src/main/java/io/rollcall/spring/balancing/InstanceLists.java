package io.rollcall.spring.balancing;

import io.rollcall.client.Directory;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.spring.RollcallServiceInstance;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** The lists of the registry in Spring's types. Each call of a balanced client asks for one. Thread-safe. */
public final class InstanceLists {
    private final RegistryClient client;
    /** The last list of each service that has instances. */
    private final ConcurrentMap<String, Converted> converted = new ConcurrentHashMap<>();

    /** Null until the application asks for the services, because only then does the client follow their names. */
    private final AtomicReference<@Nullable Set<String>> lastNames = new AtomicReference<>();

    private final AtomicBoolean namesChanged = new AtomicBoolean();

    private record Converted(List<Instance> from, List<ServiceInstance> to) {}

    public InstanceLists(RegistryClient client) {
        this.client = client;
    }

    /** Finds instances by a virtual address or the name of an application, in any letter case. On demand, it may wait. */
    public List<ServiceInstance> of(String service) {
        return convert(service, client.vip(service));
    }

    @SuppressWarnings("ReferenceEquality") // comparing the elements would cost as much as converting them
    private List<ServiceInstance> convert(String service, List<Instance> byAddress) {
        List<Instance> instances = byAddress.isEmpty() ? client.directory().application(service) : byAddress;
        if (instances.isEmpty()) {
            converted.remove(service);
            return List.of();
        }
        // The client returns the same list until an instance of it changes.
        Converted last = converted.get(service);
        if (last == null || last.from != instances) {
            last = new Converted(
                    instances,
                    instances.stream()
                            .<ServiceInstance>map(RollcallServiceInstance::new)
                            .toList());
            converted.put(service, last);
        }
        return last.to;
    }

    /** Same as {@link #of}, without blocking. */
    public CompletionStage<List<ServiceInstance>> ofAsync(String service) {
        return client.followAsync(service)
                .thenApply(loaded -> convert(service, client.directory().vip(service)));
    }

    /** Names of the applications with an instance that is up, in lower case as with Eureka. Follows none of them. */
    public List<String> services() {
        return services(client.applicationNames());
    }

    private List<String> services(Set<String> up) {
        note(up);
        Set<String> names = new TreeSet<>(up);
        // With only-up=false, look-ups also find applications that are down.
        Directory followed = client.directory();
        followed.applicationNames().stream()
                .filter(name -> !followed.application(name).isEmpty())
                .forEach(names::add);
        return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    }

    /** Same as {@link #services()}, without blocking. */
    public CompletionStage<List<String>> servicesAsync() {
        return client.applicationNamesAsync().thenApply(this::services);
    }

    /** Whether the names have changed since the last call. False until the application asks for the services. */
    public boolean takeChangeOfNames() {
        if (lastNames.get() != null) {
            note(client.applicationNames());
        }
        return namesChanged.getAndSet(false);
    }

    private void note(Set<String> names) {
        Set<String> before = lastNames.getAndSet(names);
        if (before != null && !before.equals(names)) {
            namesChanged.set(true);
        }
    }
}
