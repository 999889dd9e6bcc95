package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.compare.Reference;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** One server without TLS and logins. */
final class PlainNode extends Cluster {
    PlainNode(Path folder) throws IOException {
        super(Files.createDirectory(folder));
    }

    @Override
    void startRollcall(Path jar, List<String> flags, String setting) throws IOException {
        var log = ProcessBuilder.Redirect.to(folder.resolve("node.log").toFile());
        nodes.add(Server.rollcall("Rollcall", Ports.free(), jar, flags, log, List.of(setting, "--data-dir=" + folder)));
    }

    @Override
    void startEureka(Reference reference, List<String> flags, Map<String, String> properties) {
        nodes.add(reference.start(flags, Ports.free(), properties));
    }

    /** Reads no list to see an empty server, because Eureka would render that list again every 30 s from then on. */
    @Override
    void awaitListed(int instances) throws IOException {
        Server node = nodes.get(0);
        Pace.await(node.name() + " to answer", Duration.ofMinutes(5), Duration.ofMillis(200), () -> {
            checkRunning(node);
            return node.status(HttpConnection.get("/eureka/apps/NONE/none")) == 404;
        });
        if (instances > 0) {
            node.awaitShown(instances);
        }
    }

    @Override
    boolean hasTls() {
        return false;
    }

    @Override
    LoadRequest asClient(LoadRequest request) {
        return request;
    }

    @Override
    long carried() {
        return 0;
    }
}
