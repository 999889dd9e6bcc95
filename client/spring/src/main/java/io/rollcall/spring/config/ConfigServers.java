package io.rollcall.spring.config;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.RegistryUnavailableException;
import io.rollcall.spring.balancing.InstanceLists;
import io.rollcall.spring.settings.BootVersion;
import io.rollcall.spring.settings.Connection;
import io.rollcall.spring.settings.SettingsReader;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Finds the config servers in the registry. During the start, each search reads their service once. Afterwards Spring
 * searches after each change of the registry, so the application's own client answers. Thread-safe.
 */
final class ConfigServers implements ConfigServerInstanceProvider.Function, ApplicationListener<ContextRefreshedEvent> {
    /** The client's own timeouts end a search earlier, unless it has many silent servers. */
    private static final Duration LONGEST_SEARCH = Duration.ofMinutes(2);

    private final SettingsReader settings;
    private volatile @Nullable InstanceLists ofApplication;
    /** Stays in use while the application knows none: the config server may have named another registry. */
    private volatile List<ServiceInstance> last = List.of();

    ConfigServers(SettingsReader settings) {
        this.settings = settings;
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        event.getApplicationContext()
                .getBeanProvider(RegistryClient.class)
                .ifUnique(client -> ofApplication = new InstanceLists(client));
    }

    /** @throws IllegalStateException if no registry answers during the start */
    @Override
    public List<ServiceInstance> apply(String service) {
        InstanceLists lists = ofApplication;
        List<ServiceInstance> found = lists == null ? search(service) : lists.of(service);
        if (!found.isEmpty()) {
            last = found;
        }
        return last;
    }

    private List<ServiceInstance> search(String service) {
        if (!settings.isEnabled()) {
            return List.of();
        }
        BootVersion.requireSupported();
        ClientSettings once = Connection.settings(settings.read())
                .applications(service)
                .withoutWatch()
                .build();
        try (RegistryClient client = RegistryClient.start(once)) {
            client.refresh(LONGEST_SEARCH);
            return new InstanceLists(client).of(service);
        } catch (RegistryUnavailableException silent) {
            throw new IllegalStateException(
                    "no Rollcall registry responded to the search for the config server " + service + "; check "
                            + SettingsReader.PREFIX + ".servers: " + once.servers(),
                    silent);
        }
    }
}
