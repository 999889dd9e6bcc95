package io.rollcall.server.protocol.metrics;

import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.eureka.servers.EurekaMetrics;
import io.rollcall.server.protocol.peers.ClusterMetrics;
import java.time.InstantSource;
import java.util.function.Supplier;

/** The metrics from the {@link ClusterReport}, which is made once for all of them because it reads every lease. */
record ReportMetrics(Supplier<ClusterReport> cluster, InstantSource wall) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        ClusterReport report = cluster.get();
        new ClusterMetrics(report.view()).read(page);
        new EurekaMetrics(report.eureka()).read(page);
        new CertificateMetrics(report.tls(), wall).read(page);
    }
}
