package io.rollcall.client;

import io.rollcall.client.internal.settings.HealthSettings;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Runs the application's health check in the background, one at a time, and reports a status. Confined to the loop. */
final class HealthMonitor {
    private static final SafeLog log = SafeLog.of(HealthMonitor.class);

    private final HealthSettings settings;
    private final Loop loop;
    private final Executor background;
    private final Function<InstanceStatus, CompletableFuture<Void>> reports;
    private final CompletableFuture<Void> firstReport = new CompletableFuture<>();

    private volatile InstanceStatus status = InstanceStatus.STARTING;
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);
    /** The number of the current interval. A result of an earlier one is too late. */
    private long round;

    HealthMonitor(
            HealthSettings settings,
            Loop loop,
            Executor background,
            Function<InstanceStatus, CompletableFuture<Void>> reports) {
        this.settings = settings;
        this.loop = loop;
        this.background = background;
        this.reports = reports;
    }

    /** Starts the checks, which end with the loop. Completes when the first result has been sent. Thread-safe. */
    CompletableFuture<Void> start() {
        loop.execute(this::check);
        loop.every(settings.interval(), this::check);
        return firstReport;
    }

    /** Gives a new instance the present status. Thread-safe. */
    Instance appliedTo(Instance instance) {
        return instance.status() == InstanceStatus.OUT_OF_SERVICE ? instance : instance.withStatus(status);
    }

    private void check() {
        long number = ++round;
        if (!running.isDone()) {
            report(false, "has not returned within " + settings.interval().toMillis() + " ms");
            return;
        }
        running = CompletableFuture.supplyAsync(settings.check()::getAsBoolean, background)
                .whenComplete((isHealthy, failure) -> loop.execute(() -> {
                    if (number == round) {
                        report(
                                failure == null && isHealthy,
                                failure == null ? "failed" : "threw " + failure.getCause());
                    }
                }));
    }

    private void report(boolean isHealthy, String whyNot) {
        if (!isHealthy && status != InstanceStatus.DOWN) {
            log.warn("this instance is DOWN, because its health check {}", whyNot);
        }
        status = isHealthy ? InstanceStatus.UP : InstanceStatus.DOWN;
        var unused = reports.apply(status).whenComplete((nothing, failure) -> firstReport.complete(null));
    }
}
