package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Kills or freezes the leader during writes and measures the time until another node commits one. The writer alternates
 * between the two remaining nodes and pauses for a few milliseconds after each refusal. At the end, all nodes must have
 * every acknowledged write.
 */
final class LeaderLoss {
    private static final Duration RETRY_DELAY = Duration.ofMillis(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int WRITES_BEFORE = 100;

    private final RollcallGroup group;
    private final Fault fault;
    private final Fleet fleet = new Fleet(5, 100);
    /** The timestamp of the last acknowledged write, by instance. */
    private final Map<Integer, Long> acknowledged = new TreeMap<>();

    private long writes;

    /** What happens to the leader. */
    enum Fault {
        /** Its connections end, and its port refuses new ones. */
        KILL("kill -9"),
        /** Its connections stay open and silent, as after the loss of its network or power. */
        FREEZE("kill -STOP");

        private final String command;

        Fault(String command) {
            this.command = command;
        }
    }

    private LeaderLoss(RollcallGroup group, Fault fault) {
        this.group = group;
        this.fault = fault;
    }

    static void run(ConsensusSettings settings, TableReport report) throws IOException {
        Fault fault = settings.fault();
        Disk.describe(settings.directory());
        Table table = report.table("failover", "try", "killed", "ms", "refused", "answered by");
        List<Double> millis = new ArrayList<>();
        try (RollcallGroup group = RollcallGroup.start(
                settings.server(), settings.jvm(), settings.directory(), RollcallGroup.Members.ALL)) {
            LeaderLoss failover = new LeaderLoss(group, fault);
            group.wake(failover.fleet.instance(0));
            for (int i = 0; i < settings.tries(); i++) {
                millis.add(failover.once(i, table));
            }
            failover.requireNothingLost();
        }
        table.print();
        Spread spread = Spread.of(millis);
        Figures.say("all, in the order of the tries, ms: %s", Figures.list(millis));
        Figures.below(
                fault.command + " of the leader to the next committed write, median", spread.median() / 1e3, 1, "s");
        Figures.below("the same, worst of " + millis.size(), spread.most() / 1e3, 1, "s");
        report.table("summary", "median ms", "worst ms").row(spread.median(), spread.most());
    }

    private double once(int number, Table table) throws IOException {
        for (int i = 0; i < WRITES_BEFORE; i++) {
            Server node = group.nodes().get(i % group.nodes().size());
            if (!write(node)) {
                throw new IOException("a write was refused while all run, at " + node.name());
            }
        }
        Server leader = group.awaitLeader();
        String name = group.names().get(group.nodes().indexOf(leader));
        List<Server> survivors =
                group.nodes().stream().filter(node -> !node.equals(leader)).toList();
        long killed = System.nanoTime();
        if (fault == Fault.KILL) {
            group.cluster().kill(name);
        } else {
            leader.process().signal("STOP");
        }
        int refused = 0;
        while (!write(survivors.get(refused % survivors.size()))) {
            refused++;
            if (System.nanoTime() - killed > TIMEOUT.toNanos()) {
                throw new IOException("no write was committed for " + TIMEOUT.toSeconds() + " s");
            }
            Pace.pause(RETRY_DELAY);
        }
        double millis = (System.nanoTime() - killed) / 1e6;
        table.row(
                number + 1,
                leader.name(),
                millis,
                refused,
                survivors.get(refused % survivors.size()).name());
        if (fault == Fault.FREEZE) {
            group.cluster().kill(name);
        }
        group.cluster().start(List.of(name));
        return millis;
    }

    /** Registers the next instance again. Returns whether that was acknowledged. */
    private boolean write(Server node) {
        writes++;
        int number = (int) (writes % fleet.size());
        LoadRequest request =
                LoadRequest.registerPersistent(fleet.instance(number).withLastDirtyTimestamp(Fleet.DIRTY + writes));
        boolean done = node.status(request.bytes()) == request.expected();
        if (done) {
            acknowledged.put(number, Fleet.DIRTY + writes);
        }
        return done;
    }

    private void requireNothingLost() throws IOException {
        group.awaitLeader();
        for (Server node : group.nodes()) {
            for (Map.Entry<Integer, Long> each : acknowledged.entrySet()) {
                Instance instance = fleet.instance(each.getKey());
                long stored = node.read(LoadRequest.path(instance))
                        .json()
                        .at("/instance/lastDirtyTimestamp")
                        .asLong();
                if (stored < each.getValue()) {
                    throw new IOException(
                            instance.key() + " at " + node.name() + " is older than the acknowledged write");
                }
            }
        }
        Figures.say("all nodes have what was acknowledged of %d instances", acknowledged.size());
    }
}
