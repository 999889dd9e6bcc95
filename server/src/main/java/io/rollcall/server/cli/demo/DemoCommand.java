package io.rollcall.server.cli.demo;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.serve.GivenSettings;
import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.server.cli.serve.SettingsCommand;
import io.rollcall.server.node.HttpAddress;
import io.rollcall.server.node.Node;
import io.rollcall.server.node.WarmUp;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.protocol.dns.DnsFeature;
import io.rollcall.server.protocol.dns.DnsServer;
import io.rollcall.server.protocol.v1.page.PagePart;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rollcall demo}: runs one node with sample services in this process, or a cluster of processes. */
@Command(
        name = "demo",
        description =
                "Runs a node, or a cluster, with sample services that come and go. It takes settings only from flags.")
public final class DemoCommand extends SettingsCommand {
    private static final String NODES = "--nodes";

    /** Fixed, so that the sample services behave alike in every demo. */
    private static final long SEED = 14;

    /** Settings that a demo cluster chooses for each of its nodes. */
    private static final List<Key<?>> SET_BY_CLUSTER =
            List.of(Keys.NAME, Keys.BIND, Keys.PORT, Keys.CLUSTER_SECRET_FILE, Keys.DATA_DIR, DnsFeature.PORT);

    private int nodes = 1;

    public DemoCommand() {
        super(Keys.PORT);
    }

    @Option(
            names = NODES,
            paramLabel = "NUMBER",
            description = "Number of nodes, each in its own process: 1 to " + DemoCluster.MOST_NODES + ". Default: 1.")
    void setNodes(String typed) {
        if (!typed.matches("[1-" + DemoCluster.MOST_NODES + "]")) {
            throw new InvalidConfigException(
                    NODES + ": '" + typed + "' is not allowed; use 1 to " + DemoCluster.MOST_NODES);
        }
        nodes = Integer.parseInt(typed);
    }

    @Override
    public int run(Console console) {
        GivenSettings settings = withLocalChecks(isolated(settings(console)));
        return nodes == 1 ? runNode(withDns(settings), console.out()) : runCluster(settings, console.out());
    }

    /** The variables and the file of this machine may be those of a real node, whose cluster must get no samples. */
    private static GivenSettings isolated(GivenSettings given) {
        if (given.file() != null) {
            throw new InvalidConfigException("a demo reads no --config; give its settings as flags");
        }
        for (Key<?> key : List.of(Keys.PEERS, Keys.EUREKA_PEERS, Keys.RAFT_MEMBERS)) {
            if (given.flags().containsKey(key.name())) {
                throw new InvalidConfigException("a demo takes no --" + key.name()
                        + ", because other servers would list its samples; for a cluster, use " + NODES);
            }
        }
        return given.onlyFlags();
    }

    /** The sample database is on loopback, which the default of a cluster does not permit. */
    private static GivenSettings withLocalChecks(GivenSettings given) {
        return given.flags().containsKey(Keys.HEALTH_ALLOW.name())
                ? given
                : given.with(Keys.HEALTH_ALLOW, "loopback, registrar");
    }

    /** Turns DNS on. A demo keeps nothing, so it leaves no list and no marker for a restart either. */
    private static GivenSettings withDns(GivenSettings given) {
        Config config = given.config();
        GivenSettings settings = config.setting(Keys.RESTART_GRACE).source().equals("default")
                ? given.with(Keys.RESTART_GRACE, "0s")
                : given;
        if (config.setting(Keys.REMEMBER).source().equals("default")) {
            settings = settings.with(Keys.REMEMBER, "false");
        }
        if (config.get(DnsFeature.PORT).isPresent()) {
            return settings;
        }
        // A demo on any free port may be one of several that start at the same time.
        int wish = DemoCluster.DNS_PORT;
        boolean takesWish =
                config.get(Keys.PORT) != 0 && freePorts(List.of(wish)).contains(wish);
        return settings.with(DnsFeature.PORT, String.valueOf(takesWish ? wish : 0));
    }

    /** Uses the configured port. Without one, it uses the first free port of 8761 to 8763, or any free port. */
    private static Config onFreePort(GivenSettings settings) {
        Config config = settings.config();
        if (!config.setting(Keys.PORT).source().equals("default")) {
            return config;
        }
        List<Integer> free = freePorts(DemoCluster.PORTS);
        int port = DemoCluster.PORTS.stream().filter(free::contains).findFirst().orElse(free.get(0));
        return port == config.get(Keys.PORT)
                ? config
                : settings.with(Keys.PORT, String.valueOf(port)).config();
    }

