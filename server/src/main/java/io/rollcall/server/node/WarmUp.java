package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.protocol.eureka.EurekaFeature;
import io.rollcall.server.protocol.peers.PeersFeature;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads and compiles the code of the most common client requests. It sends them to a second node on a free loopback port,
 * which keeps them out of the real registry and its counters. The node reports that it is ready once that code is loaded,
 * and the compilers go on meanwhile. On a small machine, reading and copying the registry come first, and the node does
 * not wait for a warm-up that they have delayed. An instance serves one node.
 */
public final class WarmUp implements Feature {
    /** No warm-up: the node is ready at once. */
    public static final WarmUp NONE = new WarmUp(Duration.ZERO);

    private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    /** After these rounds, a request loads no more classes. */
    private static final int LOADING_ROUNDS = 10;

    /** Settings of the second node. Its name is unusual, so that no configured node has it and shares its directory. */
    private static final Map<String, String> SETTINGS = Map.of(
            "port", "0",
            "name", "rollcall.warm-up",
            "data-dir", "rollcall-warm-up-keeps-nothing",
            "health.enabled", "false",
            "workers", "4",
            "cache-mib", "8",
            "shutdown.grace", "0s");

    /**
     * What the compilers of the JVM need.
     *
     * @param rounds number of rounds, unless the time is over before
     * @param registrations in each round, beside one renewal and one read of each kind
     * @param yields whether it begins only when the node has its registry, and then runs all rounds
     */
    record Load(int rounds, int registrations, boolean yields) {
        /** The first compiler compiles a method after 200 calls. */
        static final Load FIRST_COMPILER = new Load(250, 1, true);

        /** The second compiler needs thousands of calls. Registrations run by far the most code. */
        static final Load BOTH_COMPILERS = new Load(Integer.MAX_VALUE, 6, false);

        static Load of(List<String> jvmFlags) {
            return jvmFlags.contains("-XX:TieredStopAtLevel=1") ? FIRST_COMPILER : BOTH_COMPILERS;
        }
    }

    private final Duration duration;
    private final Load load;
    private final int awaitedRounds;
    private final Environment secondNode;
    /** Whether the node no longer waits for the warm-up. */
    private volatile boolean over;

    private volatile boolean isTimeUp;

    private volatile boolean closed;

    /** @param duration its longest time. If it is longer than the default, the node waits for the whole warm-up. */
    public WarmUp(Duration duration) {
        this(duration, Load.of(ManagementFactory.getRuntimeMXBean().getInputArguments()), new SystemEnvironment());
    }

    WarmUp(Duration duration, Load load, Environment secondNode) {
        this.duration = duration;
        this.load = load;
        Duration usual = Keys.WARM_UP.reading().apply(Keys.WARM_UP.fallback());
        this.awaitedRounds = duration.compareTo(usual) > 0 ? load.rounds : LOADING_ROUNDS;
        this.secondNode = secondNode;
    }

    @Override
    public boolean isOn(Config config) {
        return !duration.isZero();
    }

    @Override
    public Part open(NodeContext node) {
        return new Part() {
            @Override
            public void start() {
                WarmUp.this.start(node.environment().loop("warm-up-clock"), node::mayBeRead);
            }

            @Override
            public List<NotReadyReason> notReadyBecause() {
                return over
                        ? List.of()
                        : List.of(new NotReadyReason(
                                NotReadyReason.Cause.WARM_UP,
                                "this node is warming up; it is about to be ready",
                                "the setting start.warm-up",
                                Map.of()));
            }

            @Override
            public void stopping() {
                end();
            }
        };
    }

    /**
     * Begins the warm-up, at once or in its turn.
     *
     * @param clock loop that ends the node's wait on time, even if a request of the warm-up is stuck
     * @param hasRegistry whether the node has read its log and copied its peers' instances
     */
    void start(Loop clock, BooleanSupplier hasRegistry) {
        clock.after(duration, () -> {
            isTimeUp = true;
            over = true;
        });
        beginInTurn(clock, hasRegistry);
    }

    private void beginInTurn(Loop clock, BooleanSupplier hasRegistry) {
        if (load.yields && !hasRegistry.getAsBoolean()) {
            clock.after(POLL_INTERVAL, () -> beginInTurn(clock, hasRegistry));
        } else if (!closed) {
            begin();
        }
    }

    private void begin() {
        ThreadLoop loop = new ThreadLoop("warm-up");
        loop.execute(() -> {
            try {
                run();
            } finally {
                end();
                loop.close();
            }
        });
    }

    private void run() {
        List<Feature> needed = List.of(new PeersFeature(), new EurekaFeature());
        try (Node node = new Node(Config.of(SETTINGS), secondNode, needed)) {
            node.start();
            try (WarmUpClient client = new WarmUpClient(node.port(), secondNode.realLimit(ANSWER_TIMEOUT))) {
                int answered = 0;
                for (int i = 0; i < load.rounds && goesOn(); i++) {
                    answered += client.sendRound(load.registrations);
                    if (i + 1 == awaitedRounds) {
                        over = true;
                    }
                }
                log.debug("warmed up with {} requests", answered);
            }
        } catch (IOException | RuntimeException failed) {
            if (goesOn()) {
                log.warn("could not warm up, so the first requests take longer: {}", failed.toString());
            }
        }
    }

    private boolean goesOn() {
        return !closed && (load.yields || !isTimeUp);
    }

    boolean isOver() {
        return over;
    }

    /** Ends the warm-up soon, without waiting for it. */
    void end() {
        closed = true;
        over = true;
    }
}
