package io.rollcall.server.conformance.readers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.conformance.readers.clients.Claim;
import io.rollcall.server.conformance.readers.clients.DirectWriter;
import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.clients.ListReader;
import io.rollcall.server.conformance.readers.clients.NacosSdk;
import io.rollcall.server.conformance.readers.clients.NodeChoice;
import io.rollcall.server.conformance.readers.crashes.Crash;
import io.rollcall.server.conformance.readers.crashes.InstancePorts;
import io.rollcall.server.conformance.readers.crashes.OperatorView;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.network.PortConnector.Result;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One run: a cluster, its writers and readers, and faults one after the other. In each second, an {@link InstanceAction} may
 * happen, the writers renew, the clock moves, and {@link Truth} checks the list of each reader.
 */
final class FaultRun implements AutoCloseable {
    /** Shorter than the default, to keep the test short. */
    static final int RESTART_GRACE_SECONDS = 20;

    /** Seconds from the end of a fault until all lists are true. The slowest client renews every 10 s. */
    private static final int SOON = 12;

    /** Seconds after that, in which the instances that died in the fault must go. */
    private static final int CALM = 32;

    /** The longest lease of a client that sends renewals, in seconds. */
    static final int LEASE = 30;

    /** A node asks witnesses together with the connect that follows a failed one, which may take 2 s to fail. */
    private static final int WITNESS_SECONDS = 4;

    private static final int WRITERS_OF_A_KIND = 3;
    private static final int SECONDS_PER_ACTION = 4;

    /** Deaths at this distance in seconds never set off self-preservation. */
    private static final int SECONDS_PER_CRASH = 25;

    /**
     * How many cancels late registrations may undo in one fault. These instances expire together, so more of them could
     * set off self-preservation with the crashes of that minute.
     */
    private static final int UNDONE_CANCELS = 2;

    private static final int LONGEST_START_SECONDS = 30;

    final VirtualCluster cluster;
    final Truth truth;
    final InstancePorts ports = new InstancePorts();

    private final Random random;

    /** Chooses how clients connect and crash. It is separate, so that the runs that once failed keep their actions. */
    private final Random variants;

    /** New gRPC writers take these in turn. */
    private final List<NacosSdk> sdks;

    private final List<String> events = new ArrayList<>();
    private final List<InstanceWriter> writers = new ArrayList<>();
    private final List<ListReader> readers = new ArrayList<>();
    private final Map<ListReader, ListReader.Listing> lastLists = new HashMap<>();
    private final Map<InstanceWriter, VirtualNode> lastNodes = new HashMap<>();
    private final List<InstanceWriter> otherApplications = new ArrayList<>();

    /** The nodes that have been on the larger side of a split in this fault. */
    private final Set<VirtualNode> largerSide = new HashSet<>();

    /** The last second in which the first node could not call the second one. */
    private final Map<List<VirtualNode>, Long> blockedAt = new HashMap<>();

    private boolean readersAreOffline;
    private int witnessSeconds;
    private long calmSince;
    private long nextCrashAt;
    private int undoneCancels;
    private int addresses;
    private int grpcWriters;

    FaultRun(long seed, List<NacosSdk> sdks, Path folder) {
        this.sdks = sdks;
        random = new Random(new SplittableRandom(seed).nextLong());
        variants = new Random(new SplittableRandom(~seed).nextLong());
        cluster = newCluster(folder, random.nextLong(), this::note).set("health.ephemeral=true");
        truth = new Truth(cluster::second);
    }

    /** Creates three nodes with all protocols. */
    static VirtualCluster newCluster(Path folder, long seed, Consumer<String> events) {
        VirtualCluster cluster = new VirtualCluster(folder, 3, new VirtualTime().withoutThreadSwitches(), seed, events);
        cluster.members().forEach(VirtualNode::serveAllProtocols);
        return cluster.set("proxies.restart-grace=" + RESTART_GRACE_SECONDS + "s");
    }

    void run(List<ClusterFault> faults) {
        cluster.members().forEach(VirtualNode::start);
        passUntilReady();
        for (InstanceWriter.Kind kind : InstanceWriter.Kind.values()) {
            for (int i = 0; i < WRITERS_OF_A_KIND; i++) {
                start(kind, cluster.members().get(i % cluster.members().size()));
            }
        }
        readers.addAll(ListReader.ofEachKind(cluster));
        sdks.stream()
                .filter(sdk -> sdk != NacosSdk.JAVA)
                .forEach(sdk -> readers.add(sdk.reader(stayAt(cluster.members().get(sdks.indexOf(sdk))), "public")));
        for (ClusterFault fault : faults) {
            drainOneOfEachKind();
            assertThat(lastLists).as("the readers that have a list").containsOnlyKeys(readers);
            note("=== " + fault);
            fault.script.accept(this);
            pass(CALM, CALM);
            checkOperators();
        }
        passQuietly(Truth.LAG);
    }

