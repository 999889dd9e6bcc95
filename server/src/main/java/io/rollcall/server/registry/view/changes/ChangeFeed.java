package io.rollcall.server.registry.view.changes;

import io.rollcall.client.model.InstanceKey;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports each visible change, from any node and in either mode, to any number of subscribers. A renewal is not a
 * change. A switch to or from a fallback reports at least one instance of the application. Readers of a list use the
 * feed only to wake up, and find in the list what has changed. Thread-safe.
 */
public final class ChangeFeed {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeFeed.class);

    private final List<Consumer<InstanceKey>> subscribers = new CopyOnWriteArrayList<>();

    /** One subscriber. A call that has begun may still arrive after {@link #close}. */
    public interface Subscription extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Calls {@code subscriber} with the stored key of each changed instance, once reads include the change. Calls come
     * one at a time, under the locks of the writer. The subscriber must therefore only note the key and wake its own
     * thread: it must not block, read or write.
     */
    public Subscription subscribe(Consumer<InstanceKey> subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    public void publish(InstanceKey key) {
        for (Consumer<InstanceKey> subscriber : subscribers) {
            try {
                subscriber.accept(key);
            } catch (RuntimeException failure) {
                LOG.error("A subscriber failed on the change of {}; the other subscribers still get it", key, failure);
            }
        }
    }
}
