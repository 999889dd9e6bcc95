package io.rollcall.spring;

import io.rollcall.client.RegistryClient;
import io.rollcall.spring.monitoring.WebServer;
import io.rollcall.spring.settings.CurrentSettings;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** The beans that an application has with and without automatic registration. */
abstract class RegistrationBeans {
    @Bean
    OwnRegistration rollcallRegistration(CurrentSettings settings, ApplicationContext context, InetUtils network) {
        return new OwnRegistration(settings, new WebServer(context), network.findFirstNonLoopbackHostInfo());
    }

    @Bean
    RollcallServiceRegistry rollcallServiceRegistry(RegistryClient client) {
        return new RollcallServiceRegistry(client);
    }
}
