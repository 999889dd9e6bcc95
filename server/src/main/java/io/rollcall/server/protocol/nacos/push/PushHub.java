package io.rollcall.server.protocol.nacos.push;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.protocol.nacos.naming.ClientMemory;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.ServiceListings;
import io.rollcall.server.registry.watch.Audience;
import io.rollcall.server.registry.watch.CallerTable;
import io.rollcall.server.registry.watch.WatchHub;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the changes of the registry to the {@link Subscriber}s. Thread-safe. All pushes run on one loop. */
public final class PushHub implements Audience {
    private static final Logger log = LoggerFactory.getLogger(PushHub.class);

    /** Wait of a push for which the heap budget has no room. */
    private static final Duration RETRY = Duration.ofMillis(50);

    final ServiceListings listings;
    final ClientMemory memory;
    final BooleanSupplier mayBeRead;
    final PushQueue queue;
    final UnreadPushes unread;
    private final AbsentSubscribers absent;
    private final Loop loop;
    private final WatchHub watches;
    private final long lagTicks;

    /** By the stored name of the application. */
    private final Map<String, Set<ServiceSubscription>> index = new ConcurrentHashMap<>();

    private final Set<Subscriber> subscribers = ConcurrentHashMap.newKeySet();

    /** Confined to the loop. */
    private final Set<Subscriber> waitingForRoom = new LinkedHashSet<>();

    private final LongAdder subscriptions = new LongAdder();
    private final LongAdder pushes = new LongAdder();
    private final LongAdder lagged = new LongAdder();

    public PushHub(
            Config config,
            ServiceListings listings,
            ClientMemory memory,
            WatchHub watches,
            BooleanSupplier mayBeRead,
            Loop loop) {
        this.mayBeRead = mayBeRead;
        this.lagTicks = config.get(Keys.LIMIT_WATCHER_LAG).toSeconds();
        this.watches = watches;
        this.listings = listings;
        this.memory = memory;
        this.loop = loop;
        absent = new AbsentSubscribers(memory, mayBeRead);
        queue = new PushQueue(loop);
        unread = new UnreadPushes(memory.budget());
        watches.callers().include(this::subscriptionsOf);
    }

    private void subscriptionsOf(String application, BiConsumer<CallerTable.Interest, Object> each) {
        String name = Namespace.shown(application);
        index.forEach((source, all) -> {
            boolean isCalled = source.equals(application) || application.equals(CallerTable.ALL);
            for (ServiceSubscription one : all) {
                if (isCalled || (one.claim != null && one.claim.names(name))) {
                    Subscriber client = one.subscriber;
                    each.accept(
                            one.query
                                    .interest(client.address(), client.identity())
                                    .by(one.claim),
                            client);
                }
            }
        });
    }

    public AbsentSubscribers absent() {
        return absent;
    }

    public Subscriber subscriber(PushChannel channel) {
        return new Subscriber(this, channel);
    }

    /** Notes a change of an application, given by its stored name. It may run under the locks of the writer. */
    public void changed(String application) {
        if (index.containsKey(application) || absent.concerns(application)) {
            queue.add(Namespace.ofStored(application), new PassOn(this, application));
        }
    }

    /** The stored names whose changes concern a subscription. */
    List<String> sources(ServiceSubscription subscription) {
        String application = subscription.query.service().name().vip();
        return listings.origins(subscription.namespace()).stream()
                .map(origin -> origin.stored(application))
                .toList();
    }

    /** Makes the subscriptions of a changed application due. */
    private record PassOn(PushHub hub, String application) implements Runnable {
        @Override
        public void run() {
            hub.index.getOrDefault(application, Set.of()).forEach(each -> each.subscriber.changed(each));
            hub.absent.changed(application);
        }
    }

    /** Must run on the loop once a second. */
    public void tick() {
        long nowMillis = listings.millis();
        subscribers.forEach(subscriber -> subscriber.tick(lagTicks, nowMillis));
    }

