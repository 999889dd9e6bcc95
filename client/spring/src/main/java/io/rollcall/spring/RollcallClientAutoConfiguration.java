package io.rollcall.spring;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.RegistryUnavailableException;
import io.rollcall.spring.balancing.InstanceLists;
import io.rollcall.spring.settings.Connection;
import io.rollcall.spring.settings.CurrentSettings;
import io.rollcall.spring.settings.SettingsReader;
import io.rollcall.spring.settings.SettingsRefresh;
import io.rollcall.spring.settings.StarterEnabled;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;

/** Look-ups: the client, and what Spring asks for lists. */
@AutoConfiguration(
        beforeName = {
            "org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration",
            "org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClientAutoConfiguration",
            "org.springframework.cloud.client.CommonsClientAutoConfiguration",
            "org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration"
        })
@Conditional(StarterEnabled.class)
public class RollcallClientAutoConfiguration {
    private static final Logger log = LoggerFactory.getLogger(RollcallClientAutoConfiguration.class);

    @Bean
    CurrentSettings rollcallSettings(ConfigurableEnvironment environment) {
        return new CurrentSettings(SettingsReader.of(environment));
    }

    /** The properties of the start. Spring would bind them without the Eureka settings. */
    @Bean
    RollcallProperties rollcallProperties(CurrentSettings settings) {
        return settings.get();
    }

    @Bean
    @ConditionalOnMissingBean
    RegistryClient rollcallClient(RollcallProperties properties, ConfigurableEnvironment environment) {
        ClientSettings settings = Connection.ofApplication(
                properties, SettingsReader.of(environment).lookup());
        RegistryClient client = RegistryClient.start(settings);
        Duration limit = properties.startTimeout();
        try {
            if (limit.toMillis() > 0) {
                client.awaitReady(limit);
            }
        } catch (RegistryUnavailableException late) {
            log.warn(
                    "no registry responded within {} ms, so no service is known yet; check {}.servers ({})",
                    limit.toMillis(),
                    RollcallProperties.PREFIX,
                    late.getMessage());
        }
        return client;
    }

    @Bean
    SettingsRefresh rollcallSettingsRefresh(
            CurrentSettings settings, RegistryClient client, RollcallProperties properties) {
        return new SettingsRefresh(settings, client, properties);
    }

    @Bean
    InstanceLists rollcallInstanceLists(RegistryClient client) {
        return new InstanceLists(client);
    }

    @Bean
    @Lazy(false)
    ChangeEvents rollcallChangeEvents(RegistryClient client, InstanceLists lists, ApplicationContext context) {
        return new ChangeEvents(client, lists, context);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBlockingDiscoveryEnabled
    static class Blocking {
        @Bean
        RollcallDiscoveryClient rollcallDiscoveryClient(InstanceLists lists, RollcallProperties properties) {
            return new RollcallDiscoveryClient(lists, properties.order());
        }
    }

    /** Apart, because its class needs Reactor. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.reactive.function.client.WebClient")
    @ConditionalOnReactiveDiscoveryEnabled
    static class Reactive {
        @Bean
        RollcallReactiveDiscoveryClient rollcallReactiveDiscoveryClient(
                InstanceLists lists, RollcallProperties properties) {
            return new RollcallReactiveDiscoveryClient(lists, new ReactiveLookUps(), properties.order());
        }
    }
}
