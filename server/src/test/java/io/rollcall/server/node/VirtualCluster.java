package io.rollcall.server.node;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.rollcall.raft.entry.Batch;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.Releases;
import io.rollcall.testkit.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/**
 * The nodes a, b, c and so on in virtual time, and the network between them. Clients use real sockets. Messages between
 * nodes stay in memory, and pass through one loop, so that the clock waits for each.
 */
public final class VirtualCluster implements AutoCloseable {
    /** The time after which the real transport gives up on a silent peer. */
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);

    private static final PeerReply TIMED_OUT = new PeerReply.Failed("no answer", PeerReply.Cause.ANSWER_TIMEOUT);

    private static final PeerReply NO_CONNECTION = new PeerReply.Failed("no answer", PeerReply.Cause.CONNECT_TIMEOUT);

    private static final PeerReply NO_ADDRESS =
            new PeerReply.Failed("DNS has no address", PeerReply.Cause.UNKNOWN_HOST);

    public final VirtualTime time;

    /** Stands in for the Raft log. */
    final List<Batch> log = new ArrayList<>();

    private final VirtualTime.VirtualLoop network;
    private final List<VirtualNode> members;
    private final Consumer<String> events;
    private final Set<VirtualNode> isolated = ConcurrentHashMap.newKeySet();

    private final Set<Way> blocked = ConcurrentHashMap.newKeySet();
    private volatile BiConsumer<PeerRequest.Kind, byte[]> observer = (kind, request) -> {};
    private volatile int messageRelease = Releases.CURRENT;

    private record Way(VirtualNode caller, VirtualNode called) {}

    /** Creates nodes that have not started. */
    public VirtualCluster(Path folder, int size) {
        this(folder, size, new VirtualTime(), 0, event -> {});
    }

    /** Takes all random numbers of the nodes from the seed, and reports each start, stop and fault as an event. */
    public VirtualCluster(Path folder, int size, VirtualTime time, long seed, Consumer<String> events) {
        this.time = time;
        this.events = events;
        network = time.loop("network");
        Random seeds = new Random(seed);
        // A node orders its peers by their URLs, so the same seed must give the same order.
        List<Integer> ports = Ports.free(size).stream().sorted().toList();
        members = IntStream.range(0, size)
                .mapToObj(index -> new VirtualNode(
                        this, Character.toString('a' + index), ports.get(index), folder, seeds.nextLong()))
                .toList();
    }

    /** Adds settings of the form {@code key=value} for the next starts of all nodes. */
    public VirtualCluster set(String... settings) {
        members.forEach(member -> member.set(settings));
        return this;
    }

    /** Starts the nodes that are down, and moves the clock until each is ready and linked with all others. */
    public VirtualCluster start() {
        members.stream().filter(VirtualNode::isDown).forEach(VirtualNode::start);
        time.passUntil("all links are up", () -> nodes().stream().allMatch(LocalNode::isReadyAndLinked));
        return this;
    }

    public VirtualNode member(String name) {
        return members.stream()
                .filter(member -> member.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the current run of a node. */
    public LocalNode node(String name) {
        return member(name).local();
    }

    /** Returns the current runs of the nodes that are not down. */
    public List<LocalNode> nodes() {
        return members.stream()
                .filter(member -> !member.isDown())
                .map(VirtualNode::local)
                .toList();
    }

    public List<VirtualNode> members() {
        return members;
    }

    /** Seconds since the start of the test. */
    public long second() {
        return TimeUnit.NANOSECONDS.toSeconds(time.nanos());
    }

    /** Adds a line to the events that a failure prints. */
    public void note(String event) {
        events.accept(event);
    }

    /** Drops all messages between this node and the others. Clients still reach all nodes. */
    public void isolate(VirtualNode member) {
        note(member + " is cut off from its peers");
        isolated.add(member);
    }

    /** Isolates a node when any node next sends this question. It replaces the {@link #observeRequests observer}. */
    public void isolateAtQuestion(VirtualNode member, String name) {
        observeRequests((kind, request) -> {
            if (kind == PeerRequest.Kind.INQUIRY && new String(request, StandardCharsets.ISO_8859_1).contains(name)) {
                observeRequests((anyKind, anyRequest) -> {});
                isolate(member);
            }
        });
    }

    public void rejoin(VirtualNode member) {
        note(member + " reaches its peers again");
        isolated.remove(member);
    }

    /** Drops the requests of one node to another until {@link #heal}. The other direction and Raft still work. */
    public void blockCalls(VirtualNode caller, VirtualNode called) {
        note(caller + " cannot call " + called);
        blocked.add(new Way(caller, called));
    }

    public boolean callEachOther(VirtualNode one, VirtualNode other) {
        return canCall(one, other) && canCall(other, one);
    }

    public boolean canCall(VirtualNode caller, VirtualNode called) {
        return connects(caller, called) && !blocked.contains(new Way(caller, called));
    }

    public void heal() {
        note("the split ends");
        isolated.clear();
        blocked.clear();
    }

    /** Whether no split lies between two nodes. */
    public boolean connects(VirtualNode one, VirtualNode other) {
        return one.equals(other) || !(isolated.contains(one) || isolated.contains(other));
    }

    /** Lets the majority apply the log of persistent entries, and returns when the nodes have done all that needs no time. */
    public void settle() {
        for (VirtualNode member : members) {
            long votes = members.stream()
                    .filter(other -> other.votes() && connects(member, other))
                    .count();
            member.followLog(votes > members.size() / 2);
        }
        time.pass(Duration.ZERO);
    }

    public void passSecond() {
        settle();
        time.pass(Duration.ofSeconds(1));
    }

    /** Delays all messages between nodes until {@link #releaseMessages}. No request times out, and no node may start. */
    public void holdMessages() {
        network.pause();
    }

    public void releaseMessages() {
        network.resume();
    }

    /** Shows each request between nodes to the observer, on the sender's thread. */
    public void observeRequests(BiConsumer<PeerRequest.Kind, byte[]> observer) {
        this.observer = observer;
    }

    /** Makes the nodes take each other for peers of this release, so that their messages lack all later fields. */
    public VirtualCluster exchangeMessagesOf(int release) {
        messageRelease = release;
        return this;
    }

    PeerTransport transportOf(VirtualNode sender) {
        return (address, kind, encoder, whenDone) -> {
            VirtualNode receiver = members.stream()
                    .filter(member -> address.address().startsWith(member.url()))
                    .findFirst()
                    .orElseThrow();
            byte[] request = encoder.encodeFor(messageRelease);
            observer.accept(kind, request);
            AtomicBoolean ended = new AtomicBoolean();
            Consumer<PeerReply> reply = first -> {
                if (!ended.getAndSet(true)) {
                    whenDone.accept(first);
                }
            };
            network.execute(() -> send(sender, receiver, reply, () -> reply.accept(receiver.answer(kind, request))));
        };
    }

    private void send(VirtualNode sender, VirtualNode receiver, Consumer<PeerReply> reply, Runnable delivery) {
        boolean isLinked = canCall(sender, receiver);
        if (!sender.isDown() && !sender.dns.hasAddressOf(receiver)) {
            network.after(sender.dns.hangs() ? PEER_TIMEOUT : Duration.ZERO, () -> reply.accept(NO_ADDRESS));
        } else if (sender.isDown() || (isLinked && receiver.isDown())) {
            reply.accept(new PeerReply.Failed("the connection was refused", PeerReply.Cause.REFUSED));
        } else if (isLinked && receiver.isRunning()) {
            delivery.run();
        } else {
            PeerReply failure = receiver.isDown() ? NO_CONNECTION : TIMED_OUT;
            network.after(PEER_TIMEOUT, () -> reply.accept(failure));
            if (isLinked) {
                receiver.whenAwake(() -> network.execute(delivery));
            }
        }
    }

    @Override
    public void close() {
        try (network) {
            // A node that throws the failure of a task must not keep the others running.
            assertAll(members.stream().<Executable>map(member -> member::close));
        }
    }
}
