package io.rollcall.benchmarks.footprint;

import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.footprint.Product.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The processes of one product's nodes. */
final class RunningCluster implements AutoCloseable {
    final Product product;
    private final List<Member> members;
    private final List<Server> nodes = new ArrayList<>();

    RunningCluster(Product product, int size) {
        this.product = product;
        this.members = Member.free(size);
    }

    /** Starts all nodes at once, with a new folder below {@code parent}. Returns the seconds until all are ready. */
    double start(Path parent) throws IOException {
        Path folder = Files.createTempDirectory(parent, "cluster");
        long begin = System.nanoTime();
        for (Member member : members) {
            ProcessBuilder program = product.node(member, members, folder).redirectErrorStream(true);
            nodes.add(Server.start(member.url(), member.http(), program));
        }
        for (Server node : nodes) {
            node.awaitAnswer(product.readyPath(), Duration.ofMillis(50));
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    Member first() {
        return members.get(0);
    }

    /** Processor time of all nodes so far. */
    long cpuMillis() {
        return Server.cpuMillis(nodes);
    }

    /** Mean resident memory of a node. */
    double residentMib() {
        return nodes.stream()
                .mapToDouble(node -> node.usage().residentMib())
                .average()
                .orElseThrow();
    }

    void stop() {
        nodes.forEach(node -> node.process().stop());
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.process().close());
    }
}