    /** Gives a subscriber a new turn soon. Must run on the loop. */
    void waitForRoom(Subscriber subscriber) {
        if (waitingForRoom.isEmpty()) {
            loop.after(RETRY, () -> {
                waitingForRoom.forEach(Subscriber::askForTurn);
                waitingForRoom.clear();
            });
        }
        waitingForRoom.add(subscriber);
    }

    void pushed() {
        pushes.increment();
    }

    /** A client counts as one watcher, however many services it subscribes to. */
    void join(Subscriber subscriber) {
        watches.reserve(subscriber.address()).ifPresent(why -> {
            throw new NacosException(NacosException.Code.UNAVAILABLE, why);
        });
        subscribers.add(subscriber);
    }

    void leave(Subscriber subscriber) {
        subscribers.remove(subscriber);
        watches.release(subscriber.address());
    }

    void index(ServiceSubscription subscription) {
        for (String source : sources(subscription)) {
            index.compute(source, (application, before) -> {
                Set<ServiceSubscription> all = before == null ? ConcurrentHashMap.newKeySet(1) : before;
                all.add(subscription);
                return all;
            });
        }
        subscriptions.increment();
    }

    void unindex(ServiceSubscription subscription) {
        for (String source : sources(subscription)) {
            index.computeIfPresent(source, (application, all) -> {
                all.remove(subscription);
                return all.isEmpty() ? null : all;
            });
        }
        subscriptions.decrement();
    }

    void lagged() {
        lagged.increment();
        log.warn("disconnected a Nacos subscriber that acknowledged no push within limits.watcher-lag");
    }

    @Override
    public int watchers() {
        return subscribers.size();
    }

    @Override
    public Progress deliver(Namespace namespace, Set<String> applications, Duration atMost) {
        Predicate<String> isChanged = applications.isEmpty()
                ? application -> Namespace.ofStored(application).equals(namespace)
                : applications::contains;
        Progress result = new Progress(watchers() + (absent.isEmpty() ? 0 : 1));
        long until = loop.nanos() + atMost.toNanos();
        loop.execute(() -> {
            queue.waiting(namespace).stream().filter(PassOn.class::isInstance).forEach(Runnable::run);
            new Check(isChanged, until, result).run();
        });
        return result;
    }

    /** Checks repeatedly whether the subscribers of some applications have their changes. Confined to the loop. */
    private final class Check implements Runnable {
        private final Predicate<String> applications;
        private final long until;
        private final Progress result;
        private final Map<Subscriber, List<ServiceSubscription>> behind = new HashMap<>();
        private int all;
        private boolean wasAnyAbsent;

        Check(Predicate<String> applications, long until, Progress result) {
            this.applications = applications;
            this.until = until;
            this.result = result;
            findSubscribers();
        }

        private void findSubscribers() {
            behind.clear();
            index.forEach((application, ofApplication) -> {
                if (applications.test(application)) {
                    ofApplication.forEach(each -> behind.computeIfAbsent(each.subscriber, first -> new ArrayList<>(1))
                            .add(each));
                }
            });
            all = behind.size();
        }

        @Override
        public void run() {
            // In this order, a subscriber that leaves meanwhile counts as behind or as absent.
            behind.entrySet().removeIf(each -> each.getKey().isCurrent(each.getValue()));
            boolean isAnyAbsent = absent.mayBeBehind(applications);
            if (wasAnyAbsent && !isAnyAbsent) {
                findSubscribers();
            }
            wasAnyAbsent = isAnyAbsent;
            int confirmed = all - behind.size();
            int awaited = behind.size() + (isAnyAbsent ? 1 : 0);
            result.update(new Delivery(confirmed, confirmed, awaited));
            if (awaited > 0 && loop.nanos() < until) {
                loop.after(Duration.ofMillis(20), this);
            }
        }
    }

    public long subscriptions() {
        return subscriptions.sum();
    }

    public long pushes() {
        return pushes.sum();
    }

    /** The number of subscribers that were disconnected because they stayed behind. */
    public long laggards() {
        return lagged.sum();
    }
}
