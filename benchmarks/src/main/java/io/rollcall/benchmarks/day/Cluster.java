package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.compare.Reference;
import io.rollcall.benchmarks.load.LoadRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The servers of one side. */
abstract class Cluster implements AutoCloseable {
    /** A request that Prometheus or the page repeats. A watch is repeated only if its stream ends. */
    record Poll(Server node, LoadRequest request, Duration pause) {}

    /** Contains the nodes' files and logs. */
    final Path folder;

    final List<Server> nodes = new ArrayList<>();
    final List<Poll> polls = new ArrayList<>();

    Cluster(Path folder) {
        this.folder = folder;
    }

    abstract void startRollcall(Path jar, List<String> flags, String setting) throws IOException;

    abstract void startEureka(Reference reference, List<String> flags, Map<String, String> properties);

    /** Waits until each node lists this number of instances, all of them UP. */
    abstract void awaitListed(int instances) throws IOException;

    abstract boolean hasTls();

    /** Adds the login of the fleet's clients to a request. */
    abstract LoadRequest asClient(LoadRequest request);

    /** Bytes between the nodes so far. */
    abstract long carried();

    final void checkRunning(Server node) throws IOException {
        if (!node.process().isAlive()) {
            throw new IOException(node.name() + " has ended, perhaps for lack of heap. The logs are in " + folder);
        }
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.process().kill());
    }
}
