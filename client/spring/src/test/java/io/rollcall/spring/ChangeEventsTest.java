package io.rollcall.spring;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryChange;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.ActionType;
import io.rollcall.spring.balancing.InstanceLists;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.support.GenericApplicationContext;

class ChangeEventsTest {
    @Test
    void events_have_a_thread_of_their_own_that_outlasts_a_listener_and_ends_with_the_context() {
        List<Thread> publishers = new CopyOnWriteArrayList<>();
        ClientSettings settings = ClientSettings.builder()
                .server("http://127.0.0.1:" + Ports.refusing())
                .withoutLookUp()
                .build();
        try (RegistryClient client = RegistryClient.start(settings);
                GenericApplicationContext context = new GenericApplicationContext()) {
            ChangeEvents events = new ChangeEvents(client, new InstanceLists(client), context);
            context.addApplicationListener(events);
            context.addApplicationListener(event -> {
                if (event instanceof HeartbeatEvent) {
                    publishers.add(Thread.currentThread());
                    throw new LinkageError("planted");
                }
            });
            context.refresh();

            Eventually.until("two events", () -> {
                events.onNext(new RegistryChange(ActionType.ADDED, Instances.registered(up("ORDERS", "o-1"))));
                return publishers.size() >= 2;
            });
        }

        assertThat(publishers).extracting(Thread::getName).containsOnly("rollcall-events");
        Eventually.until(() -> publishers.stream().noneMatch(Thread::isAlive));
    }
}
