package io.rollcall.client;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

/**
 * Publishes all known instances to a new subscriber, as additions, and then each change of the registry. The buffer of a
 * subscriber has at most one pending change per instance, so it never exceeds the size of the registry.
 *
 * <p>State is confined to the loop. Subscribers are called on the executor for callbacks.
 */
final class Changes implements Flow.Publisher<RegistryChange> {
    private static final SafeLog log = SafeLog.of(Changes.class);

    /** Number of changes that are delivered together. Newer changes no longer replace them. */
    private static final int BATCH = 32;

    private final Loop loop;
    private final Executor callbacks;
    private final Supplier<Directory> newest;
    private final EventCounter events;
    private final List<BufferedSubscription> subscriptions = new ArrayList<>();
    private volatile boolean closed;

    Changes(Loop loop, Executor callbacks, Supplier<Directory> newest, EventCounter events) {
        this.loop = loop;
        this.callbacks = callbacks;
        this.newest = newest;
        this.events = events;
    }

    @Override
    public void subscribe(Flow.Subscriber<? super RegistryChange> subscriber) {
        BufferedSubscription subscription = new BufferedSubscription(Objects.requireNonNull(subscriber, "subscriber"));
        if (closed) {
            subscription.callUnlessCancelled(() -> subscriber.onSubscribe(subscription));
            subscription.callUnlessCancelled(subscriber::onComplete);
            return;
        }
        loop.execute(() -> {
            callbacks.execute(() -> subscription.callUnlessCancelled(() -> subscriber.onSubscribe(subscription)));
            if (closed) {
                subscription.end(subscriber::onComplete);
            } else {
                subscriptions.add(subscription);
                subscription.catchUp(newest.get());
            }
        });
    }

    void changed(Directory before, Directory after) {
        if (!subscriptions.isEmpty()) {
            List<RegistryChange> changes = after.changesSince(before);
            // A copy, because a subscriber may cancel during the call.
            List.copyOf(subscriptions).forEach(subscription -> {
                if (subscription.seen == before) {
                    subscription.add(changes, after);
                } else {
                    subscription.catchUp(after);
                }
            });
        }
    }

    boolean isDelivering() {
        return subscriptions.stream().anyMatch(subscription -> subscription.delivering);
    }

    /** Publishes what a task that threw has left out. */
    void restart() {
        for (BufferedSubscription subscription : List.copyOf(subscriptions)) {
            subscription.delivering = false;
            subscription.catchUp(newest.get());
        }
    }

    void close() {
        closed = true;
        List.copyOf(subscriptions).forEach(subscription -> subscription.end(subscription.subscriber::onComplete));
    }

    /** A subscriber and its pending changes. Compared by identity. */
    private final class BufferedSubscription implements Flow.Subscription {
        private final Flow.Subscriber<? super RegistryChange> subscriber;
        private final Map<InstanceKey, RegistryChange> pending = new LinkedHashMap<>();
        private volatile boolean cancelled;
        /** The directory that the delivered and the pending changes lead to. */
        private Directory seen = Directory.EMPTY;

        private long demand;
        private boolean delivering;

        BufferedSubscription(Flow.Subscriber<? super RegistryChange> subscriber) {
            this.subscriber = subscriber;
        }

        @Override
        public void request(long count) {
            loop.execute(() -> {
                if (count > 0) {
                    demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
                    deliver();
                } else {
                    end(() -> subscriber.onError(
                            new IllegalArgumentException("demand of " + count + " is not more than zero")));
                }
            });
        }

        @Override
        public void cancel() {
            cancelled = true;
            loop.execute(this::remove);
        }

        private void remove() {
            subscriptions.remove(this);
            pending.clear();
        }

        private void end(Runnable lastCall) {
            remove();
            callbacks.execute(() -> {
                callUnlessCancelled(lastCall);
                cancelled = true;
            });
        }

        void catchUp(Directory now) {
            add(now.changesSince(seen), now);
        }

        void add(List<RegistryChange> changes, Directory result) {
            changes.forEach(this::add);
            seen = result;
            deliver();
        }

        private void add(RegistryChange change) {
            RegistryChange before = pending.remove(change.key());
            ActionType was = before == null ? null : before.action();
            if (was == ActionType.ADDED) {
                if (change.action() != ActionType.DELETED) {
                    pending.put(change.key(), new RegistryChange(ActionType.ADDED, change.instance()));
                }
            } else if (was == ActionType.DELETED && change.action() == ActionType.ADDED) {
                pending.put(change.key(), new RegistryChange(ActionType.MODIFIED, change.instance()));
            } else {
                pending.put(change.key(), change);
            }
        }

        private void deliver() {
            if (delivering || cancelled || demand == 0 || pending.isEmpty()) {
                return;
            }
            List<RegistryChange> batch =
                    pending.values().stream().limit(Math.min(BATCH, demand)).toList();
            // The calls are created here: on the callback thread, a full heap would lose the rest of the batch.
            Runnable[] calls = batch.stream()
                    .<Runnable>map(change -> () -> subscriber.onNext(change))
                    .toArray(Runnable[]::new);
            callbacks.execute(() -> {
                for (Runnable call : calls) {
                    callUnlessCancelled(call);
                }
                loop.execute(() -> {
                    delivering = false;
                    deliver();
                });
            });
            delivering = true;
            demand -= demand == Long.MAX_VALUE ? 0 : batch.size();
            batch.forEach(change -> pending.remove(change.key()));
        }

        /** An exception of the subscriber cancels its subscription. */
        private void callUnlessCancelled(Runnable call) {
            if (cancelled) {
                return;
            }
            try {
                call.run();
            } catch (Throwable failure) {
                events.failedListeners.increment();
                log.error("a subscriber to changes failed and was cancelled", failure);
                cancel();
            }
        }
    }
}
