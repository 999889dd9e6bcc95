package io.rollcall.spring;

import de.codecentric.boot.admin.server.cloud.discovery.ServiceInstanceConverter;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rollcall.client.RegistryClient;
import io.rollcall.spring.monitoring.AdminConverter;
import io.rollcall.spring.monitoring.RegistryInfo;
import io.rollcall.spring.monitoring.RegistryMetrics;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Info and metrics of the registry's client. Its health is part of Spring Cloud's own indicator, and is never down: an
 * application works without its registry.
 */
@AutoConfiguration(
        after = RollcallClientAutoConfiguration.class,
        afterName = "org.springframework.cloud.netflix.eureka.EurekaClientAutoConfiguration",
        beforeName = "de.codecentric.boot.admin.server.cloud.config.AdminServerDiscoveryAutoConfiguration")
@ConditionalOnBean(RegistryClient.class)
public class RollcallActuatorAutoConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(InfoContributor.class)
    static class Infos {
        @Bean
        RegistryInfo rollcallInfo(RegistryClient client) {
            return new RegistryInfo(client);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class Metrics {
        @Bean
        RegistryMetrics rollcallMetrics(RegistryClient client) {
            return new RegistryMetrics(client);
        }
    }

    /** Beside the Netflix client, Admin sees the instances of that client, and has a converter for them. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ServiceInstanceConverter.class)
    @ConditionalOnMissingBean(value = ServiceInstanceConverter.class, type = "com.netflix.discovery.EurekaClient")
    static class Admin {
        @Bean
        AdminConverter rollcallAdminConverter(Environment environment) {
            AdminConverter converter = new AdminConverter();
            Binder.get(environment).bind("spring.boot.admin.discovery.converter", Bindable.ofInstance(converter));
            return converter;
        }
    }
}
