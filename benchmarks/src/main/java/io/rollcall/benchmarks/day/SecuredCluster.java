package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Jvm;
import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.compare.Reference;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Three servers of one product, with the certificates that {@code rollcall init} writes. They reach each other through
 * proxies that count the encrypted bytes.
 */
final class SecuredCluster extends Cluster {
    private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SLOW_POLL_INTERVAL = Duration.ofSeconds(10);
    private static final int READ_BYTES = 4_096;
    private static final String JSON = "application/json";

    /** A member listens on the port at which the others call it. So it needs another address than its proxy. */
    private static final String RAFT_ADDRESS = "127.0.0.2";

    private final List<Integer> ports = Ports.free(NodeGroup.NAMES.size());
    private final List<TcpProxy> wires = new ArrayList<>();

    /** What {@code init} has printed, with the passwords. */
    private final String printed;

    private Optional<String> clientLogin = Optional.empty();

    /** Writes the nodes' files into a new folder, which also gets their logs. */
    SecuredCluster(Path jar, Path folder) {
        super(folder);
        List<String> init = new ArrayList<>(
                List.of(TestProcess.javaHome("java"), "-jar", jar.toString(), "init", "--folder", folder.toString()));
        for (int i = 0; i < ports.size(); i++) {
            init.add(NodeGroup.NAMES.get(i) + "=127.0.0.1:" + ports.get(i));
            wires.add(new TcpProxy(ports.get(i)));
        }
        printed = TestProcess.run(Duration.ofMinutes(1), init);
    }

    /** Starts Rollcall with logins, and waits until its Raft group has a leader. */
    @Override
    void startRollcall(Path jar, List<String> flags, String setting) throws IOException {
        List<String> members = new ArrayList<>();
        for (int port : Ports.free(ports.size())) {
            members.add(NodeGroup.NAMES.get(members.size()) + "@127.0.0.1:" + port);
            wires.add(new TcpProxy(Ports.loopback(port), new InetSocketAddress(RAFT_ADDRESS, port)));
        }
        String operator = login("ops", "ops:(\\S+) >");
        for (int i = 0; i < ports.size(); i++) {
            String name = NodeGroup.NAMES.get(i);
            List<String> arguments = List.of(
                    "-jar",
                    jar.toAbsolutePath().toString(),
                    "--config=rollcall.yaml",
                    setting,
                    "--peers=" + peersOf(i, ""),
                    "--raft.bind=" + RAFT_ADDRESS,
                    "--raft.members=" + String.join(",", members));
            ProcessBuilder program = Jvm.command(flags, arguments)
                    .directory(folder.resolve(name).toFile())
                    .redirectError(folder.resolve(name + ".log").toFile());
            Server node = Server.start("node " + name, ports.get(i), program);
            nodes.add(node);
            polls.add(new Poll(node, LoadRequest.read("/metrics", "text/plain").withHeader(operator), SCRAPE_INTERVAL));
        }
        clientLogin = Optional.of(login("clients", "//clients:([^@]+)@"));
        // The requests of the page's list of applications: see shell.js.
        page(LoadRequest.read("/api/v1/watch", "text/event-stream").withHeader(operator), POLL_INTERVAL);
        page(LoadRequest.read("/api/v1/verdicts", JSON).withHeader(operator), POLL_INTERVAL);
        page(LoadRequest.read("/api/v1/cluster", JSON).withHeader(operator), POLL_INTERVAL);
        page(LoadRequest.read("/api/v1/identity", JSON).withHeader(operator), SLOW_POLL_INTERVAL);
        page(LoadRequest.read("/api/v1/namespaces", JSON).withHeader(operator), SLOW_POLL_INTERVAL);
        awaitText("/api/v1/raft", "\"LEADER\"");
    }

    private void page(LoadRequest request, Duration pause) {
        polls.add(new Poll(nodes.get(0), request, pause));
    }

    private String login(String name, String passwordPattern) {
        Matcher password = Pattern.compile(passwordPattern).matcher(printed);
        if (!password.find()) {
            throw new IllegalStateException("init printed no password of " + name);
        }
        return "Authorization: " + CredentialsFile.basic(name + ":" + password.group(1));
    }

