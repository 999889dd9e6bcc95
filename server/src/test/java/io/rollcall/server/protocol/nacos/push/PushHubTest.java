package io.rollcall.server.protocol.nacos.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.nacos.naming.ClientMemory;
import io.rollcall.server.protocol.nacos.naming.Service;
import io.rollcall.server.protocol.nacos.naming.ServiceListing;
import io.rollcall.server.protocol.nacos.naming.ServiceListings;
import io.rollcall.server.protocol.nacos.naming.ServiceQuery;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The order, the times and the limits of pushes, without a network. The test sets the wall clock. */
class PushHubTest {
    private static final long NOW = LocalNode.START.toEpochMilli();

    @AutoClose
    private static final LocalNode NODE = new LocalNode();

    private final VirtualTime time = new VirtualTime();

    @AutoClose
    private final VirtualTime.VirtualLoop loop = time.loop("push");

    private final AtomicLong wallMillis = new AtomicLong(NOW);
    private final HeapBudget budget = new HeapBudget(256L << 20);
    private final PushHub hub = new PushHub(
            Features.config(Map.of()),
            new ServiceListings(
                    NODE.node.reader(), () -> Instant.ofEpochMilli(wallMillis.get()), budget, NODE.node.grace()),
            new ClientMemory(budget),
            NODE.watches,
            () -> true,
            loop);

    private final List<Push> pushes = new CopyOnWriteArrayList<>();

    private record Push(long id, String namespace, long refTime) {}

    private Subscriber subscriber() {
        return hub.subscriber(new PushChannel() {
            @Override
            public InetAddress address() {
                return InetAddress.getLoopbackAddress();
            }

            @Override
            public @Nullable Identity identity() {
                return null;
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void push(long id, ServiceQuery query, ServiceListing listing) {
                pushes.add(new Push(id, query.service().namespace().name(), listing.refTime()));
            }

            @Override
            public void disconnect() {}
        });
    }

    private static ServiceQuery query(String namespace, String service, String clusters) {
        return new ServiceQuery(Service.parse(namespace, "", service), clusters, false, false);
    }

    private void register(String namespace, String service, String id, int metadataBytes) {
        Namespace scope = new Namespace(namespace);
        NODE.register(
                scope.stored(LocalNode.instance(service, id).withMetadata(Map.of("a", "x".repeat(metadataBytes)))));
        hub.changed(scope.stored(service));
    }

    /** Runs a step on the loop, so that no push begins before its end, and waits for all pushes. */
    private void onLoop(Runnable step) {
        pushes.clear();
        loop.execute(step);
        time.pass(Duration.ZERO);
    }

    @Test
    void a_push_does_not_wait_for_the_backlog_of_another_namespace() {
        Subscriber prod = subscriber();
        prod.poll(query("prod", "turns", ""), null);
        IntStream.range(0, 300).forEach(number -> subscriber().poll(query("dev", "turns", "DEFAULT,c" + number), null));

        onLoop(() -> {
            register("dev", "turns", "1", 1);
            register("prod", "turns", "1", 1);
        });

        assertThat(pushes).hasSize(301);
        assertThat(pushes.subList(0, 2)).extracting(Push::namespace).containsExactly("dev", "prod");
    }

    @Test
    void pushes_without_an_acknowledgement_leave_room_for_another_namespace() {
        Subscriber deaf = subscriber();
        IntStream.range(0, 400).forEach(number -> deaf.poll(query("dev", "room", "DEFAULT,c" + number), null));
        subscriber().poll(query("prod", "room", ""), null);

        onLoop(() -> register("dev", "room", "1", 100_000));
        long half = budget.capacity(Share.UNREAD_FRAMES) / 2;
        assertThat(budget.used(Share.UNREAD_FRAMES)).isBetween(half - 110_000, half + 110_000);

        onLoop(() -> register("prod", "room", "1", 100_000));
        assertThat(pushes).extracting(Push::namespace).containsExactly("prod");
    }

    @Test
    void after_the_clock_was_ahead_a_repetition_sets_the_time_back_and_no_change_gets_an_earlier_one() {
        ServiceQuery query = query("public", "clock", "");
        Subscriber subscriber = subscriber();
        long ahead = NOW + Duration.ofHours(1).toMillis();
        wallMillis.set(ahead);
        subscriber.poll(query, null);
        wallMillis.set(NOW);
        assertThat(subscriber().query(query).refTime()).isEqualTo(NOW);

        onLoop(() -> register("public", "clock", "1", 1));
        assertThat(pushes).containsExactly(new Push(1, "public", ahead + 1));

        subscriber.acknowledged(1);
        onLoop(hub::tick);
        assertThat(pushes).containsExactly(new Push(2, "public", NOW));

        subscriber.acknowledged(2);
        onLoop(() -> register("public", "clock", "1", 2));
        assertThat(pushes).containsExactly(new Push(3, "public", NOW + 1));
    }

    @Test
    void a_client_has_at_most_ten_thousand_subscriptions() {
        Subscriber subscriber = subscriber();
        IntStream.range(0, 10_000).forEach(number -> subscriber.poll(query("dev", "s" + number, ""), null));

        assertThatThrownBy(() -> subscriber.poll(query("dev", "more", ""), null))
                .hasMessageContaining("10000 subscriptions");

        subscriber.unsubscribe(query("dev", "s0", ""));
        subscriber.poll(query("dev", "more", ""), null);
    }

    @Test
    void a_client_leaves_as_much_room_for_subscriptions_as_it_takes() {
        budget.take(Share.REGISTRY, budget.limitBytes());
        Subscriber greedy = subscriber();

        assertThatThrownBy(() -> IntStream.range(0, 10_000)
                        .forEach(number -> greedy.poll(query("dev", "s" + number, "c".repeat(990)), null)))
                .hasMessageContaining("no room for more subscriptions of this client");

        assertThat(budget.used(Share.CONNECTIONS)).isLessThan(budget.capacity(Share.CONNECTIONS) / 3);
        subscriber().poll(query("prod", "orders", ""), null);
    }
}
