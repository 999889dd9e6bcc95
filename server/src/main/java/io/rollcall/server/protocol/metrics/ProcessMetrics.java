package io.rollcall.server.protocol.metrics;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/** The JVM and its process, under those names of Prometheus' own libraries that Micrometer lacks. */
record ProcessMetrics() implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Metric buffers = page.gauge("jvm_buffer_pool_used_bytes", "Memory of buffers outside the heap", "pool");
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            buffers.add(pool.getMemoryUsed(), pool.getName());
        }
        Metric collections = page.summary("jvm_gc_collection_seconds", "Time of garbage collections", "gc");
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            collections.addTotals(
                    collector.getCollectionCount(), collector.getCollectionTime() / 1e3, collector.getName());
        }
        page.gauge("jvm_threads_current", "Running threads")
                .add(ManagementFactory.getThreadMXBean().getThreadCount());
        Metric cpu = page.counter("process_cpu_seconds_total", "CPU time of this process");
        Metric open = page.gauge("process_open_fds", "Open file descriptors, including connections");
        Metric most = page.gauge("process_max_fds", "Limit of open file descriptors");
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            cpu.add(system.getProcessCpuTime() / 1e9);
            if (system instanceof UnixOperatingSystemMXBean unix) {
                open.add(unix.getOpenFileDescriptorCount());
                most.add(unix.getMaxFileDescriptorCount());
            }
        }
    }
}
