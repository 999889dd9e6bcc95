package io.rollcall.spring.config;

import io.rollcall.spring.eureka.NetflixClient;
import io.rollcall.spring.eureka.PropertyLookup;
import io.rollcall.spring.settings.SettingsReader;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.cloud.config.client.ConfigServerConfigDataLocationResolver.PropertyResolver;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.context.ApplicationListener;
import org.springframework.util.ClassUtils;

/** The search for the config server with {@code spring.config.import=configserver:}. */
public final class ConfigDataDiscovery implements ApplicationListener<ApplicationStartingEvent> {
    static final String CONFIG_CLIENT = "org.springframework.cloud.config.client.ConfigServerInstanceProvider";

    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        if (ClassUtils.isPresent(CONFIG_CLIENT, getClass().getClassLoader())) {
            Search.register(event);
        }
    }

    /** Apart, because its class needs the config client. */
    private static final class Search {
        static void register(ApplicationStartingEvent event) {
            BootstrapObjects objects = new BootstrapObjects(event);
            Optional<Supplier<ConfigServerInstanceProvider.Function>> ofOtherStarter =
                    objects.registered(ConfigServerInstanceProvider.Function.class);
            objects.register(ConfigServerInstanceProvider.Function.class, () -> {
                SettingsReader settings = SettingsReader.of(new Resolved(objects.get(PropertyResolver.class)));
                // The Netflix client registers its search also while it is turned off.
                boolean replacesNetflix =
                        settings.isEnabled() && NetflixClient.isPresent() && !NetflixClient.isActive(settings.lookup());
                if (ofOtherStarter.isPresent() && !replacesNetflix) {
                    return ofOtherStarter.get().get();
                }
                ConfigServers servers = new ConfigServers(settings);
                event.getSpringApplication().addInitializers(context -> context.addApplicationListener(servers));
                return servers;
            });
        }
    }

    /** The properties that are known when the import is read, decrypted. */
    private record Resolved(PropertyResolver resolver) implements PropertyLookup {
        @Override
        public <T> @Nullable T get(String name, Class<T> type) {
            return resolver.resolveConfigurationProperties(name, type, () -> null);
        }
    }
}
