package io.rollcall.server.protocol.metrics;

import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.http.route.RouteTimes;
import io.rollcall.server.platform.logging.LogState;
import io.rollcall.server.platform.logging.StandardStreams;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.platform.release.Commit;
import io.rollcall.server.platform.release.Release;
import io.rollcall.server.platform.tls.TlsReport;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** The node itself: its version, readiness, settings, requests, certificates and heap budget. */
record NodeMetrics(NodeContext node) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Commit commit = Commit.OF_THIS_BUILD.orElse(new Commit("", ""));
        page.gauge(
                        "registry_build_info",
                        "Always 1; the labels identify the build",
                        "version",
                        "java",
                        "commit",
                        "commit_date")
                .add(1, Release.VERSION, Runtime.version().toString(), commit.id(), commit.date());
        page.gauge("registry_ready", "1 if this node is ready for clients")
                .add(node.notReadyBecause().isEmpty() ? 1 : 0);
        page.gauge(
                        "registry_unresolved_hosts",
                        "Host names of peers, members, Eureka servers and remotes that do not resolve")
                .add(node.environment().hosts().failures().size());
        readSettings(page);
        readRequests(page, node.http().times());
        readCertificates(page, node.report().tls());
        readHeap(page, node.budget());
        readLog(page, StandardStreams.state());
    }

    private void readSettings(MetricPage page) {
        Metric gauge = page.gauge(
                "registry_settings_not_in_effect", "Settings and health checks that have no effect", "cause");
        List<IneffectiveSetting> found = node.notInEffect(namespace -> true);
        for (IneffectiveSetting.Cause cause : IneffectiveSetting.Cause.values()) {
            gauge.add(found.stream().filter(each -> each.cause() == cause).count(), cause.label());
        }
    }

    private static void readRequests(MetricPage page, RequestTimes times) {
        Metric requests = page.histogram(
                "registry_requests_seconds", "Request duration, by route and status", "op", "code", "source");
        times.byRoute().forEach((label, route) -> {
            for (RouteTimes.Series series : route.series()) {
                String source = series.isFromPeer() ? "peer" : "client";
                requests.add(series.times(), label, String.valueOf(series.status()), source);
            }
        });
    }

    private void readCertificates(MetricPage page, TlsReport tls) {
        Metric expiry = page.gauge(
                "registry_tls_certificate_expiry_seconds",
                "Time until 00:00 UTC of the day on which the server or raft certificate expires",
                "use");
        tls.certificate().ifPresent(certificate -> expiry.add(secondsUntil(certificate.end()), "server"));
        tls.raftEnd().ifPresent(end -> expiry.add(secondsUntil(end), "raft"));
        page.gauge(
                        "registry_tls_warnings",
                        "Certificates that expire soon, lack a name of this node, or failed to reload")
                .add(tls.warnings().size());
    }

    private long secondsUntil(LocalDate day) {
        return Duration.between(
                        node.environment().wall().instant(),
                        day.atStartOfDay(ZoneOffset.UTC).toInstant())
                .toSeconds();
    }

    private static void readHeap(MetricPage page, HeapBudget budget) {
        page.gauge("registry_heap_budget_bytes", "Heap that clients may use, derived from -Xmx")
                .add(budget.limitBytes());
        Metric used =
                page.gauge("registry_heap_share_used_bytes", "Estimated heap that a share of the budget uses", "share");
        Metric capacity =
                page.gauge("registry_heap_share_capacity_bytes", "Size to which that share can grow now", "share");
        Metric refusals =
                page.counter("registry_heap_refusals_total", "Rejections because that share was full", "share");
        for (Share share : Share.values()) {
            used.add(budget.used(share), share.label());
            capacity.add(budget.capacity(share), share.label());
            refusals.add(budget.refusals(share), share.label());
        }
    }

    private static void readLog(MetricPage page, LogState log) {
        page.gauge("registry_log_blocked", "1 if a write to standard error or standard output has waited for 5 s")
                .add(log.blocked() ? 1 : 0);
        page.counter("registry_log_dropped_lines_total", "Lines dropped because the log was not read in time")
                .add(log.droppedLines());
    }
}
