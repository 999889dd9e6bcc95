package io.rollcall.server.protocol.metrics;

import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;

/** The shares of the heap budget. */
record HeapMetrics(HeapBudget budget) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        page.gauge("registry_heap_budget_bytes", "Heap for all that callers can make the node keep; follows from -Xmx")
                .add(budget.limitBytes());
        Metric used =
                page.gauge("registry_heap_share_used_bytes", "Estimated heap that a share of the budget uses", "share");
        Metric capacity =
                page.gauge("registry_heap_share_capacity_bytes", "Size to which that share can grow now", "share");
        Metric refusals = page.counter("registry_heap_refusals_total", "Refusals because that share was full", "share");
        for (Share share : Share.values()) {
            used.add(budget.used(share), share.label());
            capacity.add(budget.capacity(share), share.label());
            refusals.add(budget.refusals(share), share.label());
        }
    }
}
