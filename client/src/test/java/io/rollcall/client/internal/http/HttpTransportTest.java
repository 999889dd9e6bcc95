package io.rollcall.client.internal.http;

import static com.github.tomakehurst.wiremock.client.WireMock.absent;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.deleteRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.equalToJson;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.putRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.client.ClientFixtures.json;
import static io.rollcall.testkit.Eventually.PATIENCE;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.client.ClientFixtures;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.Directory;
import io.rollcall.client.HttpRig;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.internal.settings.CallSettings;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TlsMock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests over HTTP, and the replies for each kind of misbehaving server. */
class HttpTransportTest {
    @AutoClose("stop")
    private static final WireMockServer server =
            new WireMockServer(TlsMock.options().gzipDisabled(true).containerThreads(20));

    private static final RegistryRequest FETCH = new RegistryRequest.FetchAll();
    private static final Instance OWN = up("SHOP", "shop-1").withLastDirtyTimestamp(1_700_000_000_123L);
    private static final RegistryRequest REGISTER = new RegistryRequest.Register(OWN, 0);
    private static final RegistryRequest RENEW =
            new RegistryRequest.Renew(OWN.key(), InstanceStatus.UP, 1_700_000_000_123L);
    private static final RegistryRequest CANCEL = new RegistryRequest.Cancel(OWN.key());
    private static final Applications REGISTRY = full(up("ORDERS", "o-1"), up("STOCK", "s-1"));
    private static final int MAX_BODY = 64 << 10;

    private final ClientEnvironment environment =
            RealEnvironment.open(settings().build());

    @BeforeAll
    static void listen() {
        server.start();
    }

    @BeforeEach
    void forget() {
        server.resetAll();
    }

    @AfterEach
    void close() {
        environment.closing().run();
    }

    private static ClientSettings.Builder settings() {
        return HttpRig.patient().server(at(server.port()).base().toString()).maxBodyBytes(MAX_BODY);
    }

    private static ServerAddress at(int port) {
        return ServerAddress.parse("http://127.0.0.1:" + port + "/eureka", "");
    }

    private RegistryReply send(RegistryRequest request) {
        return send(environment, at(server.port()), request);
    }

