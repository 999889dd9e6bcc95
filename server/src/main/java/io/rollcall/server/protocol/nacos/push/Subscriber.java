package io.rollcall.server.protocol.nacos.push;

import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.ServiceListing;
import io.rollcall.server.protocol.nacos.naming.ServiceQuery;
import io.rollcall.server.registry.watch.CallerTable.Claim;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subscriptions of one client. Each has at most one push without an acknowledgement; changes in that time become one
 * push of the newest state. Thread-safe. Times are counted in ticks of one second, so a pause of the node ends nothing.
 */
public final class Subscriber {
    private static final Logger log = LoggerFactory.getLogger(Subscriber.class);

    private static final int MAX_SUBSCRIPTIONS = 10_000;
    private static final int RESEND_TICKS = 5;

    private final PushHub hub;
    private final PushChannel channel;
    private final Map<ServiceQuery, ServiceSubscription> subscriptions = new HashMap<>(2);
    private final Map<Long, ServiceSubscription> unacknowledged = new HashMap<>(2);

    /** The due subscriptions that wait only for their turn, the oldest first. */
    private final Set<ServiceSubscription> next = new LinkedHashSet<>(2);

    /** One object, so that the queue holds it once. */
    private final Runnable turn = this::pushNext;

    private long bytes;
    private long ticks;
    private long lastPushId;
    private boolean isClosed;
    private boolean repeatsFirstPushes;
    private volatile boolean repeatsLate;

    Subscriber(PushHub hub, PushChannel channel) {
        this.hub = hub;
        this.channel = channel;
    }

    InetAddress address() {
        return channel.address();
    }

    /** Null for an anonymous client. */
    @Nullable
    Identity identity() {
        return channel.identity();
    }

    /** Notes that the client may have subscriptions of an earlier connection, which it repeats only on a timer. */
    public synchronized void expectLateSubscriptions() {
        if (!isClosed) {
            repeatsLate = true;
            hub.absent().connected(this);
        }
    }

    /** Sends the first push of each subscription twice, because the client's last node may have given a list a later time. */
    public synchronized void repeatFirstPushes() {
        repeatsFirstPushes = true;
    }

    /** Notes a registration or a subscription. */
    public void noteRequest() {
        if (repeatsLate) {
            hub.absent().requested(this);
        }
    }

    /**
     * Begins or repeats a subscription, and returns the listing that the caller must send. A push of it follows, because a
     * client that repeats its subscriptions on a new connection discards the answers.
     *
     * @throws NacosException if a limit refuses it
     */
    public synchronized ServiceListing subscribe(ServiceQuery query, @Nullable Claim claim) {
        ServiceSubscription subscription = findOrAdd(query, claim);
        subscription.isInDoubt = true;
        subscription.mayBeOvertaken |= repeatsFirstPushes;
        changed(subscription);
        return answer(subscription);
    }

    /** The same for a client that polls, and uses each answer. The answer replaces a push without an acknowledgement. */
    public synchronized ServiceListing poll(ServiceQuery query, @Nullable Claim claim) {
        ServiceSubscription subscription = findOrAdd(query, claim);
        ServiceListing listing = answer(subscription);
        settle(subscription);
        subscription.polledAt = ticks;
        return listing;
    }

    /** Reads after the subscription exists, so that no change falls between them. */
    private ServiceListing answer(ServiceSubscription subscription) {
        ServiceListing listing = subscription.answered(hub.listings.of(subscription.query), ticks);
        subscription.has(listing);
        return listing;
    }

    /** Answers a query. The answer replaces what the client has of that service. */
    public synchronized ServiceListing query(ServiceQuery query) {
        ServiceSubscription subscription = subscriptions.get(query);
        ServiceListing listing = hub.listings.of(query);
        if (subscription == null) {
            return listing;
        }
        // The answer may get lost, and the service may return to the content of the last push.
        subscription.isInDoubt = subscription.needsPush(listing);
        return subscription.answered(listing, ticks);
    }

    private ServiceSubscription findOrAdd(ServiceQuery query, @Nullable Claim claim) {
        ServiceSubscription known = subscriptions.get(query);
        if (known != null) {
            return known;
        }
        if (isClosed) {
            throw new NacosException(NacosException.Code.NO_SETUP, "this connection has ended");
        }
        if (subscriptions.size() >= MAX_SUBSCRIPTIONS) {
            throw new NacosException(
                    NacosException.Code.UNAVAILABLE,
                    "this client has " + MAX_SUBSCRIPTIONS + " subscriptions, which is the most; end some of them");
        }
        ServiceSubscription subscription = new ServiceSubscription(this, query, claim);
        hub.memory.takeForSubscription(subscription.bytes(), bytes);
        if (subscriptions.isEmpty()) {
            try {
                hub.join(this);
            } catch (NacosException tooMany) {
                hub.memory.giveBack(subscription.bytes());
                throw tooMany;
            }
        }
        bytes += subscription.bytes();
        subscription.polledAt = ticks;
        subscriptions.put(query, subscription);
        hub.index(subscription);
        return subscription;
    }

