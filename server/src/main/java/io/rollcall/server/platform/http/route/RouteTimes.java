package io.rollcall.server.platform.http.route;

import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.measurement.TimeHistogram;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How long the requests of one route took, by status and source. Counting takes no lock and allocates nothing, because
 * it is a part of each renewal.
 */
public final class RouteTimes {
    private final BodyLimit bodyLimit;
    /** Replaced by a longer copy when a status occurs for the first time. */
    private volatile Series[] all = {};

    RouteTimes(BodyLimit bodyLimit) {
        this.bodyLimit = bodyLimit;
    }

    /**
     * The times of the requests with the same status and kind of sender.
     *
     * @param isFromPeer whether other nodes or Eureka servers sent the requests
     */
    public record Series(int status, boolean isFromPeer, TimeHistogram times) {}

    public void add(int status, boolean isFromPeer, long nanos) {
        TimeHistogram known = find(status, isFromPeer);
        (known == null ? create(status, isFromPeer) : known).add(nanos);
    }

    private @Nullable TimeHistogram find(int status, boolean isFromPeer) {
        for (Series series : all) {
            if (series.status == status && series.isFromPeer == isFromPeer) {
                return series.times;
            }
        }
        return null;
    }

    private synchronized TimeHistogram create(int status, boolean isFromPeer) {
        TimeHistogram other = find(status, isFromPeer);
        if (other != null) {
            return other;
        }
        TimeHistogram created = new TimeHistogram();
        Series[] more = Arrays.copyOf(all, all.length + 1);
        more[more.length - 1] = new Series(status, isFromPeer, created);
        all = more;
        return created;
    }

    /** The number of requests whose body was refused because of a limit. */
    long limitHits(Key<?> limit) {
        if (limit.equals(Keys.LIMIT_BODY_TIME)) {
            return count(408);
        }
        return limit.equals(bodyLimit.key()) ? count(413) : 0;
    }

    private long count(int status) {
        return Stream.of(all)
                .filter(series -> series.status == status)
                .mapToLong(series -> series.times.count())
                .sum();
    }

    public List<Series> series() {
        return List.of(all);
    }
}