    void checkOperators() {
        runningNodes().forEach(node -> truth.check(node, OperatorView.at(node)));
    }

    /** Returns when all readers have all changes. */
    void drainOneOfEachKind() {
        shuffled(writers).forEach(writer -> InstanceAction.DRAIN.run(this, writer));
        passQuietly(Truth.LAG + 1);
    }

    /** Runs a fault and the recovery from it. No change follows the fault, because that would repair a stale list. */
    void disturb(Runnable fault) {
        truth.faultBegins();
        undoneCancels = 0;
        fault.run();
        passUntilReady();
        note("the fault has ended");
        passQuietly(SOON);
        truth.faultIsOver(cluster.members().stream().filter(VirtualNode::isDown).toList());
        largerSide.clear();
        calmSince = cluster.second();
        note("all lists must be true again");
    }

    /** Lets a random number of seconds pass, with random actions. */
    void pass(int least, int most) {
        for (int left = random.nextInt(least, most + 1); left > 0; left--) {
            if (random.nextInt(SECONDS_PER_ACTION) == 0) {
                act(any(List.of(InstanceAction.values())));
            }
            passQuietly(1);
        }
    }

    void passQuietly(int seconds) {
        for (int i = 0; i < seconds; i++) {
            writers.forEach(this::tick);
            otherApplications.forEach(InstanceWriter::tick);
            passSecond();
        }
    }

    void passWithoutWriters(int seconds) {
        note("all writers lose the nodes for " + seconds + " s");
        for (int i = 0; i < seconds; i++) {
            passSecond();
        }
    }

    private void passSecond() {
        ports.attachTo(cluster);
        cluster.passSecond();
        noteLinks();
        largerSide.forEach(truth::missesRenewals);
        largerSide.forEach(peer -> sideOf(peer).forEach(node -> truth.meets(node, peer)));
        truth.tick();
        List<String> connects = ports.takeConnects();
        witnessSeconds = connects.stream().anyMatch(ports::fails) ? WITNESS_SECONDS : Math.max(0, witnessSeconds - 1);
        boolean needsWitness = witnessSeconds > 0;
        connects.forEach(address -> truth.checkConnect(address, needsWitness));
        readers.forEach(this::check);
    }

    private void noteLinks() {
        for (VirtualNode node : cluster.members()) {
            if (sideOf(node).size() == 2) {
                largerSide.add(node);
            }
            cluster.members().stream()
                    .filter(other -> !cluster.canCall(node, other))
                    .forEach(other -> blockedAt.put(List.of(node, other), cluster.second()));
        }
    }

    /** Just after a split, a node may still take itself for the home, and then keeps a renewal to itself. */
    private boolean passesRenewals(VirtualNode from, VirtualNode to) {
        Long blocked = blockedAt.get(List.of(from, to));
        return cluster.canCall(from, to) && (blocked == null || cluster.second() - blocked > Truth.LAG);
    }

    private List<VirtualNode> sideOf(VirtualNode node) {
        return cluster.members().stream()
                .filter(other -> cluster.callEachOther(node, other))
                .toList();
    }

    void passUntilReady() {
        for (int waited = 0; !runningNodes().stream().allMatch(FaultRun::isReady); waited++) {
            assertThat(waited).as("seconds until all nodes are ready").isLessThan(LONGEST_START_SECONDS);
            passQuietly(1);
        }
    }

    private static boolean isReady(VirtualNode node) {
        return node.isDamaged() || node.send("GET /health/ready").isGood();
    }

    private void tick(InstanceWriter writer) {
        writer.tick();
        writer.node().ifPresent(node -> {
            VirtualNode before = lastNodes.put(writer, node);
            if (before != null && !before.equals(node)) {
                note(writer + " moves from " + before + " to " + node);
                if (!cluster.callEachOther(before, node)) {
                    truth.changedSides(writer);
                }
            }
        });
    }

    private void check(ListReader reader) {
        for (ListReader.Listing list : readersAreOffline ? List.<ListReader.Listing>of() : reader.read()) {
            lastLists.put(reader, list);
            truth.check(reader, list, true);
        }
        ListReader.Listing kept = lastLists.get(reader);
        if (kept != null && !reader.isSentAway()) {
            truth.check(reader, kept, false);
        }
    }