    /** Starts Eureka without logins, and does not wait for it. Its page makes no requests while it is open. */
    @Override
    void startEureka(Reference reference, List<String> flags, Map<String, String> properties) {
        List<String> trusting = new ArrayList<>(flags);
        trusting.addAll(List.of(
                "-Dcom.netflix.eureka.shouldSSLConnectionsUseSystemSocketFactory=true",
                "-Djavax.net.ssl.trustStore=" + folder.resolve("clients/trusted.p12"),
                "-Djavax.net.ssl.trustStorePassword=rollcall"));
        for (int i = 0; i < ports.size(); i++) {
            Path own = folder.resolve(NodeGroup.NAMES.get(i));
            Map<String, String> all = new HashMap<>(properties);
            all.putAll(Map.of(
                    "server.ssl.certificate", "file:" + own.resolve("certificate.pem"),
                    "server.ssl.certificate-private-key", "file:" + own.resolve("key.pem"),
                    "eureka.client.service-url.defaultZone", peersOf(i, "/eureka/"),
                    "eureka.server.my-url", "http://localhost:1/eureka/",
                    // With the default of 200 ms, the servers repeat their handshakes without end on a busy
                    // machine.
                    "eureka.server.peer-node-connect-timeout-ms", "10000",
                    "eureka.server.peer-node-read-timeout-ms", "10000",
                    "management.endpoints.web.exposure.include", "prometheus"));
            Server node = reference.start(trusting, ports.get(i), all);
            nodes.add(node);
            polls.add(new Poll(node, LoadRequest.read("/actuator/prometheus", "text/plain"), SCRAPE_INTERVAL));
        }
    }

    private String peersOf(int node, String path) {
        return IntStream.range(0, ports.size())
                .filter(other -> other != node)
                .mapToObj(other -> "https://127.0.0.1:" + wires.get(other).port() + path)
                .collect(Collectors.joining(","));
    }

    @Override
    void awaitListed(int instances) throws IOException {
        String hash = "\"apps__hashcode\":\"" + (instances == 0 ? "" : "UP_" + instances + "_") + "\"";
        awaitText("/eureka/apps/", hash);
    }

    /** Waits until each node's answer has a text within its first {@value #READ_BYTES} bytes. */
    private void awaitText(String path, String text) throws IOException {
        SSLSocketFactory tls = TrustedFile.open(folder.resolve("clients/trusted.pem"))
                .context()
                .getSocketFactory();
        for (Server node : nodes) {
            String what = node.name() + " to show " + text + " at " + path;
            Pace.await(what, Duration.ofMinutes(3), Duration.ofSeconds(1), () -> {
                checkRunning(node);
                return read(node, path, tls).contains(text);
            });
        }
    }

    /** Returns an empty text if the node does not answer yet. */
    private String read(Server node, String path, SSLSocketFactory tls) throws IOException {
        HttpsURLConnection https = (HttpsURLConnection)
                URI.create("https://127.0.0.1:" + node.port() + path).toURL().openConnection(Proxy.NO_PROXY);
        https.setSSLSocketFactory(tls);
        https.setReadTimeout(30_000);
        https.setRequestProperty("Accept", JSON);
        https.setRequestProperty("Accept-Encoding", "gzip");
        clientLogin.ifPresent(line -> https.setRequestProperty("Authorization", line.split(": ", 2)[1]));
        try (InputStream sent = https.getInputStream();
                InputStream plain = "gzip".equals(https.getContentEncoding()) ? new GZIPInputStream(sent) : sent) {
            return new String(plain.readNBytes(READ_BYTES), StandardCharsets.UTF_8);
        } catch (IOException notYet) {
            return "";
        } finally {
            https.disconnect();
        }
    }

    @Override
    LoadRequest asClient(LoadRequest request) {
        return clientLogin.map(request::withHeader).orElse(request);
    }

    @Override
    boolean hasTls() {
        return true;
    }

    @Override
    long carried() {
        return wires.stream().mapToLong(TcpProxy::bytes).sum();
    }

    @Override
    public void close() {
        super.close();
        wires.forEach(TcpProxy::close);
    }
}
