package io.rollcall.spring.config;

import io.rollcall.spring.eureka.NetflixClient;
import io.rollcall.spring.settings.SettingsReader;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The search for the config server in Spring Cloud's bootstrap context. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = ConfigDataDiscovery.CONFIG_CLIENT)
@ConditionalOnProperty("spring.cloud.config.discovery.enabled")
@Conditional(BootstrapDiscovery.StarterSearches.class)
public class BootstrapDiscovery {
    @Bean
    ConfigServers rollcallConfigServers(ConfigurableEnvironment environment) {
        return new ConfigServers(SettingsReader.of(environment));
    }

    /** Spring accepts one search, and an active Netflix client has its own. */
    static final class StarterSearches implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            SettingsReader settings = SettingsReader.of((ConfigurableEnvironment) context.getEnvironment());
            return settings.isEnabled() && !NetflixClient.isActive(settings.lookup());
        }
    }
}
