package io.rollcall.spring;

import io.rollcall.spring.settings.CurrentSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.context.ApplicationContext;

/** Also registers this application, once its web server runs. */
final class AutomaticRegistration extends RegistrationLifecycle implements AutoServiceRegistration {
    private static final Logger log = LoggerFactory.getLogger(AutomaticRegistration.class);

    /** The last value of {@code instance.register}. */
    private volatile boolean wanted;

    AutomaticRegistration(
            RollcallServiceRegistry registry,
            OwnRegistration registration,
            CurrentSettings settings,
            ApplicationContext context) {
        super(registry, registration, settings, context);
    }

    @Override
    public void start() {
        super.start();
        wanted = settings.get().instance().register();
        if (wanted) {
            register();
        }
        // Spring waits for it, also where nothing is registered: its health is unknown until then.
        context.publishEvent(new InstanceRegisteredEvent<>(this, settings.get().withoutSecrets()));
    }

    private void register() {
        if (!registration.hasPort()) {
            log.info(
                    "this application is not registered, because it has no web server; {}.instance.port names a port",
                    RollcallProperties.PREFIX);
            return;
        }
        context.publishEvent(new InstancePreRegisteredEvent(this, registration));
        registry.register(registration);
        registry.awaitAccepted(settings.get().startTimeout());
    }

    /** An application that has deregistered itself stays out, unless the property changes. */
    @Override
    void followProperties() {
        boolean before = wanted;
        wanted = settings.get().instance().register();
        if (wanted == before) {
            super.followProperties();
        } else if (wanted) {
            register();
        } else {
            registry.deregister(registration);
        }
    }
}
