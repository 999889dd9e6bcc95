package io.rollcall.benchmarks.day;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.tls.ClientContexts;
import io.rollcall.benchmarks.tls.HttpsConnection;
import io.rollcall.client.model.Instance;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * All requests at one cluster: the fleet, its rollout, Prometheus and the page. The clients share one
 * thread, which confines all state. Each cluster has its own, so that its answers do not delay those of another.
 */
final class Traffic implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Duration ROLLOUT_STEP = Duration.ofSeconds(1);

    /** Longer than a run, because the page's watch is an answer without end. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(1);

    private static final LoadRequest EMPTY_LIST = LoadRequest.read("/eureka/vips/none", "application/json");

    /** Renewals and reads for each node, at full speed. A node of 5,000 clients gets as many in about half an hour. */
    private static final int WARM_UP_REQUESTS = 120_000;

    /** Leaves the JIT compilers time to finish before the rounds. */
    private static final Duration LONGEST_WARM_UP = Duration.ofSeconds(170);

    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final EventLoop loop = threads.next();
    private final @Nullable SslContext tls;
    private final Cluster cluster;
    private final Fleet fleet;
    private final Duration timeout;

    /** The port of all instances. Each has its own loopback address, so it listens on all addresses. */
    private final ServerSocket instances = new ServerSocket(0, 1_000);

    private final LoadRequest full;
    private final List<Client> clients = new ArrayList<>();

    /** The clients whose first registration has succeeded or failed. Any thread may read it. */
    private final AtomicInteger arrived = new AtomicInteger();

    /**
     * What a client reads after each renewal. Before the measurement, a small answer takes the place of the delta, which
     * contains the whole fleet. Otherwise these large answers would decide which heap a server needs.
     */
    private LoadRequest poll;

    private Tally tally = new Tally();
    private int replaced;
    private boolean isRollingOut = true;

    /** @param timeout how long a client waits for a whole answer */
    Traffic(Cluster cluster, Fleet fleet, Duration timeout) throws IOException {
        this.cluster = cluster;
        this.fleet = fleet;
        this.timeout = timeout;
        tls = cluster.hasTls() ? ClientContexts.build(SslContextBuilder.forClient()) : null;
        full = cluster.asClient(LoadRequest.full());
        poll = cluster.asClient(EMPTY_LIST);
    }

    /** Starts the clients evenly within this time. Prometheus and the page start after them. */
    void start(Duration arrival) {
        Thread listener = new Thread(this::acceptCrashChecks, "instances");
        listener.setDaemon(true);
        listener.start();
        loop.execute(() -> {
            IntStream.range(0, fleet.size()).forEach(number -> clients.add(new Client(number, 0)));
            forEachWithin(arrival, new Random(1), number -> {
                clients.get(number).start();
                after(INTERVAL, () -> tick(number));
            });
            for (Cluster.Poll each : cluster.polls) {
                after(arrival, () -> repeat(each, caller("127.0.0.1", each.node(), NO_TIMEOUT)));
            }
        });
    }

    /** Waits for the last first registrations, after the time of the arrival has passed. */
    void awaitArrival() throws IOException {
        Pace.await(
                "all clients to register",
                timeout.multipliedBy(2),
                Duration.ofMillis(50),
                () -> arrived.get() == fleet.size());
    }

    private void acceptCrashChecks() {
        while (!instances.isClosed()) {
            try {
                instances.accept().close();
            } catch (IOException closed) {
                // The run has ended.
            }
        }
    }

    /** The order is random, so that the instances of an application do not act at the same moment. */
    private void forEachWithin(Duration time, Random random, IntConsumer action) {
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, fleet.size()).boxed().toList());
        Collections.shuffle(order, random);
        for (int i = 0; i < fleet.size(); i++) {
            int number = i;
            after(time.multipliedBy(order.get(i)).dividedBy(fleet.size()), () -> action.accept(number));
        }
    }

    /** A successor keeps the times of its predecessor, so that a rollout does not lower the rate of requests. */
    private void tick(int number) {
        after(INTERVAL, () -> tick(number));
        clients.get(number).renewAndPoll();
    }

    /** Starts the warm-up and the slow rollout of a day. The clients read the delta once the fleet has left it. */
    void startDay() {
        loop.execute(() -> {
            if (fleet.shape() != Fleet.Shape.HUGE) {
                poll = cluster.asClient(
                        LoadRequest.application(fleet.instance(0).app()));
            }
            replaceOne();
            warmUp();
            after(Run.longestInDelta(Run.DEFAULT_RETENTION), () -> poll = cluster.asClient(LoadRequest.delta()));
        });
    }

    /** Replaces all instances evenly within this time. The clients read the delta from now on. */
    void replaceAll(Duration time) {
        loop.execute(() -> {
            poll = cluster.asClient(LoadRequest.delta());
            forEachWithin(time, new Random(2), number -> replace(number, 1));
        });
    }

    /** Lets the JVMs compile what they would compile in the first hour of the day. */
    private void warmUp() {
        long endNanos = System.nanoTime() + LONGEST_WARM_UP.toNanos();
        for (Server node : cluster.nodes) {
            // The rollout reaches these clients last.
            Client client = clients.stream()
                    .filter(each -> each.node.equals(node))
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
            warmUp(caller("127.0.0.1", node, timeout), client.renewal, WARM_UP_REQUESTS, endNanos);
        }
    }

    private void warmUp(Caller caller, LoadRequest renewal, int left, long endNanos) {
        if (left == 0 || System.nanoTime() - endNanos > 0) {
            caller.hangUp();
        } else {
            var _ = caller.send(renewal)
                    .thenCompose(isRenewed -> caller.send(poll))
                    .thenRun(() -> warmUp(caller, renewal, left - 1, endNanos));
        }
    }

    private void repeat(Cluster.Poll read, Caller caller) {
        var _ = caller.send(read.request()).thenRun(() -> after(read.pause(), () -> repeat(read, caller)));
    }

    /** Replaces the instances in their order, so one application after the other. */
    private void replaceOne() {
        if (isRollingOut) {
            after(ROLLOUT_STEP, this::replaceOne);
            replace(replaced % fleet.size(), 1 + replaced / fleet.size());
            replaced++;
        }
    }

    /** The successor reads the full list and registers. Then the old instance cancels. */
    private void replace(int number, int rollouts) {
        Client successor = new Client(number, rollouts);
        var _ = successor
                .caller
                .send(full)
                .thenCompose(isRead -> successor.register())
                .thenRun(() -> clients.set(number, successor).stop());
    }

    void endRollout() {
        loop.execute(() -> isRollingOut = false);
    }

    /** Returns the tally since the last call. Any thread may call it. */
    Tally nextRound() {
        return loop.submit(() -> {
                    Tally past = tally;
                    tally = new Tally();
                    return past;
                })
                .syncUninterruptibly()
                .getNow();
    }

    private Caller caller(String from, Server node, Duration limit) {
        return new Caller(loop, limit, () -> new HttpsConnection(loop, tls, from, node.port()), () -> tally);
    }

    private void after(Duration time, Runnable task) {
        if (!loop.isShuttingDown()) {
            var _ = loop.schedule(task, time.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** An instance with Eureka's client. It registers, and then renews and reads the delta at each interval. */
    private final class Client {
        private final Instance instance;
        private final LoadRequest renewal;
        private final Server node;
        private final Caller caller;
        private CompletableFuture<?> running = CompletableFuture.completedFuture(null);

        Client(int number, int rollouts) {
            instance = fleet.onLoopback(number, rollouts, instances.getLocalPort())
                    .withLastDirtyTimestamp(System.currentTimeMillis());
            renewal = cluster.asClient(LoadRequest.renew(instance));
            node = cluster.nodes.get((number + rollouts) % cluster.nodes.size());
            caller = caller(instance.ipAddr(), node, timeout);
        }

        void start() {
            running = register().thenRun(arrived::incrementAndGet);
        }

        private CompletableFuture<Boolean> register() {
            return caller.send(cluster.asClient(LoadRequest.register(instance)));
        }

        void renewAndPoll() {
            if (!running.isDone()) {
                tally.fault("no answer within " + INTERVAL.toSeconds() + " s");
                return;
            }
            running = caller.send(renewal).thenCompose(isRenewed -> isRenewed ? caller.send(poll) : register());
        }

        void stop() {
            running = running.thenCompose(done -> caller.send(cluster.asClient(LoadRequest.cancel(instance))))
                    .thenRun(caller::hangUp);
        }
    }

    @Override
    public void close() throws IOException {
        instances.close();
        var _ = threads.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