    void isolate(VirtualNode node) {
        cluster.isolate(node);
        excuseUnknownRoutes();
    }

    /** Blocks either all calls to a node, or all calls from it. */
    void blockOneWay(VirtualNode node) {
        boolean isIncoming = random.nextBoolean();
        cluster.members().stream()
                .filter(peer -> !peer.equals(node))
                .forEach(peer -> cluster.blockCalls(isIncoming ? peer : node, isIncoming ? node : peer));
        excuseUnknownRoutes();
    }

    private void excuseUnknownRoutes() {
        writers.stream()
                .filter(writer -> writer.mayRenewAtUnusedNode(calmSince))
                .forEach(truth::changedSides);
    }

    /** Cuts all readers off for the time of this step. */
    void withoutReaders(Runnable step) {
        note("all readers lose their connections");
        readers.forEach(ListReader::disconnect);
        readersAreOffline = true;
        step.run();
        readersAreOffline = false;
    }

    /** Requires that the dead instances go or count as held, and then that they get no calls. Evicts them at the end. */
    void holdAndEvict() {
        if (!truth.halfRenews()) {
            note("less than half may count as renewing, so the nodes need not skip");
        }
        truth.deadMayBeHeld();
        int lease = sdks.stream().mapToInt(sdk -> sdk.leaseSeconds).reduce(LEASE, Math::max);
        passQuietly(lease + 2 * Truth.LAG);
        checkOperators();
        passQuietly(lease / 2 + Truth.LAG);
        checkOperators();
        note("the operator evicts what is held");
        runningNodes().forEach(VirtualNode::evictHeld);
        truth.heldAreEvicted();
    }

    void act(InstanceAction action) {
        action.run(this, any(writers));
    }

    InstanceWriter start(InstanceWriter.Kind kind, VirtualNode node) {
        return start(kind, node, newAddress());
    }

    private String newAddress() {
        addresses++;
        return "10.0." + addresses / 256 + "." + addresses % 256;
    }

    /** One of four Eureka clients is behind a proxy, and one keeps no connection. */
    InstanceWriter start(InstanceWriter.Kind kind, VirtualNode node, String address) {
        Random own = new Random(random.nextLong());
        if (kind == InstanceWriter.Kind.NACOS_GRPC) {
            return start(sdks.get(grpcWriters++ % sdks.size()).writer(address, stayAt(node)));
        }
        int variant = kind == InstanceWriter.Kind.EUREKA ? variants.nextInt(4) : 0;
        return start(
                variant == 0
                        ? kind.create(address, cluster, cluster.members().indexOf(node), own)
                        : new DirectWriter("ORDERS", address, stayAt(node), variant > 1));
    }

    InstanceWriter startDirect(VirtualNode node, boolean keepsConnection) {
        return start(new DirectWriter("ORDERS", newAddress(), stayAt(node), keepsConnection));
    }

    private NodeChoice stayAt(VirtualNode node) {
        return NodeChoice.sticky(cluster, cluster.members().indexOf(node));
    }

    private InstanceWriter start(InstanceWriter writer) {
        ports.set(writer.address, Result.ACCEPTED);
        writers.add(writer);
        truth.started(writer);
        writer.reportTo(new InstanceWriter.Listener() {
            @Override
            public void registered(Claim claim) {
                reachSide();
                truth.registered(
                        writer,
                        cluster.members().stream().filter(this::mayBecomeHome).toList());
            }

            // A paused node may get the registration too. A former home behind a split takes the instance back if the
            // record arrives while the new home still seems silent.
            private boolean mayBecomeHome(VirtualNode node) {
                return node.equals(writer.lastNode())
                        || !(node.isRunning() || node.isDown())
                        || (!passesRenewals(writer.lastNode(), node) && truth.mayBeHome(writer, node));
            }

            @Override
            public void renewed(boolean isAccepted) {
                reachSide();
                if (isAccepted) {
                    truth.renewed(writer);
                } else {
                    truth.refusedRenewal(writer);
                }
            }

            // The nodes to which the client's last home could not send its takeover. Each may keep one renewal to
            // itself.
            private final Set<VirtualNode> unaware = new HashSet<>();

            private void reachSide() {
                VirtualNode asked = writer.lastNode();
                boolean keepsRenewal = unaware.remove(asked)
                        && sideOf(asked).size() < cluster.members().size();
                for (VirtualNode other : cluster.members()) {
                    if (keepsRenewal ? other.equals(asked) : passesRenewals(asked, other)) {
                        truth.reached(writer, other);
                    }
                    if (!cluster.canCall(asked, other) && cluster.canCall(other, asked)) {
                        unaware.add(other);
                    }
                }
            }
        });
        writer.register();
        note(writer + " starts" + writer.node().map(first -> " at " + first).orElse(""));
        return writer;
    }

