package io.rollcall.replication.eureka;

import io.rollcall.replication.peer.PeerAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The state of a Eureka server, and what a sender has counted since its creation. Confined to the sender's loop. */
final class ServerStatus {
    private static final Logger log = LoggerFactory.getLogger(ServerStatus.class);

    private static final Duration FIRST_RETRY = Duration.ofMillis(100);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(5);

    final Map<String, Long> items = new TreeMap<>();
    final Map<String, Long> itemFailures = new TreeMap<>();
    final Map<Integer, Long> refusals = new TreeMap<>();
    private final Map<String, Long> events = new TreeMap<>();
    long batches;
    long bytesSent;
    long bytesReceived;

    final PeerAddress address;
    private EurekaPeerView.Link link;
    private String detail = "";
    private Optional<Long> acceptedAt = Optional.empty();
    /** Number and first time of the failures since the last accepted batch. */
    private int failures;

    private long failingSince;

    ServerStatus(PeerAddress address, EurekaPeerView.Link link) {
        this.address = address;
        this.link = link;
    }

    boolean isUp() {
        return link == EurekaPeerView.Link.UP;
    }

    /** Counts an event by the name that the report shows. Returns how often it has happened. */
    long count(String event) {
        return events.merge(event, 1L, Long::sum);
    }

    void failed(EurekaPeerView.Link how, String why, long now) {
        if (failures++ == 0) {
            failingSince = now;
        }
        if (link != how || !detail.equals(why)) {
            log.atLevel(link == how ? Level.DEBUG : Level.WARN).log("Eureka server {}: {}", address, why);
        }
        link = how;
        detail = why;
    }

    /** Records an accepted batch. Returns how long batches had failed before it. */
    Duration accepted(long now) {
        Duration outage = failures == 0 ? Duration.ZERO : Duration.ofNanos(now - failingSince);
        if (failures > 0) {
            log.info("Eureka server {} accepts batches again", address);
        }
        failures = 0;
        acceptedAt = Optional.of(now);
        link = EurekaPeerView.Link.UP;
        detail = "";
        return outage;
    }

    /** Shows the result of a full comparison until a batch was answered. {@code failure} is empty on success. */
    void compared(String failure) {
        if (link == EurekaPeerView.Link.NEW) {
            link = failure.isEmpty() ? EurekaPeerView.Link.UP : link;
            detail = failure;
        }
    }

    /**
     * Returns the pause before the next attempt. It doubles with each failure. Random jitter shortens it by up to half,
     * so that nodes which lost a server at the same time do not return at the same time.
     */
    Duration retryDelay(RandomGenerator random) {
        long nanos = Math.min(FIRST_RETRY.toNanos() << Math.min(failures - 1, 16), LONGEST_RETRY.toNanos());
        return Duration.ofNanos(failures <= 1 ? nanos : (long) (nanos * (1 - random.nextDouble() / 2)));
    }

    EurekaPeerView view(long now, int queued, EurekaPeerView.Comparison comparison) {
        return new EurekaPeerView(
                address,
                link,
                detail,
                acceptedAt.map(at -> Duration.ofNanos(now - at)),
                queued,
                comparison,
                batches,
                bytesSent,
                bytesReceived,
                Map.copyOf(items),
                Map.copyOf(itemFailures),
                Map.copyOf(refusals),
                Map.copyOf(events));
    }
}
