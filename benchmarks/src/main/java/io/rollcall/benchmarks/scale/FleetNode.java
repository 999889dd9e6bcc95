package io.rollcall.benchmarks.scale;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** A node whose fleet is in one {@link State}. Its methods send the requests that {@link ByStates} measures. */
final class FleetNode implements AutoCloseable {
    /**
     * These flags turn off the C2 compiler, which would work for minutes and use more CPU time than the requests. They
     * also touch the whole heap at the start, because its page faults can double the CPU time of a read.
     */
    private static final List<String> FLAGS =
            List.of("-Xms2g", "-Xmx2g", "-XX:+AlwaysPreTouch", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1");

    /** This lease lasts longer than a measurement, so no instance has to renew. */
    private static final LeaseTerms LIVING = new LeaseTerms(600, 600);

    /** Long enough that self-preservation sees many missed renewals before the first lease ends. */
    private static final LeaseTerms CRASHED = new LeaseTerms(1, 20);

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int CONNECTIONS = 64;
    private static final Instance PROBE = Instance.of(
                    "PROBE", "probe", "10.255.0.1", "10.255.0.1", new Port(8080, true))
            .withVips(new Vips("cart", null))
            .withLease(LIVING);

    private static final Instance JOINED_PROBE =
            Instance.of("PROBE", "joined", "10.255.0.2", "10.255.0.2", new Port(8080, true));

    private final Fleet fleet;
    private final Path folder;
    private final List<String> settings = new ArrayList<>();
    private final int port = Ports.free();
    private final int dnsPort = Ports.free();
    private final Path jar;
    private final State state;
    private Server server;
    private int changes;

    enum State {
        NORMAL("normal"),
        HELD("half held"),
        REMEMBERED("all remembered"),
        FAILED_OVER("half failed over"),
        JOINED("half joined");

        final String label;

        State(String label) {
            this.label = label;
        }
    }

    FleetNode(Path jar, int instances, State state) throws IOException {
        this.jar = jar;
        this.state = state;
        fleet = Fleet.of(instances);
        folder = Files.createTempDirectory("rollcall-benchmark-");
        settings.addAll(List.of(
                "--data-dir=" + folder,
                "--dns.port=" + dnsPort,
                "--nacos.port=" + Ports.freePair(1_000),
                "--start.warm-up=0s",
                "--proxies.restart-grace=0s",
                "--delta.retention=10m"));
        if (state == State.FAILED_OVER) {
            settings.add("--fallback=public=west");
        } else if (state == State.JOINED) {
            settings.add("--fallback=public=+west");
        }
        server = start();
    }

    private Server start() throws IOException {
        return Server.rollcall("Rollcall", port, jar, FLAGS, ProcessBuilder.Redirect.INHERIT, settings);
    }

    /** Registers the fleet. If the state needs crashed instances, the first half of the fleet gets short leases. */
    void fill() throws IOException {
        server.awaitAnswer("/health/ready");
        if (state == State.FAILED_OVER) {
            register("/ns/west", 0, fleet.size(), LIVING);
        } else if (state == State.JOINED) {
            register("/ns/west", fleet.size() / 2, number -> fleet.instance(2 * number), LIVING);
            register("", fleet.size() / 2, number -> fleet.instance(2 * number + 1), LIVING);
            register("/ns/west", 1, number -> JOINED_PROBE, LIVING);
            return;
        }
        register("", 0, crashed(), CRASHED);
        register("", crashed(), fleet.size(), LIVING);
        if (state == State.REMEMBERED) {
            server.close();
            server = start();
        }
    }

    private int crashed() {
        return state == State.HELD || state == State.FAILED_OVER ? fleet.size() / 2 : 0;
    }

    private void register(String prefix, int from, int to, LeaseTerms terms) throws IOException {
        register(prefix, to - from, number -> fleet.instance(from + number), terms);
    }

    private void register(String prefix, int count, IntFunction<Instance> instances, LeaseTerms terms)
            throws IOException {
        Load.send(
                List.of(port),
                CONNECTIONS,
                count,
                i -> LoadRequest.register(prefix, instances.apply(i).withLease(terms)));
    }

    /** Waits until the node has reached the state to be measured, and fails if that takes too long. */
    void awaitState() throws IOException {
        server.awaitAnswer("/health/ready");
        Pace.await(
                "the state " + state.label,
                PATIENCE,
                Duration.ofSeconds(1),
                () -> server.samples("registry_instances_held").sum() == crashed()
                        && server.samples("registry_instances_remembered").sum()
                                == (state == State.REMEMBERED ? fleet.size() : 0)
                        && (state != State.FAILED_OVER
                                || server.read(applicationPath() + "/ranking")
                                        .text()
                                        .contains("CURRENT_FALLBACK")));
    }

    private String applicationPath() {
        return "/api/v1/applications/" + fleet.instance(0).app();
    }

    long cpuMillis() {
        return server.cpuMillis();
    }

    /** Reads the first application. If the state has held, remembered or borrowed applications, this is one of them. */
    void read(int times) throws IOException {
        try (HttpConnection http = server.connect()) {
            byte[] request = HttpConnection.get(applicationPath());
            for (int i = 0; i < times; i++) {
                http.ask(request).expect(200);
            }
        }
    }

    /** Changes the own instance of {@code probe}, whose virtual address is {@code cart}. A DNS query follows each change. */
    void changeAndResolve(String name, int expectedCode, int times) throws IOException {
        byte[] query = Message.newQuery(
                        Record.newRecord(Name.fromString(name + ".service.rollcall."), Type.A, DClass.IN))
                .toWire();
        try (HttpConnection http = server.connect();
                DatagramSocket dns = new DatagramSocket()) {
            dns.connect(InetAddress.getLoopbackAddress(), dnsPort);
            dns.setSoTimeout((int) PATIENCE.toMillis());
            for (int i = 0; i < times; i++) {
                http.ask(LoadRequest.register(PROBE.withMoreMetadata(Map.of("version", "" + changes++)))
                                .bytes())
                        .expect(204);
                byte[] answer = new byte[512];
                dns.send(new DatagramPacket(query, query.length));
                dns.receive(new DatagramPacket(answer, answer.length));
                int code = new Message(answer).getRcode();
                if (code != expectedCode) {
                    throw new IOException("the query for " + name + " got " + Rcode.string(code));
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        Disk.remove(folder);
    }
}
