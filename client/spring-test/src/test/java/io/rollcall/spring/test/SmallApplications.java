package io.rollcall.spring.test;

import de.codecentric.boot.admin.server.config.EnableAdminServer;
import de.codecentric.boot.admin.server.services.InstanceRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.cloud.client.discovery.EnableDiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.PropertySource;
import org.springframework.context.event.EventListener;

/** The applications of {@link ContractIT} beside {@link ExampleApplication}. None names a class of either client. */
final class SmallApplications {
    private SmallApplications() {}

    @EnableAutoConfiguration
    static class Plain {}

    @EnableAutoConfiguration
    @EnableDiscoveryClient(autoRegister = false)
    static class Manual {}

    @EnableAutoConfiguration
    @EnableAdminServer
    static class Admin {
        /** Returns the name and the status of each instance that a running Admin shows. */
        static List<String> statuses(ApplicationContext admin) {
            return admin.getBean(InstanceRegistry.class)
                    .getInstances()
                    .toStream()
                    .map(shown -> shown.getRegistration().getName() + " "
                            + shown.getStatusInfo().getStatus())
                    .toList();
        }
    }

    /** Adds metadata as a library does, and records events. */
    @EnableAutoConfiguration
    @PropertySource("classpath:late.properties")
    static class Listening {
        final AtomicBoolean heartbeat = new AtomicBoolean();
        final List<Object> registered = new CopyOnWriteArrayList<>();

        @EventListener
        void before(InstancePreRegisteredEvent event) {
            event.getRegistration().getMetadata().put("gRPC_port", "9090");
        }

        @EventListener
        void after(InstanceRegisteredEvent<?> event) {
            registered.add(event.getConfig());
        }

        @EventListener
        void changed(HeartbeatEvent event) {
            heartbeat.set(true);
        }
    }

    /** Starts {@link Plain} in a servlet container that runs already. */
    static final class War extends SpringBootServletInitializer {
        private final String[] properties;

        War(String... properties) {
            this.properties = properties;
        }

        @Override
        protected SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
            return builder.sources(Plain.class).properties(properties);
        }
    }
}
