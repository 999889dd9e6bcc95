package io.rollcall.spring.monitoring;

import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.ThreadLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;

/**
 * Asks the actuator for the health of this application, on a thread of its own. It asks only while the application
 * accepts traffic, because the readiness is a part of the health.
 */
public final class HealthChecks implements AutoCloseable {
    private static final SafeLog log = SafeLog.of(HealthChecks.class);

    /** Those of Spring Boot 3 and 4. They have no common type, so the call uses reflection. */
    private static final List<String> ENDPOINTS = List.of(
            "org.springframework.boot.actuate.health.HealthEndpoint",
            "org.springframework.boot.health.actuate.endpoint.HealthEndpoint");

    /** How soon a check follows the readiness, or the end of an interval. */
    private static final Duration TICK = Duration.ofMillis(100);

    private final Object endpoint;
    private final ApplicationAvailability availability;
    private final Duration interval;
    private final Consumer<Boolean> results;
    private final ThreadLoop loop = new ThreadLoop("rollcall-health");

    // Confined to the loop.
    private String last = "UP";
    private long dueNanos = loop.nanos();

    private volatile @Nullable Thread checking;
    private boolean closed;

    private HealthChecks(
            Object endpoint, ApplicationAvailability availability, Duration interval, Consumer<Boolean> results) {
        this.endpoint = endpoint;
        this.availability = availability;
        this.interval = interval;
        this.results = results;
    }

    /**
     * Returns empty if the application has no health endpoint.
     *
     * @param results receives whether the health is UP, after {@link #start} and until {@link #close}
     */
    public static Optional<HealthChecks> of(ApplicationContext context, Duration interval, Consumer<Boolean> results) {
        ClassLoader classes = context.getClassLoader();
        return ENDPOINTS.stream()
                .filter(name -> ClassUtils.isPresent(name, classes))
                .flatMap(name -> context.getBeanProvider(ClassUtils.resolveClassName(name, classes)).stream())
                .findFirst()
                .map(endpoint ->
                        new HealthChecks(endpoint, context.getBean(ApplicationAvailability.class), interval, results));
    }

    public void start() {
        loop.every(TICK, this::checkIfDue);
    }

    private void checkIfDue() {
        if (loop.nanos() - dueNanos < 0 || !isReady()) {
            return;
        }
        checking = Thread.currentThread();
        String health = health();
        // The readiness may have changed during the check.
        if (isReady()) {
            dueNanos = loop.nanos() + interval.toNanos();
            report(health);
        }
    }

    private boolean isReady() {
        return availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC;
    }

    private String health() {
        try {
            Object health = endpoint.getClass().getMethod("health").invoke(endpoint);
            return health == null ? "UP" : String.valueOf(new BeanWrapperImpl(health).getPropertyValue("status.code"));
        } catch (ReflectiveOperationException | RuntimeException failed) {
            return "not known: "
                    + NestedExceptionUtils.getMostSpecificCause(failed)
                            .getClass()
                            .getName();
        }
    }

    private synchronized void report(String health) {
        if (closed) {
            return;
        }
        if (!health.equals(last)) {
            last = health;
            log.info("the health of this application is {}", health);
        }
        results.accept(health.equals("UP"));
    }

    @Override
    public synchronized void close() {
        closed = true;
        loop.close();
        // A health indicator may be waiting for a database.
        Optional.ofNullable(checking).ifPresent(Thread::interrupt);
    }
}
