package io.rollcall.benchmarks.footprint;

import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.ProcessUsage;
import io.rollcall.benchmarks.footprint.Product.Member;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The processes of one product's nodes. */
final class RunningCluster implements AutoCloseable {
    final Product product;
    private final List<Member> members;
    private final List<TestProcess> processes = new ArrayList<>();

    RunningCluster(Product product, int size) {
        this.product = product;
        this.members = Member.free(size);
    }

    /** Starts all nodes at once, with a new folder below {@code parent}. Returns the seconds until all are ready. */
    double start(Path parent) throws IOException {
        Path folder = Files.createTempDirectory(parent, "cluster");
        long begin = System.nanoTime();
        for (Member member : members) {
            processes.add(
                    TestProcess.start(product.node(member, members, folder).redirectErrorStream(true), line -> {}));
        }
        for (Member member : members) {
            Pace.await(member.url() + " is ready", Duration.ofMinutes(2), Duration.ofMillis(50), () -> isReady(member));
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    private boolean isReady(Member member) {
        TestProcess process = processes.get(members.indexOf(member));
        if (!process.isAlive()) {
            throw new IllegalStateException("a node has ended: " + process.output());
        }
        try {
            HttpURLConnection http = (HttpURLConnection)
                    URI.create(member.url() + product.readyPath()).toURL().openConnection(Proxy.NO_PROXY);
            http.setReadTimeout(10_000);
            int status = http.getResponseCode();
            http.disconnect();
            return status == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    Member first() {
        return members.get(0);
    }

    /** Processor time of all nodes so far. */
    long cpuMillis() {
        return processes.stream()
                .mapToLong(process -> new ProcessUsage(process.pid()).cpuMillis())
                .sum();
    }

    /** Mean resident memory of a node. */
    double residentMib() {
        return processes.stream()
                .mapToDouble(process -> new ProcessUsage(process.pid()).residentMib())
                .average()
                .orElseThrow();
    }

    void stop() {
        processes.forEach(TestProcess::stop);
    }

    @Override
    public void close() {
        processes.forEach(TestProcess::close);
    }
}
