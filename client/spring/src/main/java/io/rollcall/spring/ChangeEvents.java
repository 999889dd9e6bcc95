package io.rollcall.spring;

import io.rollcall.client.RegistryChange;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.spring.balancing.InstanceLists;
import java.time.Duration;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Publishes a {@link HeartbeatEvent} when a followed application or the list of services has changed. Spring Cloud
 * Gateway then computes all its routes anew, so all changes within a second share one event.
 */
final class ChangeEvents
        implements Flow.Subscriber<RegistryChange>, ApplicationListener<ApplicationContextEvent>, AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final RegistryClient client;
    private final InstanceLists lists;
    private final ApplicationContext context;
    private final AtomicLong count = new AtomicLong();
    private final AtomicBoolean pending = new AtomicBoolean();
    private final ThreadLoop loop = new ThreadLoop("rollcall-events");

    ChangeEvents(RegistryClient client, InstanceLists lists, ApplicationContext context) {
        this.client = client;
        this.lists = lists;
        this.context = context;
    }

    /** An earlier event would create listeners while the context still starts. A closed context refuses events. */
    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (!event.getApplicationContext().equals(context)) {
            return;
        }
        if (event instanceof ContextRefreshedEvent) {
            client.changes().subscribe(this);
            loop.every(INTERVAL, this::publish);
        } else if (event instanceof ContextClosedEvent) {
            close();
        }
    }

    /** A context that fails to start closes its beans without an event. */
    @Override
    public void close() {
        loop.close();
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(RegistryChange change) {
        pending.set(true);
    }

    private void publish() {
        boolean hasOtherNames = lists.takeChangeOfNames();
        if (pending.getAndSet(false) || hasOtherNames) {
            context.publishEvent(new HeartbeatEvent(this, count.incrementAndGet()));
        }
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}
}
