package io.rollcall.server.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryChange;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.system.clients.spring.EurekaToken;
import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.server.system.nacos.NacosPrograms;
import io.rollcall.server.system.nacos.RealNacosClient;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestIdentity;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests real clients whose tokens and certificates expire and are renewed. All clients run at once, so that the test
 * waits for the expiry only once.
 */
@Tag("system")
class RenewedProofsIT {
    /**
     * How long the test waits for a removal after a token or certificate has expired. This is longer than a lease, and
     * longer than the 30 s in which a Nacos client must replace its connection.
     */
    private static final Duration UNTIL_REMOVAL = Duration.ofSeconds(40);

    private static final String NACOS_INSTANCE = "{'ip':'127.0.0.1','port':9001}";
    private static final Path DOCS = Path.of("..", "docs");

    private final Path folder;
    private final int port = Ports.free();
    private final int nacosPort = Ports.freePair(1_000);
    private final String url = "https://localhost:" + port + "/eureka/";
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<String> removals = new CopyOnWriteArrayList<>();
    private final ShortProofs proofs;

    RenewedProofsIT(@TempDir Path folder) {
        this.folder = folder;
        proofs = open(new ShortProofs(folder));
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.push(resource);
        return resource;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void no_watcher_sees_a_removal_until_the_clients_leave() throws Exception {
        RollcallProcess node = startNode("");
        RegistryClient byToken =
                java("JAVA-TOKEN", url, ClientSettings.builder().token(proofs.tokens.token()));
        RegistryClient byCertificate = java(
                "JAVA-CERTIFICATE",
                url,
                ClientSettings.builder().certificate(proofs.identities.key(), proofs.identities.certificates()));
        RegistryClient byPassword = java(
                "JAVA-PASSWORD",
                url.replace("//", "//apps:" + AccessList.secret("apps") + "@"),
                ClientSettings.builder());
        List<RegistryClient> watchers = List.of(byToken, byCertificate, byPassword);
        List<Runnable> departures = new ArrayList<>(List.of(
                nacos("nacos-token", NacosPrograms.WITH_OIDC, "nacos.client.auth.oidc."),
                nacos("nacos-certificate", NacosPrograms.NEWEST, "nacos.remote.client.rpc.tls.mutualAuth"),
                command("command-token", "--credentials-file=" + proofs.tokens.token()),
                command(
                        "command-certificate",
                        "--key-file=" + proofs.identities.key(),
                        "--certificates-file=" + proofs.identities.certificates()),
                springWithToken("spring-template", SpringClient.Transport.REST_TEMPLATE)::close,
                springWithToken("spring-client", SpringClient.Transport.REST_CLIENT)::close));
        SpringClient beforeRestart = springWithNewCertificate(
                SpringClient.Transport.REST_CLIENT, "eureka.client.should-unregister-on-shutdown=false");
        int all = watchers.size() + departures.size() + 1;
        awaitApplications(watchers, all);

        beforeRestart.close();
        departures.add(springWithNewCertificate(SpringClient.Transport.REST_TEMPLATE)::close);
        Eventually.pass(ShortProofs.LIFE.plus(UNTIL_REMOVAL));

        assertThat(removals).as(node.output()).isEmpty();
        assertThat(node.output()).doesNotContain("ERROR", "with 401", "eyJ");
        assertThat(byToken.counts().resumedWatches()).isPositive();
        assertThat(byCertificate.counts().resumedWatches()).isPositive();
        departures.forEach(Runnable::run);
        awaitApplications(watchers, watchers.size());
        Eventually.asserted(() -> assertThat(removals).hasSize(watchers.size() * departures.size()));
    }

    @Test
    void with_grace_all_instances_outlast_their_last_tokens_and_a_crash_of_the_node() throws Exception {
        RollcallProcess node = startNode(" grace=1h");
        RegistryClient watcher = java(
                "JAVA-PASSWORD",
                url.replace("//", "//apps:" + AccessList.secret("apps") + "@"),
                ClientSettings.builder());
        java("JAVA-TOKEN", url, ClientSettings.builder().token(proofs.tokens.token()));
        nacos("nacos-token", NacosPrograms.WITH_OIDC, "nacos.client.auth.oidc.");
        command("command-token", "--credentials-file=" + proofs.tokens.token());
        springWithToken("spring-client", SpringClient.Transport.REST_CLIENT);
        awaitApplications(List.of(watcher), 5);

        proofs.stopRenewals();
        Eventually.until(() -> node.output().contains(Identity.EXPIRED));
        node.kill();
        node.with("proxies.restart-grace=20s").started();
        Eventually.pass(UNTIL_REMOVAL);

        assertThat(removals).as(node.output()).isEmpty();
        assertThat(proofs.authority
                        .at(port)
                        .get("/page.json", "Authorization", AccessList.basic("apps"))
                        .expect(200)
                        .json()
                        .get("remembered"))
                .isEmpty();
    }

    @Test
    void the_manual_shows_the_bean_that_runs_here() throws IOException {
        String source = Files.readString(
                Path.of("src/test/java", EurekaToken.class.getName().replace('.', '/') + ".java"));
        assertThat(DOCS.resolve("eureka-clients.md"))
                .content()
                .contains(source.substring(source.indexOf("    @Bean"), source.lastIndexOf('}'))
                        .indent(-4));
    }

    private static void awaitApplications(List<RegistryClient> watchers, int count) {
        watchers.forEach(watcher -> Eventually.asserted(
                () -> assertThat(watcher.directory().applicationNames()).hasSize(count)));
    }

    private RollcallProcess startNode(String issuerOptions) throws IOException {
        TestIdentity own = proofs.authority.issue("node");
        Path access = new AccessList(folder).add("apps", "register=*").path();
        Files.writeString(
                access,
                Files.readString(access)
                        + "pods register=* company:sub=shop\nhosts register=* certificate:dns=shop.example\n");
        return open(new RollcallProcess("node", "127.0.0.1", port))
                .with(
                        "access.file=" + access,
                        "issuers=" + proofs.issuer.entry("company") + issuerOptions,
                        "tls.key-file=" + own.key(),
                        "tls.certificates-file=" + own.certificate(),
                        "tls.client-trusted-file=" + proofs.authority.certificate(),
                        "tls.required=false",
                        "data-dir=" + folder.resolve("data"),
                        "nacos.port=" + nacosPort,
                        "self-preservation.enabled=false")
                .started();
    }

    /** Starts a client that registers, and notes each removal that it sees. */
    private RegistryClient java(String app, String server, ClientSettings.Builder settings) {
        RegistryClient client = open(RegistryClient.start(settings.server(server)
                .trust(proofs.authority.certificate())
                .instance(Instances.up(app, "one").withLease(new LeaseTerms(1, 15)))
                .distrust(Duration.ZERO)
                .build()));
        client.changes().subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(RegistryChange change) {
                if (change.action() == ActionType.DELETED) {
                    removals.add(app + " lost " + change.key());
                }
            }

            @Override
            public void onError(Throwable failure) {
                removals.add(app + " failed: " + failure);
            }

            @Override
            public void onComplete() {}
        });
        client.awaitReady(Eventually.PATIENCE);
        return client;
    }

    /** Starts {@code rollcall register}, and returns an action that stops it. */
    private Runnable command(String app, String... login) {
        List<String> words = new ArrayList<>(List.of(
                "register", app, "--port=9001", "--at=" + url, "--trusted-file=" + proofs.authority.certificate()));
        words.addAll(List.of(login));
        return open(RollcallJar.CURRENT.start(folder, words.toArray(String[]::new)))::stop;
    }

    /** Registers through a Nacos client, which then stays idle. Returns an action that deregisters the instance. */
    private Runnable nacos(String service, String version, String firstSetting) throws IOException {
        List<String> java = new ArrayList<>(TestProcess.JAVA);
        java.add("-Dnacos.remote.client.rpc.tls.enable=true");
        java.add("-Dnacos.remote.client.rpc.tls.trustCollectionChainPath=file:" + proofs.authority.certificate());
        java.addAll(example("nacos.md", "-D" + firstSetting));
        RealNacosClient client = open(new RealNacosClient(
                java,
                version,
                "DEFAULT_GROUP",
                folder.resolve(service),
                List.of("localhost:" + nacosPort, "", "", "")));
        client.call("register", service, NACOS_INSTANCE);
        return () -> client.call("deregister", service, NACOS_INSTANCE);
    }

    private SpringClient springWithToken(String app, SpringClient.Transport transport) {
        return spring(
                app,
                transport,
                List.of(
                        "spring.main.sources=" + EurekaToken.class.getName(),
                        "registry.token-file=" + proofs.tokens.token(),
                        "eureka.client.tls.enabled=true",
                        "eureka.instance.lease-expiration-duration-in-seconds=15"));
    }

    /**
     * Issues a certificate, and starts a new Spring client with it, because Spring reads its key store only at startup.
     */
    private SpringClient springWithNewCertificate(SpringClient.Transport transport, String... more) throws IOException {
        proofs.authority.issue("shop", "dns:shop.example", 1);
        List<String> properties = new ArrayList<>(example("eureka-clients.md", "eureka.client.tls.enabled"));
        properties.addAll(List.of(more));
        return spring("spring-certificate", transport, properties);
    }

    private SpringClient spring(String app, SpringClient.Transport transport, List<String> properties) {
        Stream<String> trust = Stream.of(
                "eureka.client.tls.trust-store=file:" + folder.resolve("authority.p12"),
                "eureka.client.tls.trust-store-password=" + TestIdentity.PASSWORD);
        return open(SpringClient.start(
                url, app, transport, Stream.concat(trust, properties.stream()).toArray(String[]::new)));
    }

    /** Returns the manual's code block that starts with this text, adapted to the files and the issuer of this test. */
    private List<String> example(String page, String beginning) throws IOException {
        String text = Files.readString(DOCS.resolve(page));
        int start = text.indexOf("\n" + beginning) + 1;
        assertThat(start).as(beginning).isPositive();
        return text.substring(start, text.indexOf("```", start))
                .replace("/etc/shop/tls.", proofs.identities.folder() + "/tls.")
                .replace("/etc/shop", folder.toString())
                .replace("https://sso.example.org/realms/main", proofs.issuer.url())
                .replace("PASSWORD", TestIdentity.PASSWORD)
                .lines()
                .toList();
    }
}