    /** Runs a step while another application renews with the address and port of this instance. That one must get calls. */
    void withOtherApplicationAt(InstanceWriter writer, Runnable step) {
        InstanceWriter other = new DirectWriter("BILLING", writer.address, stayAt(anyNode()), true);
        other.register();
        note(other + " starts at " + other.lastNode());
        otherApplications.add(other);
        truth.sharesAddress(writer);
        step.run();
        checkOperators();
        for (VirtualNode node : runningNodes()) {
            assertThat(node.send("GET /eureka/apps/BILLING").json().findValuesAsText("status"))
                    .as("%s at %s", other, node)
                    .containsExactly("UP");
        }
        otherApplications.remove(other);
        other.cancel();
    }

    void crashInAnyWay(InstanceWriter writer) {
        List<Crash> ways = List.of(Crash.values());
        crash(writer, ways.get(variants.nextInt(ways.size())));
    }

    /** Nodes can tell the ways apart only for a {@link DirectWriter}. */
    void crash(InstanceWriter writer, Crash how) {
        boolean isDirect = writer instanceof DirectWriter;
        remove(writer, "stops renewing" + (isDirect ? ": " + how : ""));
        ports.set(writer.address, how.port);
        truth.crashes(writer, how);
        if (writer instanceof DirectWriter direct && how.breaksConnection()) {
            direct.breakConnection();
        }
        truth.died(writer, isDirect && !how.closesConnection ? writer.staysSeconds() : writer.crash());
    }

    /** The client only seemed to have crashed. */
    void resume(InstanceWriter writer) {
        note(writer + " renews again");
        ports.set(writer.address, Result.ACCEPTED);
        writers.add(writer);
        truth.returned(writer);
        writer.resume();
    }

    void remove(InstanceWriter writer, String why) {
        note(writer + " " + why);
        writers.remove(writer);
    }

    /** Returns whether an instance may die now, and counts its death. */
    boolean takeCrash() {
        if (cluster.second() < nextCrashAt) {
            return false;
        }
        nextCrashAt = cluster.second() + SECONDS_PER_CRASH;
        return true;
    }

    /** Returns whether a late registration may undo one more cancel, and counts it. */
    boolean takeUndoneCancel() {
        return ++undoneCancels <= UNDONE_CANCELS;
    }

    /** Lets no instance die in the minute for which self-preservation counts evictions. */
    void suspendCrashes() {
        nextCrashAt = cluster.second() + 60;
    }

    /** The living instances. */
    List<InstanceWriter> writers() {
        return List.copyOf(writers);
    }

    List<VirtualNode> runningNodes() {
        return cluster.members().stream().filter(VirtualNode::isRunning).toList();
    }

    VirtualNode anyNode() {
        return any(cluster.members());
    }

    /** Returns the node from which most readers have their list. */
    VirtualNode readNode() {
        return Collections.max(
                cluster.members(),
                Comparator.comparingLong(node -> lastLists.values().stream()
                        .filter(list -> list.node().equals(node))
                        .count()));
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }

    private void note(String event) {
        String line = "%4d s  %s".formatted(cluster.second(), event);
        events.add(line);
        // Puts the event between the log lines of the nodes.
        System.out.println(line);
    }

    /** Prints what each running node knows about the instance that a failure names. */
    void printHistories(String failure) {
        Matcher address = Pattern.compile("10\\.0\\.\\d+\\.\\d+").matcher(failure);
        if (address.find()) {
            String request = "GET /api/v1/instances/ORDERS/" + address.group() + ":8080/history";
            runningNodes()
                    .forEach(node -> System.out.println(
                            "history at " + node + ": " + node.send(request).text()));
        }
    }

    List<String> lastEvents(int count) {
        return events.subList(Math.max(0, events.size() - count), events.size());
    }

    @Override
    public void close() {
        cluster.close();
        readers.forEach(ListReader::disconnect);
        writers.forEach(InstanceWriter::crash);
        cluster.members().forEach(VirtualNode::releasePorts);
    }
}