    private static List<Integer> freePorts(List<Integer> wishes) {
        try {
            return FreePorts.find(wishes);
        } catch (IOException none) {
            throw new UncheckedIOException("no port is free for the demo: " + none.getMessage(), none);
        }
    }

    /** The database is a persistent entry, which must not get into a directory of the user. */
    private static int runNode(GivenSettings settings, PrintWriter out) {
        if (settings.flags().containsKey(Keys.DATA_DIR.name())) {
            return runNode(onFreePort(settings), OptionalInt.empty(), () -> {}, out);
        }
        Path folder = temporaryFolder();
        try {
            Config config = onFreePort(settings.with(Keys.DATA_DIR, folder.toString()));
            int database = SampleDatabase.open(DemoCommand::daemon);
            return runNode(config, OptionalInt.of(database), () -> DemoCluster.delete(folder), out);
        } catch (RuntimeException notStarted) {
            DemoCluster.delete(folder);
            throw notStarted;
        }
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("rollcall-demo-");
        } catch (IOException refused) {
            throw new UncheckedIOException(
                    "the demo cannot create a temporary directory; name one with --data-dir: " + refused, refused);
        }
    }

    private static int runNode(Config config, OptionalInt databasePort, Runnable cleanUp, PrintWriter out) {
        Node node = NodeProcess.start(config, WarmUp.NONE);
        Demo demo = create(node, Demo.Share.ALL, databasePort, cleanUp);
        String url = HttpAddress.url(config, node.port()) + "/";
        if (config.isLoopback()) {
            awaitReady(url, out);
        }
        out.println(Demo.HEADLINE);
        NodeProcess.greet(config, node.port(), out);
        Demo.hints(url, Demo.dig(config, node.part(DnsServer.class).port())).forEach(out::println);
        Demo.tour(url, databasePort.isPresent()).forEach(out::println);
        out.println("Ctrl-C ends it.");
        demo.start();
        return NodeProcess.awaitExit();
    }

    private static void awaitReady(String url, PrintWriter out) {
        try {
            if (!new ReadinessProbe().await(url, new CountDownLatch(1))) {
                out.println("The node is not ready yet; " + url + "health/ready says why.");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Creates the sample services of a node, and closes both when the process ends. {@code cleanUp} runs last. */
    static Demo create(Node node, Demo.Share share, OptionalInt databasePort, Runnable cleanUp) {
        ThreadLoop loop = new ThreadLoop("demo");
        Demo demo = new Demo(
                node.registry(),
                node.core().watches().callers()::read,
                loop,
                new SplittableRandom(SEED + share.number()),
                InstantSource.system(),
                share,
                databasePort);
        node.part(PagePart.class).markAsDemo(demo::outage);
        NodeProcess.closeAtExit(() -> {
            demo.stop();
            loop.close();
            node.close();
            cleanUp.run();
        });
        return demo;
    }

    private int runCluster(GivenSettings settings, PrintWriter out) {
        for (Key<?> key : SET_BY_CLUSTER) {
            if (settings.flags().containsKey(key.name())) {
                throw new InvalidConfigException(
                        "--" + key.name() + " cannot go with " + NODES + " " + nodes + ": each node is given its own");
            }
        }
        DemoCluster cluster = new DemoCluster(nodes, arguments(settings), DemoCommand::daemon, out);
        try {
            cluster.start(new SecureRandom());
            NodeProcess.closeAtExit(cluster::close);
            cluster.awaitEnd(settings.config());
        } catch (IOException failed) {
            cluster.close();
            throw new UncheckedIOException("the nodes of the demo cannot be started: " + failed.getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private static List<String> arguments(GivenSettings settings) {
        List<String> arguments = new ArrayList<>();
        if (settings.config().setting(Keys.LOG_LEVEL).source().equals("default")) {
            arguments.addAll(List.of("--" + Keys.LOG_LEVEL.name(), "warn"));
        }
        settings.flags().forEach((name, value) -> arguments.addAll(List.of("--" + name, value)));
        return arguments;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "demo I/O");
        thread.setDaemon(true);
        return thread;
    }
}