    public synchronized void unsubscribe(ServiceQuery query) {
        ServiceSubscription subscription = subscriptions.remove(query);
        if (subscription != null) {
            forgetPush(subscription);
            next.remove(subscription);
            hub.unindex(subscription);
            bytes -= subscription.bytes();
            hub.memory.giveBack(subscription.bytes());
            if (subscriptions.isEmpty()) {
                hub.leave(this);
            }
        }
    }

    /** Ends the subscriptions that were not polled for this long, and returns whether any is left. */
    public synchronized boolean keepRenewedWithin(Duration time) {
        for (ServiceSubscription subscription : List.copyOf(subscriptions.values())) {
            if (ticks - subscription.polledAt > time.toSeconds()) {
                unsubscribe(subscription.query);
            }
        }
        return !subscriptions.isEmpty();
    }

    public synchronized void acknowledged(long pushId) {
        ServiceSubscription subscription = unacknowledged.get(pushId);
        if (subscription != null) {
            settle(subscription);
        }
    }

    /** The client has what was sent, so the next push may follow. */
    private void settle(ServiceSubscription subscription) {
        forgetPush(subscription);
        subscription.ticksBehind = 0;
        if (subscription.isDue) {
            next.add(subscription);
        }
        askForTurn();
    }

    private void forgetPush(ServiceSubscription subscription) {
        if (unacknowledged.remove(subscription.pushId) != null) {
            hub.unread.giveBack(subscription.namespace(), subscription.pushBytes);
            subscription.pushId = 0;
        }
    }

    synchronized void changed(ServiceSubscription subscription) {
        if (subscriptions.get(subscription.query) == subscription) {
            subscription.isDue = true;
            if (subscription.pushId == 0 && next.add(subscription)) {
                askForTurn();
            }
        }
    }

    synchronized void askForTurn() {
        if (!next.isEmpty()) {
            hub.queue.add(next.iterator().next().namespace(), turn);
        }
    }

    /** Pushes one listing. If that has to wait, the next acknowledgement or tick asks for a new turn. */
    private synchronized void pushNext() {
        if (next.isEmpty() || !channel.isReady() || !hub.mayBeRead.getAsBoolean()) {
            return;
        }
        ServiceSubscription subscription = next.iterator().next();
        next.remove(subscription);
        try {
            ServiceListing listing = hub.listings.of(subscription.query);
            if (subscription.needsPush(listing) && !tryPush(subscription, subscription.dated(listing))) {
                next.add(subscription);
                hub.waitForRoom(this);
                return;
            }
            subscription.isDue = false;
        } catch (NoRoomException refused) {
            log.warn(
                    "Nacos subscribers of {} keep an old list for now: {}",
                    subscription.query.service().stored().text(),
                    refused.getMessage());
        }
        askForTurn();
    }

    private boolean tryPush(ServiceSubscription subscription, ServiceListing listing) {
        long length = listing.length();
        if (!hub.unread.tryTake(subscription.namespace(), length)) {
            return false;
        }
        try {
            channel.push(++lastPushId, subscription.query, listing);
        } catch (RuntimeException failed) {
            hub.unread.giveBack(subscription.namespace(), length);
            throw failed;
        }
        subscription.pushed(listing, ticks);
        subscription.pushId = lastPushId;
        subscription.pushBytes = length;
        unacknowledged.put(lastPushId, subscription);
        hub.pushed();
        return true;
    }

    /** Repeats pushes that were refused or may be lost, and disconnects a client that stays behind. */
    synchronized void tick(long lagTicks, long nowMillis) {
        ticks++;
        for (ServiceSubscription subscription : subscriptions.values()) {
            boolean isBehind = subscription.pushId != 0 || (subscription.isDue && !channel.isReady());
            if (isBehind && ++subscription.ticksBehind > lagTicks) {
                hub.lagged();
                close();
                channel.disconnect();
                return;
            }
            if (subscription.pushId != 0 && ticks - subscription.pushedAt > RESEND_TICKS && channel.isReady()) {
                forgetPush(subscription);
                subscription.isInDoubt = true;
            }
            subscription.tick(ticks, nowMillis);
            if (subscription.isDue || subscription.isInDoubt) {
                changed(subscription);
            }
        }
        askForTurn();
    }

    /** Whether the client has acknowledged every change of these subscriptions that the hub has passed on. */
    synchronized boolean isCurrent(List<ServiceSubscription> some) {
        return some.stream()
                .noneMatch(each -> subscriptions.get(each.query) == each && (each.isDue || each.pushId != 0));
    }

    public synchronized boolean isClosed() {
        return isClosed;
    }

    public synchronized void close() {
        isClosed = true;
        if (repeatsLate) {
            List<ServiceSubscription> all = List.copyOf(subscriptions.values());
            List<String> applications =
                    all.stream().flatMap(each -> hub.sources(each).stream()).toList();
            hub.absent().left(this, applications, isCurrent(all));
        }
        List.copyOf(subscriptions.keySet()).forEach(this::unsubscribe);
    }
}
