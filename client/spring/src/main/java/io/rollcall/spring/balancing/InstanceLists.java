package io.rollcall.spring.balancing;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.spring.RollcallServiceInstance;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.springframework.cloud.client.ServiceInstance;

/** The lists of the registry in Spring's types. Each call of a balanced client asks for one. Thread-safe. */
public final class InstanceLists {
    private final RegistryClient client;
    /** The last list of each service that has instances. */
    private final ConcurrentMap<String, Converted> converted = new ConcurrentHashMap<>();

    private record Converted(List<Instance> from, List<ServiceInstance> to) {}

    public InstanceLists(RegistryClient client) {
        this.client = client;
    }

    /** Finds instances by a virtual address or the name of an application, in any letter case. */
    public List<ServiceInstance> of(String service) {
        List<Instance> byAddress = client.vip(service);
        List<Instance> instances = byAddress.isEmpty() ? client.application(service) : byAddress;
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

    /** Names of the applications with an instance that is up, in lower case as with Eureka. */
    public List<String> services() {
        return client.directory().applicationNames().stream()
                .filter(name -> !client.application(name).isEmpty())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }
}
