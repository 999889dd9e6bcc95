package io.rollcall.server.protocol.metrics;

import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.http.route.RouteTimes;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;

/** Number and duration of the requests of each route. */
record RequestMetrics(RequestTimes times) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Metric requests = page.histogram(
                "registry_requests_seconds",
                "Time from the head of a request to the end of its answer, by route and status",
                "op",
                "code",
                "source");
        times.byRoute().forEach((label, route) -> {
            for (RouteTimes.Series series : route.series()) {
                String source = series.isFromPeer() ? "peer" : "client";
                requests.add(series.times(), label, String.valueOf(series.status()), source);
            }
        });
    }
}
