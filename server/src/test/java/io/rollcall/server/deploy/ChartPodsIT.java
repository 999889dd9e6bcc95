package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.Shell;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs processes from the command, the variables and the files that the chart renders. The test does the work of
 * cert-manager and the kubelet. Each pod has a loopback address of its own, so it keeps the ports of the chart.
 */
@Tag("system")
class ChartPodsIT {
    private static final int PORT = 8761;
    private static final int RAFT_PORT = 9761;
    private static final String OPERATOR = "ops:" + AccessList.secret("ops");

    /** A port that no other test has makes the addresses unique. */
    private final int unique = Ports.free();

    /** The content of each key of a Secret, by {@code SECRET/KEY}. */
    private final Map<String, String> secrets = new HashMap<>();

    private final Map<String, TestAuthority> issuers = new HashMap<>();
    private final Map<String, TestIdentity> issued = new HashMap<>();
    private final List<Pod> pods = new ArrayList<>();
    private final Path folder;
    private final Path workingDirectory;

    @AutoClose
    private final Shell shell;

    ChartPodsIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        workingDirectory = Files.createDirectory(folder.resolve("etc"));
        Path hosts = Files.write(
                folder.resolve("hosts"),
                IntStream.range(0, 4).mapToObj(i -> address(i) + " " + host(i)).toList());
        shell = new Shell(workingDirectory, "-Djdk.net.hosts.file=" + hosts);
        shell.environment.put("ROLLCALL_DATA_DIR", folder.resolve("data").toString());
        secrets.put(
                "rollcall-secrets/access",
                Files.readString(new AccessList(folder).add("ops", "admin").path()));
        secrets.put("rollcall-secrets/cluster-secret", "c".repeat(32));
    }

    private String address(int pod) {
        return "127." + unique / 256 + "." + unique % 256 + "." + (pod + 1);
    }

    private static String host(int pod) {
        return "rollcall-" + pod + ".rollcall-nodes.registry.svc";
    }

    private void issueCertificates(Chart chart, String generation) throws IOException {
        for (JsonNode certificate : chart.all("Certificate")) {
            JsonNode spec = certificate.path("spec");
            if (!spec.has("isCA")) {
                String secret = spec.path("secretName").asText();
                String names = spec.path("dnsNames")
                        .valueStream()
                        .map(name -> "dns:" + name.asText())
                        .collect(Collectors.joining(","));
                TestAuthority issuer = issuers.computeIfAbsent(
                        spec.at("/issuerRef/name").asText(), name -> TestAuthority.create(folder, name));
                TestIdentity identity = issuer.issue(secret + "-" + generation, names, 90);
                issued.put(secret, identity);
                secrets.put(secret + "/tls.key", Files.readString(identity.key()));
                secrets.put(secret + "/tls.crt", Files.readString(identity.certificate()));
                secrets.put(secret + "/ca.crt", Files.readString(issuer.certificate()));
            }
        }
    }

    /** Writes the projected volume. As in a pod, each file is a link, and one rename replaces them all. */
    private void mount(Chart chart) throws IOException {
        Map<String, String> files = new HashMap<>();
        for (JsonNode map : chart.all("ConfigMap")) {
            map.path("data").forEachEntry((name, text) -> files.put(name, text.asText()));
        }
        files.put("rollcall.yaml", chart.settings());
        for (JsonNode secret : chart.pod().findValue("projected").findValues("secret")) {
            for (JsonNode item : secret.path("items")) {
                String key =
                        secret.path("name").asText() + "/" + item.path("key").asText();
                files.put(item.path("path").asText(), Objects.requireNonNull(secrets.get(key), key));
            }
        }
        Path mountPath = Path.of(chart.container()
                .path("volumeMounts")
                .valueStream()
                .filter(mount -> mount.path("name").asText().equals("rollcall-settings"))
                .findFirst()
                .orElseThrow()
                .path("mountPath")
                .asText());
        Path volume = Files.createDirectories(
                workingDirectory.resolve(Path.of("/etc/rollcall").relativize(mountPath)));
        Path version = Files.createTempDirectory(volume, "..");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(version.resolve(file.getKey()), file.getValue());
            if (!Files.exists(volume.resolve(file.getKey()), LinkOption.NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(volume.resolve(file.getKey()), Path.of("..data", file.getKey()));
            }
        }
        Files.move(
                Files.createSymbolicLink(volume.resolve("..next"), version),
                volume.resolve("..data"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private Pod startPod(Chart chart, HttpClient client, String credentials) {
        Pod pod = new Pod("rollcall-" + pods.size(), shell, PORT, client, credentials);
        pod.address = address(pods.size());
        pods.add(pod);
        pod.start(chart.first("StatefulSet").path("spec"));
        return pod;
    }

    private HttpClient trusting(String file) throws Exception {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(TrustedFile.open(workingDirectory.resolve(file)).context(certificate -> true))
                .build();
    }

    private void install(Chart chart) throws Exception {
        issueCertificates(chart, "first");
        mount(chart);
        for (int i = 0; i < chart.first("StatefulSet").at("/spec/replicas").asInt(); i++) {
            startPod(chart, trusting("trusted.pem"), OPERATOR);
        }
        pods.forEach(Pod::awaitReady);
    }

    private void assertWritesReachAll(String id) {
        new LedgerEntry(id, 1).awaitPut(pods.get(0).node());
        FleetInstance.of("ephemeral-" + id, Duration.ofHours(1))
                .register(pods.get(0).node());
        for (Pod pod : pods) {
            pod.node().awaitStatus(200, "/eureka/instances/" + id);
            pod.node().awaitStatus(200, "/eureka/instances/ephemeral-" + id);
        }
    }

    /** Connects as a member does, because the Raft port closes connections that name no protocol. */
    private Certificate shownToMembers(Pod pod) throws Exception {
        SSLContext member = SSLContext.getInstance("TLS");
        IdentityFiles identity = IdentityFiles.open(
                workingDirectory.resolve("raft-key.pem"), workingDirectory.resolve("raft-certificate.pem"));
        TrustedFile trusted = TrustedFile.open(workingDirectory.resolve("raft-trusted.pem"));
        member.init(new KeyManager[] {identity.keyManager()}, new TrustManager[] {trusted.trustManager()}, null);
        return shown(pod, RAFT_PORT, member, "rollcall-raft");
    }

    private static Certificate shown(Pod pod, int port, SSLContext caller, String... protocols) throws IOException {
        try (SSLSocket socket = (SSLSocket) caller.getSocketFactory().createSocket(pod.address, port)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(protocols);
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    private void awaitCertificate(String secret, Callable<Certificate> shown) {
        Awaitility.await(secret)
                .atMost(Eventually.PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(shown, Objects.requireNonNull(issued.get(secret)).first()::equals);
    }

    @Test
    void three_pods_commit_a_write_and_take_rotated_certificates() throws Exception {
        Chart chart = Chart.production("certManager.issuerRef.name=company");
        install(chart);
        assertWritesReachAll("before");

        issueCertificates(chart, "second");
        mount(chart);

        for (Pod pod : pods) {
            awaitCertificate(
                    "rollcall-tls",
                    () -> shown(
                            pod,
                            PORT,
                            Objects.requireNonNull(issuers.get("company")).trusted()));
            awaitCertificate("rollcall-raft-tls", () -> shownToMembers(pod));
        }
        assertWritesReachAll("after");
    }

    /** Kubernetes replaces the old pods only when the new one is ready. */
    @Test
    @LongRun
    void a_fourth_pod_joins_before_the_others_restart() throws Exception {
        install(Chart.production(""));
        assertWritesReachAll("before");

        Chart larger = Chart.production("replicas=4");
        mount(larger);
        Pod added = startPod(larger, trusting("trusted.pem"), OPERATOR);
        added.node().awaitStatus(200, "/health/live");
        String command = Chart.GUIDE.text("add").replaceFirst("kubectl .* -- ", "");
        shell.environment.put("ROLLCALL_AT", host(0) + ":" + PORT);
        shell.environment.put("ROLLCALL_TRUSTED_FILE", "trusted.pem");
        Files.writeString(workingDirectory.resolve("ops"), OPERATOR);
        shell.run(command.replace("<ops", "< <(cat ops)"));

        added.awaitReady();
        assertWritesReachAll("after");
    }

    @Test
    @LongRun
    void a_trial_serves_without_a_login() throws Exception {
        Chart chart = Chart.render("", "trial=true");
        mount(chart);
        startPod(chart, HttpClient.newHttpClient(), "");
        ShowsInstances node = ShowsInstances.at("http://" + address(0) + ":" + PORT);

        Eventually.asserted(() -> assertThat(node.isReady()).as(shell::outputs).isTrue());
        new LedgerEntry("entry", 1).awaitPut(node);
    }

    @Test
    @LongRun
    void settings_also_apply_to_the_secrets_of_init() throws Exception {
        Chart chart = Chart.render("", "replicas=1,settings.delta.enabled=false");
        SecuredSetup setup = SecuredSetup.create(folder, List.of("rollcall-0=" + host(0)));
        Files.move(setup.folder().resolve("rollcall-0"), workingDirectory.resolve("rollcall-0"));
        mount(chart);
        shell.environment.put("TMPDIR", folder.toString());
        Pod pod = startPod(chart, trusting(setup.trusted().toString()), setup.operator());

        pod.awaitReady();
        pod.node().get("/eureka/apps").expect(200);
        pod.node().get("/eureka/apps/delta").expect(403);
    }
}
