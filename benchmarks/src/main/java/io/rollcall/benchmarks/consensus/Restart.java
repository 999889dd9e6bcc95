package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.ClassArchive;
import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.UnexpectedAnswerException;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Links;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Kills all nodes of a group with many persistent entries and starts them again. Measures how long each takes until it
 * is ready, and until it shows all entries: once from the snapshot and log that it happens to have, and once from a
 * snapshot alone.
 */
final class Restart {
    private static final int WRITERS = 128;
    private static final int BATCH = 2_000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Little metadata, as fixed addresses have. */
    private static final Map<String, String> SMALL_METADATA = Map.of("zone", "eu-central-1a");

    private final ConsensusSettings settings;
    private final List<String> jvm;
    private final List<Instance> instances;
    private final Table table;

    private Restart(ConsensusSettings settings, List<String> jvm, Table table) {
        this.settings = settings;
        this.jvm = jvm;
        this.instances = Fleet.of(settings.entries()).all().stream()
                .map(instance -> instance.withMetadata(SMALL_METADATA).withLinks(Links.NONE))
                .toList();
        this.table = table;
    }

    /** Nodes that restart have a class archive from an earlier run. */
    static void run(ConsensusSettings settings, TableReport report) throws IOException {
        Disk.describe(settings.directory());
        Table table = report.table(
                "restart",
                "nodes",
                "from",
                "entries",
                "ready s",
                "all shown s",
                "CPU s of a node",
                "MB on disk",
                "load");
        try (ClassArchive archive = ClassArchive.of(settings.server(), settings.flags())) {
            Restart restart = new Restart(settings, archive.with(settings.jvm()), table);
            restart.measure(RollcallGroup.Members.ALONE);
            restart.measure(RollcallGroup.Members.ALL);
        }
        table.print();
    }

    private void measure(RollcallGroup.Members members) throws IOException {
        try (RollcallGroup group = RollcallGroup.start(settings.server(), jvm, settings.directory(), members)) {
            group.wake(instances.get(0));
            fill(group);
            group.awaitLeader();
            measure(group, "last snapshot and log");
            for (Server node : group.nodes()) {
                HttpConnection.exchange(node.port(), HttpConnection.post("/api/v1/raft/snapshot", "", ""))
                        .expect(200, "a snapshot");
            }
            measure(group, "new snapshot");
        }
    }

    /** One restart of all nodes: times of the slowest one, and means of all. */
    private record Round(double ready, double shown, double cpu, double diskMegabytes) {}

    private void measure(RollcallGroup group, String origin) throws IOException {
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < settings.rounds(); i++) {
            for (Server node : group.nodes()) {
                Figures.say("%s before: %s", node.name(), RaftStatus.of(node).numbers());
            }
            rounds.add(restart(group));
        }
        table.row(
                group.names().size(),
                origin,
                instances.size(),
                Spread.of(rounds, Round::ready).text(),
                Spread.of(rounds, Round::shown).text(),
                Spread.of(rounds, Round::cpu).text(),
                Spread.of(rounds, Round::diskMegabytes).text(),
                Figures.loadAverage());
    }

    private void fill(RollcallGroup group) throws IOException {
        long started = System.nanoTime();
        for (int from = 0; from < instances.size(); from += BATCH) {
            List<Instance> some = instances.subList(from, Math.min(from + BATCH, instances.size()));
            Pace.await("a quorum", TIMEOUT, Duration.ZERO, () -> isRegistered(group, some));
        }
        double seconds = (System.nanoTime() - started) / 1e9;
        Figures.say(
                "registered %d persistent entries of %d bytes in %.1f s, %.0f/s",
                instances.size(), Workload.value(instances.get(0)).length, seconds, instances.size() / seconds);
    }

    /** Returns false if there was temporarily no quorum, which is not what is measured here. */
    private static boolean isRegistered(RollcallGroup group, List<Instance> some) throws IOException {
        try {
            group.register(WRITERS, some);
            return true;
        } catch (UnexpectedAnswerException refused) {
            if (refused.status() != 503) {
                throw refused;
            }
            Figures.say("%s", String.valueOf(refused.getMessage()));
            return false;
        }
    }

    /** Kills all nodes, starts them, and checks them at intervals until each is ready and shows all entries. */
    private Round restart(RollcallGroup group) throws IOException {
        group.names().forEach(group.cluster()::kill);
        Map<Server, Long> started = new LinkedHashMap<>();
        for (String name : group.names()) {
            long now = System.nanoTime();
            started.put(group.cluster().launch(name), now);
        }
        Map<Server, Double> ready = new HashMap<>();
        Map<Server, Double> shown = new HashMap<>();
        byte[] lastEntry = HttpConnection.get(LoadRequest.path(instances.getLast()));
        started.keySet().forEach(Server::awaitListening);
        Pace.await("all nodes to show all entries", TIMEOUT, POLL_INTERVAL, () -> {
            for (Map.Entry<Server, Long> each : started.entrySet()) {
                Server node = each.getKey();
                if (!ready.containsKey(node) && node.status(HttpConnection.get("/health/ready")) == 200) {
                    ready.put(node, (System.nanoTime() - each.getValue()) / 1e9);
                }
                if (!shown.containsKey(node)
                        && node.status(lastEntry) == 200
                        && RaftStatus.of(node).number("entries") == instances.size()) {
                    shown.put(node, (System.nanoTime() - each.getValue()) / 1e9);
                }
            }
            return ready.size() + shown.size() == 2 * started.size();
        });
        double cpu = 0;
        double megabytes = 0;
        for (String name : group.names()) {
            Server node = group.cluster().node(name);
            cpu += node.cpuMillis() / 1e3 / started.size();
            megabytes += group.diskBytes(name) / 1e6 / started.size();
            node.awaitShown(instances.size());
        }
        Round round = new Round(Collections.max(ready.values()), Collections.max(shown.values()), cpu, megabytes);
        Figures.say("%d nodes: %s", started.size(), round);
        return round;
    }
}