    private static RegistryReply send(ClientEnvironment by, ServerAddress address, RegistryRequest request) {
        CompletableFuture<RegistryReply> reply = new CompletableFuture<>();
        by.transport().send(address, request, reply::complete);
        return reply.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    private static void answers(ResponseDefinitionBuilder response) {
        server.stubFor(any(anyUrl()).willReturn(response));
    }

    private static ResponseDefinitionBuilder ok(byte[] body) {
        return status(200).withHeader("Content-Type", "application/json").withBody(body);
    }

    private static ResponseDefinitionBuilder packed(byte[] body) {
        return ok(body).withHeader("Content-Encoding", "gzip");
    }

    @Test
    void a_registration_is_posted_in_eureka_format() {
        answers(status(204));
        assertThat(send(REGISTER)).isEqualTo(new RegistryReply.Accepted());
        server.verify(postRequestedFor(urlEqualTo("/eureka/apps/SHOP"))
                .withHeader("Content-Type", equalTo("application/json"))
                .withHeader("Accept", equalTo("application/json"))
                .withHeader("Authorization", absent())
                .withRequestBody(equalToJson("""
                        {"instance":{"instanceId":"shop-1","hostName":"shop-1.example","app":"SHOP",
                         "ipAddr":"10.0.0.1","status":"UP","overriddenStatus":"UNKNOWN","countryId":1,
                         "port":{"$":8080,"@enabled":"true"},"securePort":{"$":443,"@enabled":"false"},
                         "dataCenterInfo":{"@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo",
                          "name":"MyOwn"},
                         "leaseInfo":{"renewalIntervalInSecs":30,"durationInSecs":90},
                         "metadata":{"@class":"java.util.Collections$EmptyMap"},
                         "vipAddress":"SHOP","secureVipAddress":"SHOP",
                         "lastDirtyTimestamp":"1700000000123"}}
                        """)));
    }

    @Test
    void a_renewal_has_status_and_version_and_no_body() {
        answers(status(200));
        assertThat(send(RENEW)).isEqualTo(new RegistryReply.Accepted());
        server.verify(putRequestedFor(urlEqualTo("/eureka/apps/SHOP/shop-1?status=UP&lastDirtyTimestamp=1700000000123"))
                .withHeader("Content-Length", equalTo("0")));
    }

    @Test
    void an_id_with_special_characters_is_one_path_segment() {
        answers(status(200));
        Instance odd = up("SHOP", "host:shop:8080 50%?#ä+x");
        assertThat(send(new RegistryRequest.Cancel(odd.key()))).isEqualTo(new RegistryReply.Accepted());
        server.verify(deleteRequestedFor(urlEqualTo("/eureka/apps/SHOP/host:shop:8080%2050%25%3F%23%C3%A4%2Bx")));
    }

    @Test
    void a_fetch_requests_gzip_and_accepts_answers_with_and_without_it() {
        answers(packed(Gzip.pack(json(REGISTRY))));
        assertThat(send(FETCH)).isEqualTo(new RegistryReply.Listed(REGISTRY));
        answers(ok(json(REGISTRY)));
        assertThat(send(new RegistryRequest.FetchDelta())).isEqualTo(new RegistryReply.Listed(REGISTRY));
        server.verify(getRequestedFor(urlEqualTo("/eureka/apps"))
                .withHeader("Accept", equalTo("application/json"))
                .withHeader("Accept-Encoding", equalTo("gzip")));
        server.verify(getRequestedFor(urlEqualTo("/eureka/apps/delta")));
    }

    @Test
    void an_answer_recorded_from_a_eureka_server_is_read() throws IOException {
        try (InputStream recorded = HttpTransportTest.class.getResourceAsStream("/eureka/apps.json.gz")) {
            assertThat(recorded).isNotNull();
            answers(packed(recorded.readAllBytes()));
        }
        RegistryReply.Listed listed = (RegistryReply.Listed) send(FETCH);
        Directory directory = ClientFixtures.directory(listed.applications());
        assertThat(directory.size()).isPositive();
        assertThat(directory.appsHashCode()).isEqualTo(listed.applications().appsHashCode());
    }

    @Test
    void a_single_object_is_read_as_a_list_of_one() {
        String one = new String(json(full(up("ORDERS", "o-1"))), StandardCharsets.UTF_8)
                .replace("[{\"name\"", "{\"name\"")
                .replace("[{\"instanceId\"", "{\"instanceId\"")
                .replace("}]}]}}", "}}}}");
        assertThat(one).doesNotContain("[");
        answers(ok(EurekaJson.utf8(one)));
        assertThat(send(FETCH)).isEqualTo(new RegistryReply.Listed(full(up("ORDERS", "o-1"))));
    }

    @Test
    void credentials_are_sent_as_basic_authorization_only() {
        answers(status(200).withFault(Fault.EMPTY_RESPONSE));
        ServerAddress secured = ServerAddress.parse("http://ann:s3cret@127.0.0.1:" + server.port() + "/eureka", "");
        assertThat(send(environment, secured, FETCH).toString())
                .doesNotContain("s3cret")
                .doesNotContain("YW5u");
        // ann:s3cret
        server.verify(getRequestedFor(urlEqualTo("/eureka/apps"))
                .withHeader("Authorization", equalTo("Basic YW5uOnMzY3JldA==")));
    }

    @Test
    void status_404_means_unknown_also_with_a_web_page() {
        answers(status(404).withHeader("Content-Type", "text/html").withBody("<html>no</html>"));
        for (RegistryRequest request : new RegistryRequest[] {RENEW, CANCEL, FETCH, REGISTER}) {
            assertThat(send(request)).isEqualTo(new RegistryReply.Unknown());
        }
    }

    @Test
    void a_conflict_reports_the_version_of_the_server() {
        answers(status(409).withBody(EurekaJson.registration(OWN.withLastDirtyTimestamp(1_800_000_000_000L))));
        assertThat(send(RENEW)).isEqualTo(new RegistryReply.Newer(1_800_000_000_000L));
        answers(status(409).withBody("conflict"));
        assertThat(send(RENEW)).isEqualTo(new RegistryReply.Refused(409));
    }

    @Test
    void any_other_status_is_a_refusal() {
        for (int status : new int[] {201, 202, 400, 401, 403, 429, 500, 502, 503}) {
            answers(status(status).withBody("{}"));
            for (RegistryRequest request : new RegistryRequest[] {REGISTER, RENEW, CANCEL, FETCH}) {
                assertThat(send(request)).isEqualTo(new RegistryReply.Refused(status));
            }
        }
    }

    @Test
    void a_registration_succeeds_only_with_204_and_a_renewal_only_with_200() {
        answers(status(200));
        assertThat(send(REGISTER)).isEqualTo(new RegistryReply.Refused(200));
        answers(status(204));
        assertThat(send(RENEW)).isEqualTo(new RegistryReply.Refused(204));
    }

    @Test
    void a_web_page_with_status_200_is_no_success() {
        answers(status(200)
                .withHeader("Content-Type", "text/html; charset=utf-8")
                .withBody("<html><body>Please log in</body></html>"));
        assertThat(send(RENEW)).isInstanceOf(RegistryReply.Unreadable.class);
        assertThat(send(CANCEL)).isInstanceOf(RegistryReply.Unreadable.class);
        assertThat(send(FETCH)).isInstanceOf(RegistryReply.Unreadable.class);
    }

    @Test
    void a_redirect_is_not_followed() {
        answers(status(302).withHeader("Location", "/elsewhere"));
        assertThat(send(FETCH)).isEqualTo(new RegistryReply.Refused(302));
        assertThat(send(REGISTER)).isEqualTo(new RegistryReply.Refused(302));
        server.verify(0, getRequestedFor(urlEqualTo("/elsewhere")));
        server.verify(0, postRequestedFor(urlEqualTo("/elsewhere")));
    }

    @Test
    void invalid_bodies_are_unreadable() {
        byte[] whole = json(REGISTRY);
        byte[] zipped = Gzip.pack(whole);
        byte[] wrongSum = zipped.clone();
        wrongSum[zipped.length - 6] ^= 1;
        ResponseDefinitionBuilder[] all = {
            ok(new byte[0]),
            ok("[]".getBytes(StandardCharsets.UTF_8)),
            ok("{}".getBytes(StandardCharsets.UTF_8)),
            ok("null".getBytes(StandardCharsets.UTF_8)),
            ok("<applications/>".getBytes(StandardCharsets.UTF_8)),
            ok(new byte[] {(byte) 0xff, 0, 1, 2, (byte) 0x80}),
            ok(Arrays.copyOf(whole, whole.length - 1)),
            ok(zipped),
            packed(whole),
            packed(new byte[0]),
            packed(Arrays.copyOf(zipped, zipped.length / 2)),
            packed(Arrays.copyOf(zipped, zipped.length - 4)),
            packed(wrongSum),
            ok(whole).withHeader("Content-Encoding", "br"),
        };
        for (int i = 0; i < all.length; i++) {
            answers(all[i]);
            assertThat(send(FETCH)).as("case %d", i).isInstanceOf(RegistryReply.Unreadable.class);
        }
    }

    @Test
    void broken_connections_are_no_answer() {
        for (Fault fault : Fault.values()) {
            answers(ok(json(REGISTRY)).withFault(fault));
            assertThat(send(FETCH)).as(fault.name()).isInstanceOf(RegistryReply.Unreachable.class);
            assertThat(send(RENEW)).as(fault.name()).isInstanceOf(RegistryReply.Unreachable.class);
        }
    }

    @Test
    void a_closed_port_is_no_answer() {
        assertThat(send(environment, at(Ports.refusing()), RENEW)).isInstanceOf(RegistryReply.Unreachable.class);
    }

    @Test
    void a_missing_answer_times_out() {
        Duration limit = Duration.ofMillis(50);
        ClientEnvironment hasty = RealEnvironment.open(
                settings().requestTimeout(limit).fetchTimeout(limit).build());
        try {
            assertThat(send(hasty, at(Ports.silent()), FETCH)).isInstanceOf(RegistryReply.Unreachable.class);
            assertThat(send(hasty, at(Ports.silent()), RENEW)).isInstanceOf(RegistryReply.Unreachable.class);
        } finally {
            hasty.closing().run();
        }
    }

    @Test
    void an_answer_above_the_limit_is_cancelled_compressed_or_not() {
        answers(ok(new byte[MAX_BODY + 1]));
        assertThat(send(FETCH))
                .isInstanceOfSatisfying(
                        RegistryReply.Unreachable.class,
                        reply -> assertThat(reply.reason()).contains("more than " + MAX_BODY));

        byte[] bomb = new byte[16 * MAX_BODY];
        Arrays.fill(bomb, (byte) ' ');
        System.arraycopy(json(REGISTRY), 0, bomb, 0, 1);
        byte[] zipped = Gzip.pack(bomb);
        assertThat(zipped.length).isLessThan(MAX_BODY);
        answers(packed(zipped));
        assertThat(send(FETCH))
                .isInstanceOfSatisfying(
                        RegistryReply.Unreadable.class,
                        reply -> assertThat(reply.reason()).contains("more than " + MAX_BODY));
    }

    @Test
    void trailing_bytes_count_towards_the_limit() {
        byte[] tail = Arrays.copyOf(json(REGISTRY), 16 * MAX_BODY);
        answers(packed(Gzip.pack(tail)));
        assertThat(send(FETCH)).isInstanceOf(RegistryReply.Unreadable.class);
    }

    @Test
    void a_slow_answer_times_out_and_its_connection_is_closed() throws IOException {
        int length = 16 << 20;
        ManualLoop loop = new ManualLoop();
        CompletableFuture<RegistryReply> answer = new CompletableFuture<>();
        try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listening.setSoTimeout((int) PATIENCE.toMillis());
            CallSettings calls = settings().build().calls();
            new HttpTransport(
                            new BlockingHttp(
                                    new BlockingHttp.Options(PATIENCE, PATIENCE, Optional::empty, null),
                                    new KnownHosts(KnownHosts.Resolver.SYSTEM, Runnable::run, loop::nanos),
                                    loop),
                            environment.background(),
                            loop,
                            calls,
                            length,
                            "",
                            Map.of(),
                            ServerAddress::authorization,
                            FailureListener.NONE)
                    .send(at(listening.getLocalPort()), FETCH, answer::complete);
            try (Socket socket = listening.accept()) {
                OutputStream out = socket.getOutputStream();
                socket.getInputStream().skipNBytes(1);
                out.write(EurekaJson.utf8("HTTP/1.1 200 OK\r\nContent-Length: " + length + "\r\n\r\n"));
                // The kernel buffers less, so the client is reading the body when this call returns.
                out.write(new byte[length / 2]);

                loop.advance(PATIENCE);

                assertThat(answer)
                        .isCompletedWithValue(new RegistryReply.Unreachable("no complete response within 120000 ms"));
                Eventually.asserted(() -> assertThatIOException().isThrownBy(() -> out.write(' ')));
            }
        }
    }
}
