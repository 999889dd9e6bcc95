package io.rollcall.server.registry.history;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.logging.Words;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs lost instances, because a restart erases the history. In each interval, the first losses get a line each, and
 * the others get one summary. The level is INFO, because the filter for repeated warnings would drop lines.
 * Thread-safe.
 */
public final class LossLog {
    static final Duration INTERVAL = Duration.ofSeconds(10);
    static final int MOST_LINES = 20;

    private static final Logger log = LoggerFactory.getLogger(LossLog.class);

    private final Loop loop;
    private final Tally applications = new Tally();
    private final Tally hosts = new Tally();
    private final Tally causes = new Tally();
    /** The number of losses in the current interval, which begins with the first loss. */
    private long losses;

    /** Counts how often each name occurs, for a limited number of distinct names. */
    private static final class Tally {
        private static final int MOST_COUNTED = 200;
        private static final int MOST_SHOWN = 10;

        private final Map<String, Long> counts = new TreeMap<>();

        void add(String name) {
            if (counts.size() < MOST_COUNTED || counts.containsKey(name)) {
                counts.merge(name, 1L, Long::sum);
            }
        }

        /** Returns the most frequent names, and resets the counts. */
        String drain() {
            String text = counts.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                    .limit(MOST_SHOWN)
                    .map(each -> Words.printable(each.getKey()) + " (" + each.getValue() + ")")
                    .collect(Collectors.joining(", ", "", counts.size() > MOST_SHOWN ? " and others" : ""));
            counts.clear();
            return text;
        }
    }

    public LossLog(Loop loop) {
        this.loop = loop;
    }

    synchronized void add(InstanceKey key, InstanceEvent event) {
        if (losses++ == 0) {
            loop.after(INTERVAL, this::endInterval);
        }
        InstanceAddress address = event.address();
        if (losses <= MOST_LINES) {
            log.info(
                    "lost instance {} of {}{}: it {}{}",
                    Words.printable(key.id()),
                    Words.printable(application(key)),
                    address == null ? "" : " at " + Words.printable(address.describe()),
                    event.says(),
                    event.detail() instanceof EventDetail.Gone && !event.isFailure() ? " (no failure)" : "");
        } else {
            applications.add(application(key));
            hosts.add(address == null ? "unknown" : address.placement().host());
            causes.add(cause(event.type()));
        }
    }

    private synchronized void endInterval() {
        if (losses > MOST_LINES) {
            log.info(
                    "lost instances without a line of their own: {} within {} s; causes: {}; applications: {}; hosts: {}",
                    losses - MOST_LINES,
                    INTERVAL.toSeconds(),
                    causes.drain(),
                    applications.drain(),
                    hosts.drain());
        }
        losses = 0;
    }

    private static String application(InstanceKey key) {
        Namespace namespace = Namespace.of(key);
        return Namespace.shown(key.app()) + (namespace.isPublic() ? "" : " in namespace " + namespace);
    }

    private static String cause(EventType type) {
        return switch (type) {
            case CANCELLED -> "closed connection";
            case CHANGED -> "pod not ready";
            case CHECKED -> "failed health check";
            case HIDDEN, ORPHANED -> "silent node";
            case DROPPED -> "removal by another node";
            default -> "expiry";
        };
    }
}
