package io.rollcall.spring;

import io.rollcall.client.log.SafeLog;
import io.rollcall.spring.monitoring.HealthChecks;
import io.rollcall.spring.settings.CurrentSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;

/**
 * Keeps the registration of this application in step with its readiness, health and properties, and removes it before
 * the web server stops. Spring starts the highest phase last, and stops it first. Tests may stop and start a context
 * repeatedly.
 */
class RegistrationLifecycle implements SmartLifecycle {
    private static final SafeLog log = SafeLog.of(RegistrationLifecycle.class);

    final RollcallServiceRegistry registry;
    final OwnRegistration registration;
    final CurrentSettings settings;
    final ApplicationContext context;

    private volatile boolean running;
    private Optional<HealthChecks> checks = Optional.empty();
    /** The properties that the checks follow; null while stopped. */
    private RollcallProperties.@Nullable HealthCheck checked;

    RegistrationLifecycle(
            RollcallServiceRegistry registry,
            OwnRegistration registration,
            CurrentSettings settings,
            ApplicationContext context) {
        this.registry = registry;
        this.registration = registration;
        this.settings = settings;
        this.context = context;
    }

    @Override
    public void start() {
        running = true;
        // Placeholders such as ${local.server.port} have a value only now.
        followHealth(settings.reload().instance().healthCheck());
    }

    private synchronized void followHealth(RollcallProperties.@Nullable HealthCheck wanted) {
        if (wanted != null && wanted.equals(checked)) {
            return;
        }
        boolean starting = checked == null;
        checked = wanted;
        checks.ifPresent(HealthChecks::close);
        checks = Optional.empty();
        if (wanted == null) {
            return;
        }
        if (wanted.enabled()) {
            checks = HealthChecks.of(
                    context, wanted.interval(), good -> report(good ? OwnStatus.Health.GOOD : OwnStatus.Health.BAD));
            if (checks.isEmpty()) {
                log.warn(
                        "{}.instance.health-check.enabled (eureka.client.healthcheck.enabled) has no effect: the"
                                + " application has no health endpoint; add spring-boot-starter-actuator",
                        RollcallProperties.PREFIX);
            }
        }
        if (checks.isEmpty()) {
            report(OwnStatus.Health.GOOD);
        } else if (starting) {
            report(OwnStatus.Health.UNCHECKED);
        }
        checks.ifPresent(HealthChecks::start);
    }

    private void report(OwnStatus.Health health) {
        registry.changeStatus(status -> status.with(health));
    }

    @EventListener
    void readinessChanged(AvailabilityChangeEvent<ReadinessState> event) {
        OwnStatus.Readiness readiness = event.getState() == ReadinessState.ACCEPTING_TRAFFIC
                ? OwnStatus.Readiness.ACCEPTING
                : OwnStatus.Readiness.REFUSING;
        registry.changeStatus(status -> status.with(readiness));
    }

    /** Runs after {@link io.rollcall.spring.settings.SettingsRefresh}. */
    @EventListener
    void refreshed(RefreshScopeRefreshedEvent event) {
        if (running) {
            followHealth(settings.get().instance().healthCheck());
            followProperties();
        }
    }

    void followProperties() {
        registry.update(registration);
    }

    @Override
    public void stop(Runnable whenStopped) {
        running = false;
        followHealth(null);
        var unused = registry.leave(settings.get()).whenComplete((nothing, failure) -> whenStopped.run());
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return Integer.MAX_VALUE;
    }
}
