package io.rollcall.server.platform.http.route;

import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.measurement.LimitHits;
import java.util.Collections;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** How long requests took since the start, by the label of their route, and how many exceeded a limit. */
public final class RequestTimes {
    /** The label of requests without a route. */
    public static final String UNMATCHED = "unmatched";

    private final ConcurrentSkipListMap<String, RouteTimes> routes = new ConcurrentSkipListMap<>();
    /** Requests for which no worker was free, and connections whose request head took too long. */
    public final LimitHits refusals = new LimitHits();

    /**
     * The times of a route, which are empty at first.
     *
     * @param bodyLimit the limit for which the route answers 413
     */
    public RouteTimes of(String label, BodyLimit bodyLimit) {
        return routes.computeIfAbsent(label, _ -> new RouteTimes(bodyLimit));
    }

    /** The number of requests that were refused because of a limit. */
    public long limitHits(Key<?> limit) {
        return refusals.of(limit)
                + routes.values().stream()
                        .mapToLong(route -> route.limitHits(limit))
                        .sum();
    }

    public SortedMap<String, RouteTimes> byRoute() {
        return Collections.unmodifiableSortedMap(routes);
    }
}
