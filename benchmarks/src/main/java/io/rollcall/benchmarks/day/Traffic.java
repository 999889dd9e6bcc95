package io.rollcall.benchmarks.day;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.tls.ClientContexts;
import io.rollcall.benchmarks.tls.HttpsConnection;
import io.rollcall.client.model.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * All requests of the day at one cluster: the fleet, its rollout, Prometheus and the page. The clients share one
 * thread, which confines all state. Each cluster has its own, so that its answers do not delay those of another.
 */
final class Traffic implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Duration ROLLOUT_STEP = Duration.ofSeconds(1);

    /** How long a change can stay in the deltas of Eureka, which removes it every 30 s after three minutes. */
    static final Duration RETENTION = Duration.ofSeconds(210);

    /** Renewals and reads for each node, at full speed. A node of 5,000 clients gets as many in about half an hour. */
    private static final int WARM_UP_REQUESTS = 120_000;

    /** Leaves the JIT compilers time to finish before the rounds. */
    private static final Duration LONGEST_WARM_UP = Duration.ofSeconds(170);

    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final EventLoop loop = threads.next();
    private final SslContext tls = ClientContexts.build(SslContextBuilder.forClient());
    private final SecuredCluster cluster;
    private final Fleet fleet;
    private final int instancePort;
    private final LoadRequest full;
    private final List<Client> clients = new ArrayList<>();

    /**
     * What a client reads after each renewal. While the delta contains the whole fleet, one application takes its place.
     * Otherwise these large answers would decide which heap a server needs.
     */
    private LoadRequest poll;

    private Tally tally = new Tally();
    private int replaced;
    private boolean isRollingOut = true;

    /** @param instancePort where all instances accept connections */
    Traffic(SecuredCluster cluster, Fleet fleet, int instancePort) throws IOException {
        this.cluster = cluster;
        this.fleet = fleet;
        this.instancePort = instancePort;
        full = cluster.asClient(LoadRequest.full());
        poll = cluster.asClient(LoadRequest.application(fleet.instance(0).app()));
    }

    /** Starts the clients evenly within this time. The rollout, Prometheus and the page start after them. */
    void start(Duration arrival) {
        // Neighbors start far apart, so that the instances of an application do not renew at the same moment.
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, fleet.size()).boxed().toList());
        Collections.shuffle(order, new Random(1));
        loop.execute(() -> {
            for (int i = 0; i < fleet.size(); i++) {
                Client client = new Client(i, 0);
                clients.add(client);
                after(arrival.multipliedBy(order.get(i)).dividedBy(fleet.size()), client::start);
            }
            after(arrival, this::replaceOne);
            after(arrival, this::warmUp);
            after(arrival.plus(RETENTION), () -> poll = cluster.asClient(LoadRequest.delta()));
            after(arrival, () -> cluster.polls().forEach(each -> repeat(each, caller("127.0.0.1", each.node()))));
        });
    }

    /** Lets the JVMs compile what they would compile in the first hour of the day. */
    private void warmUp() {
        long endNanos = System.nanoTime() + LONGEST_WARM_UP.toNanos();
        for (Server node : cluster.nodes()) {
            // The rollout reaches these clients last.
            Client client = clients.stream()
                    .filter(each -> each.node.equals(node))
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
            warmUp(caller("127.0.0.1", node), client.renewal, WARM_UP_REQUESTS, endNanos);
        }
    }

    private void warmUp(Caller caller, LoadRequest renewal, int left, long endNanos) {
        if (left == 0 || System.nanoTime() - endNanos > 0) {
            caller.hangUp();
        } else {
            var unused = caller.send(renewal)
                    .thenCompose(isRenewed -> caller.send(poll))
                    .thenRun(() -> warmUp(caller, renewal, left - 1, endNanos));
        }
    }

    private void repeat(SecuredCluster.Poll read, Caller caller) {
        var unused = caller.send(read.request()).thenRun(() -> after(read.pause(), () -> repeat(read, caller)));
    }

    /** Replaces the instances in their order, so one application after the other. */
    private void replaceOne() {
        if (isRollingOut) {
            after(ROLLOUT_STEP, this::replaceOne);
            int number = replaced % fleet.size();
            Client successor = new Client(number, 1 + replaced++ / fleet.size());
            Client old = clients.set(number, successor);
            var unused = successor.caller.send(full).thenRun(successor::start).thenRun(old::stop);
        }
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

    private Caller caller(String from, Server node) {
        return new Caller(() -> new HttpsConnection(loop, tls, from, node.port()), () -> tally);
    }

    private void after(Duration time, Runnable task) {
        if (!loop.isShuttingDown()) {
            var unused = loop.schedule(task, time.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** An instance with Eureka's client. It registers, and then renews and reads the delta at each interval. */
    private final class Client {
        private final Instance instance;
        private final LoadRequest renewal;
        private final Server node;
        private final Caller caller;
        private CompletableFuture<?> running = CompletableFuture.completedFuture(null);
        private boolean isStopped;

        Client(int number, int rollouts) {
            instance =
                    fleet.onLoopback(number, rollouts, instancePort).withLastDirtyTimestamp(System.currentTimeMillis());
            renewal = cluster.asClient(LoadRequest.renew(instance));
            node = cluster.nodes().get((number + rollouts) % cluster.nodes().size());
            caller = caller(instance.ipAddr(), node);
        }

        void start() {
            running = register();
            after(INTERVAL, this::tick);
        }

        private CompletableFuture<Boolean> register() {
            return caller.send(cluster.asClient(LoadRequest.register(instance)));
        }

        private void tick() {
            if (isStopped) {
                return;
            }
            after(INTERVAL, this::tick);
            if (!running.isDone()) {
                tally.fault("no answer within " + INTERVAL.toSeconds() + " s");
                return;
            }
            long begin = System.nanoTime();
            running = caller.send(renewal).thenCompose(isRenewed -> {
                tally.renewalNanos.recordValue(System.nanoTime() - begin);
                return isRenewed ? caller.send(poll) : register();
            });
        }

        void stop() {
            isStopped = true;
            running = running.thenCompose(done -> caller.send(cluster.asClient(LoadRequest.cancel(instance))))
                    .thenRun(caller::hangUp);
        }
    }

    @Override
    public void close() {
        var unused = threads.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
