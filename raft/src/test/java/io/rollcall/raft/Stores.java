package io.rollcall.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.HeapLimit;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.PeerSecurity;
import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.RaftSettings.Limits;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Real stores in this process, each with its own directory and engine. */
public final class Stores implements AutoCloseable {
    static final Limits LIMITS = new Limits(16L << 20, 1_000_000, 1_000_000, 10);
    public static final Duration ELECTION = Duration.ofMillis(300);

    /** The election timeout of a member that must start no election by itself. */
    public static final Duration NEVER = Duration.ofMinutes(10);

    static {
        // Tests run side by side, and an engine whose log one of them closes throws on threads of its own.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    private final Path directory;
    private final List<Member> members;
    private final Map<String, RaftStore> running = new LinkedHashMap<>();
    private PeerSecurity security = PeerSecurity.LOOPBACK_ONLY;
    private Duration election = ELECTION;
    private Limits limits = LIMITS;
    private @Nullable String bind;
    private boolean isSecured;
    private String cluster = "test";
    private RaftEnvironment environment = RaftEnvironment.of(InstantSource.system(), new SecureRandom(), hosts());

    public Stores(Path directory, int members) {
        this(directory, freeMembers(members));
    }

    /** For single nodes without other members. */
    public Stores(Path directory) {
        this(directory, List.of());
    }

    public Stores(Path directory, List<Member> members) {
        this.directory = directory;
        this.members = members;
    }

    /** Sets the election timeout that members have from their next start on. */
    public Stores election(Duration timeout) {
        election = timeout;
        return this;
    }

    Stores with(Limits newLimits) {
        limits = newLimits;
        return this;
    }

    public Stores with(PeerSecurity newSecurity) {
        security = newSecurity;
        return this;
    }

    /** Makes each member that of a secured node from its next start on. */
    Stores secured() {
        isSecured = true;
        return this;
    }

    Stores with(HeapLimit heap) {
        environment = environment.withHeap(heap);
        return this;
    }

    public Stores withNodes(Function<String, Optional<String>> urls) {
        environment = environment.withNodes(urls);
        return this;
    }

    /** Sets what the members read as their free disk space. */
    public Stores withDisk(RaftEnvironment.DiskSpace disk) {
        environment = new RaftEnvironment(
                environment.clock(),
                disk,
                environment.random(),
                environment.hosts(),
                environment.nodes(),
                environment.heap());
        return this;
    }

    /** Sets the resolver of host names that each member uses from its next start on. */
    public Stores withHosts(KnownHosts hosts) {
        environment = new RaftEnvironment(
                environment.clock(),
                environment.disk(),
                environment.random(),
                hosts,
                environment.nodes(),
                environment.heap());
        return this;
    }

    public static KnownHosts hosts() {
        return new KnownHosts(KnownHosts.Resolver.SYSTEM, Runnable::run, System::nanoTime);
    }

    public Stores bind(@Nullable String address) {
        bind = address;
        return this;
    }

    /** Changes the name of the group that members have from their next start on. */
    public Stores cluster(String name) {
        cluster = name;
        return this;
    }

    public static List<Member> freeMembers(int count) {
        List<Integer> ports = Ports.free(count);
        return IntStream.range(0, count)
                .mapToObj(i -> new Member("n" + i, "127.0.0.1", ports.get(i)))
                .toList();
    }

    public List<Member> members() {
        return members;
    }

    public Path directory(String id) {
        return directory.resolve(id);
    }

    public RaftSettings settings(String id, List<Member> known) {
        return new RaftSettings(id, cluster, directory(id), known, security, election, limits, bind, isSecured);
    }

    public RaftStore start(String id) {
        return start(id, members);
    }

    public RaftStore start(String id, List<Member> known) {
        RaftStore store = RaftStore.open(settings(id, known), environment);
        running.put(id, store);
        return store;
    }

    /**
     * Starts all members and waits until each runs and has a log entry. The group would treat a member that starts late
     * as one that lost its data, and would not count the vote of one that stops before its first entry.
     */
    public Stores startAll() {
        members.forEach(member -> start(member.id()));
        Eventually.until(
                "all members run with a log entry",
                () -> running.values().stream()
                        .map(RaftStore::status)
                        .allMatch(status -> status.state() == State.RUNNING && status.appliedIndex() >= 0));
        return this;
    }

    public RaftStore get(String id) {
        return Objects.requireNonNull(running.get(id), id);
    }

    public List<RaftStore> all() {
        return List.copyOf(running.values());
    }

    public void stop(String id) {
        RaftStore store = running.remove(id);
        if (store != null) {
            store.close();
        }
    }

    /** Waits until a member leads and accepts writes. */
    public RaftStore leader() {
        return Eventually.present(
                "a member leads",
                () -> running.values().stream().filter(Stores::leads).findFirst());
    }

    private static boolean leads(RaftStore store) {
        return store.status().state() == State.RUNNING
                && store.engine().filter(engine -> engine.group().leads()).isPresent();
    }

    /** The server of a store's running engine. */
    public static RaftServer server(RaftStore store) {
        return store.engine().orElseThrow().machine().getServer().join();
    }

    /** Makes a member the leader and waits until it accepts writes. */
    public void eventuallyLeads(String id) {
        Eventually.until(id + " leads", () -> {
            if (leader() != get(id)) {
                leader().transfer(id).join();
            }
            return leader() == get(id);
        });
    }

    /**
     * Runs assertions at the leader, and returns the leader at which they held. Only a busy machine excuses a failed
     * attempt: the leader has lost its term meanwhile, or a time limit of the product has passed.
     */
    public RaftStore atLeader(Consumer<RaftStore> assertions) {
        long first = System.nanoTime();
        while (true) {
            long term = leader().status().term();
            RaftStore leader = leader();
            long began = System.nanoTime();
            try {
                assertions.accept(leader);
                return leader;
            } catch (AssertionError failed) {
                long now = System.nanoTime();
                boolean isExcused = now - began >= RaftSettings.TIME_LIMIT.toNanos()
                        || !leads(leader)
                        || all().stream().anyMatch(store -> store.status().term() > term);
                if (!isExcused || now - first > Eventually.PATIENCE.toNanos()) {
                    throw failed;
                }
            }
        }
    }

    /** Asserts that the leader changes the members at the first undisturbed request, and returns that leader. */
    public RaftStore change(Function<RaftStore, CompletableFuture<MembershipResult>> request) {
        return atLeader(isDone(request));
    }

    /** Repeats a change until it is done, for a member that may not answer yet. */
    public void eventuallyChange(Function<RaftStore, CompletableFuture<MembershipResult>> request) {
        Consumer<RaftStore> attempt = isDone(request);
        Eventually.asserted(() -> attempt.accept(leader()));
    }

    /** Only a leader that has lost its term may have made the change and refused the request. */
    private Consumer<RaftStore> isDone(Function<RaftStore, CompletableFuture<MembershipResult>> request) {
        long term = leader().status().term();
        AtomicBoolean isRepeated = new AtomicBoolean();
        return leader -> {
            MembershipResult result = request.apply(leader).join();
            boolean wasDone = isRepeated.getAndSet(true)
                    && leader.status().term() > term
                    && result instanceof MembershipResult.Refused refused
                    && refused.why().matches("\\S+ is (a member already|no member;.*)");
            if (!wasDone) {
                assertThat(result).isInstanceOf(MembershipResult.Done.class);
            }
        };
    }

    public RaftStore follower() {
        return other(leader());
    }

    /** The first running member that is not {@code one}. */
    public RaftStore other(RaftStore one) {
        return running.values().stream()
                .filter(store -> store != one)
                .findFirst()
                .orElseThrow();
    }

    public static void await(Callable<Boolean> condition) {
        Eventually.until("the members reach the expected state", condition);
    }

    public static void await(RaftStore store, State state) {
        Eventually.until("the state is " + state, () -> store.status().state() == state);
    }

    public static void awaitSeq(RaftStore store, long seq) {
        Eventually.until("the seq is " + seq, () -> store.status().seq() >= seq);
    }

    public static void delete(Path directory) throws IOException {
        delete(directory, ".*");
    }

    /** Deletes the files and directories below a directory, and itself, whose names match. */
    public static void delete(Path directory, String names) throws IOException {
        List<Path> found = files(directory, names);
        for (int i = found.size() - 1; i >= 0; i--) {
            Files.delete(found.get(i));
        }
    }

    public static void copy(Path from, Path to) throws IOException {
        for (Path file : files(from, ".*")) {
            Files.copy(file, to.resolve(from.relativize(file)));
        }
    }

    /** The files and directories below a directory, and itself, whose names match, each before what it contains. */
    public static List<Path> files(Path directory, String names) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(path -> path.getFileName().toString().matches(names))
                    .sorted()
                    .toList();
        }
    }

    public static Instance instance(String id) {
        return Instance.of("DB", id, id + ".example", "10.0.0.1", new Port(5432, true));
    }

    /** Returns the entry, and fails if it does not exist. */
    public static PersistentEntry entry(RaftStore store, String id) {
        return Objects.requireNonNull(store.get(key(id)), id);
    }

    public static InstanceKey key(String id) {
        return new InstanceKey("DB", id);
    }

    public static Command register(String id) {
        return Command.register(instance(id), Expected.ANYTHING);
    }

    /** A registration with {@code padding} in its metadata. */
    public static Command register(String id, String padding) {
        return Command.register(instance(id).withMetadata(Map.of("padding", padding)), Expected.ANYTHING);
    }

    /** Proposes with the product's time limit. */
    public static ProposeResult propose(RaftStore store, Command command) {
        return store.propose(command).join();
    }

    /** Proposes with a time limit that no group with a majority reaches. */
    public static CompletableFuture<ProposeResult> patiently(RaftStore store, Command command) {
        return store.propose(command, Eventually.PATIENCE);
    }

    public static ProposeResult proposeWithin(Duration limit, RaftStore store, Command command) {
        return store.propose(command, limit).join();
    }

    public static ProposeResult barrier(RaftStore store) {
        return store.barrier(Eventually.PATIENCE).join();
    }

    /** Commits a command at a store that may still be joining its group, or restarting its engine. */
    public static ProposeResult.Committed eventually(RaftStore store, Command command) {
        Eventually.until(
                "the store takes writes",
                () -> store.status().state() != State.JOINING && store.status().state() != State.STALLED);
        return committed(store, command);
    }

    public static ProposeResult.Committed committed(RaftStore store, Command command) {
        ProposeResult result = patiently(store, command).join();
        assertThat(result).as(() -> "at " + store.status()).isInstanceOf(ProposeResult.Committed.class);
        return (ProposeResult.Committed) result;
    }

    /** Registers instances whose ids are the prefix and a number from 0 on. */
    public static void fill(RaftStore store, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            committed(store, register(prefix + i));
        }
    }

    @Override
    public void close() {
        stopAll();
    }

    public void stopAll() {
        // In parallel, because each store takes a second to close.
        running.values().stream()
                .map(store -> CompletableFuture.runAsync(store::close, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        running.clear();
    }
}
