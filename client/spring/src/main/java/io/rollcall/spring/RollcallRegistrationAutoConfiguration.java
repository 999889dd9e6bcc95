package io.rollcall.spring;

import io.rollcall.spring.settings.CurrentSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The registration of this application. Spring accepts one of them, so this one steps back if another starter registers
 * the application already.
 */
@AutoConfiguration(
        after = RollcallClientAutoConfiguration.class,
        afterName = {
            "org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration",
            "org.springframework.cloud.netflix.eureka.EurekaClientAutoConfiguration",
            "org.springframework.cloud.consul.serviceregistry.ConsulAutoServiceRegistrationAutoConfiguration"
        },
        beforeName = "org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration")
@ConditionalOnBean(CurrentSettings.class)
public class RollcallRegistrationAutoConfiguration {
    private static final Logger log = LoggerFactory.getLogger(RollcallRegistrationAutoConfiguration.class);

    private static final String AUTOMATIC = "spring.cloud.service-registry.auto-registration.enabled";

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(value = AUTOMATIC, matchIfMissing = true)
    @ConditionalOnMissingBean(AutoServiceRegistration.class)
    static class Automatic extends RegistrationBeans {
        @Bean
        AutomaticRegistration rollcallRegistrationLifecycle(
                RollcallServiceRegistry registry,
                OwnRegistration registration,
                CurrentSettings settings,
                ApplicationContext context) {
            return new AutomaticRegistration(registry, registration, settings, context);
        }
    }

    /** The application calls {@link ServiceRegistry#register} itself. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(value = AUTOMATIC, havingValue = "false")
    @ConditionalOnMissingBean(ServiceRegistry.class)
    static class Manual extends RegistrationBeans {
        @Bean
        RegistrationLifecycle rollcallRegistrationLifecycle(
                RollcallServiceRegistry registry,
                OwnRegistration registration,
                CurrentSettings settings,
                ApplicationContext context) {
            return new RegistrationLifecycle(registry, registration, settings, context);
        }
    }

    /** Logs which other starter registers the application, if one does. */
    @Bean
    SmartInitializingSingleton rollcallOtherRegistration(ObjectProvider<AutoServiceRegistration> registrations) {
        return () -> registrations.stream()
                .filter(registration -> !(registration instanceof RegistrationLifecycle))
                .forEach(other -> log.info(
                        "{} registers this application, so Rollcall's starter only looks up others; to change that, set"
                                + " eureka.client.enabled=false or remove the other starter",
                        other.getClass().getSimpleName()));
    }
}
