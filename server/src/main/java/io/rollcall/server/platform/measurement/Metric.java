package io.rollcall.server.platform.measurement;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * One metric with its current samples.
 *
 * @param name as Prometheus stores it: that of a counter ends with {@code _total}
 */
public record Metric(String name, Type type, String meaning, List<String> labels, List<DataPointSnapshot> samples) {
    public enum Type {
        GAUGE,
        COUNTER,
        HISTOGRAM,
        SUMMARY
    }

    public Metric(String name, Type type, String meaning, List<String> labels) {
        this(name, type, meaning, labels, new ArrayList<>());
    }

    /** Adds a sample with the values of all labels, which must never contain the id of an instance. */
    public Metric add(double value, String... values) {
        samples.add(
                type == Type.COUNTER
                        ? new CounterDataPointSnapshot(value, labels(values), null, 0)
                        : new GaugeDataPointSnapshot(value, labels(values), null));
        return this;
    }

    /** Adds a whole number. Prometheus stores every value as a double, which is exact up to 2^53. */
    public Metric add(long value, String... values) {
        return add((double) value, values);
    }

    /** Adds a histogram with the values of all labels. */
    public void add(TimeHistogram times, String... values) {
        ClassicHistogramBuckets buckets = ClassicHistogramBuckets.of(TimeHistogram.LIMITS, times.counts());
        samples.add(new HistogramDataPointSnapshot(buckets, times.seconds(), labels(values), Exemplars.EMPTY, 0));
    }

    /** Adds the number of events and the sum of their values. */
    public void addTotals(long count, double sum, String... values) {
        samples.add(new SummaryDataPointSnapshot(count, sum, Quantiles.EMPTY, labels(values), Exemplars.EMPTY, 0));
    }

    private Labels labels(String... values) {
        return Labels.of(labels, List.of(values));
    }

    MetricSnapshot snapshot() {
        MetricMetadata metadata = new MetricMetadata(name.replaceFirst("_total$", ""), meaning);
        return switch (type) {
            case GAUGE -> new GaugeSnapshot(metadata, samplesOf(GaugeDataPointSnapshot.class));
            case COUNTER -> new CounterSnapshot(metadata, samplesOf(CounterDataPointSnapshot.class));
            case HISTOGRAM -> new HistogramSnapshot(metadata, samplesOf(HistogramDataPointSnapshot.class));
            case SUMMARY -> new SummarySnapshot(metadata, samplesOf(SummaryDataPointSnapshot.class));
        };
    }

    private <S extends DataPointSnapshot> List<S> samplesOf(Class<S> kind) {
        return samples.stream().map(kind::cast).toList();
    }
}
