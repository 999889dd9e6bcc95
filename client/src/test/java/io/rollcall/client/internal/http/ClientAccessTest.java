package io.rollcall.client.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.HttpRig;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.testkit.JdkServer;
import io.rollcall.testkit.MountedSecret;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a server sees of the token and the certificate of a client. */
class ClientAccessTest {
    private final MountedSecret secret;
    private final TestAuthority authority;
    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final List<Integer> ports = new CopyOnWriteArrayList<>();

    ClientAccessTest(@TempDir Path folder) {
        secret = new MountedSecret(folder);
        authority = TestAuthority.create(folder, "authority");
    }

    private record Caller(ClientSettings settings, ClientEnvironment environment) implements AutoCloseable {
        Caller(ClientSettings.Builder settings) {
            this(settings.build(), RealEnvironment.open(settings.build()));
        }

        void read(int server) {
            CompletableFuture<RegistryReply> reply = new CompletableFuture<>();
            environment
                    .transport()
                    .send(settings.servers().get(server), new RegistryRequest.FetchAll(), reply::complete);
            reply.join();
        }

        void watch() {
            CompletableFuture<WatchSignal> signal = new CompletableFuture<>();
            environment.transport().watch(settings.servers().get(0), null, signal::complete);
            signal.join();
        }

        @Override
        public void close() {
            environment.closing().run();
        }
    }

    @Test
    void each_request_has_the_newest_token_unless_its_url_has_a_password() throws IOException {
        secret.put("first");
        try (JdkServer server = new JdkServer(exchange -> {
                    logins.add(exchange.getRequestHeaders().getFirst("Authorization"));
                    exchange.sendResponseHeaders(503, -1);
                });
                Caller caller = new Caller(HttpRig.patient()
                        .server("http://127.0.0.1:" + server.port() + "/eureka/")
                        .server("http://shop:s3cret@127.0.0.1:" + server.port() + "/old/eureka/")
                        .token(secret.token()))) {
            caller.read(0);
            secret.put("second");
            caller.read(0);
            secret.put("third");
            caller.watch();
            caller.read(1);
        }
        assertThat(logins).containsExactly("Bearer first", "Bearer second", "Bearer third", "Basic c2hvcDpzM2NyZXQ=");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void a_renewed_certificate_ends_connections_and_sessions_once_its_key_matches(String protocol) throws Exception {
        secret.put(authority.issue("first"));
        try (JdkServer server = serverThatAsks(protocol);
                Caller caller = new Caller(HttpRig.patient()
                        .server("https://127.0.0.1:" + server.port() + "/eureka/")
                        .trust(authority.certificate())
                        .certificate(secret.key(), secret.certificates()))) {
            caller.read(0);
            TestIdentity second = authority.issue("second");
            Files.writeString(secret.key(), Files.readString(second.key()));
            caller.read(0);
            Files.writeString(secret.certificates(), Files.readString(second.certificate()));
            caller.read(0);
            secret.put(authority.issue("third"));
            caller.watch();
        }
        assertThat(logins).containsExactly("CN=first", "CN=first", "CN=second", "CN=third");
        assertThat(ports.get(1))
                .as("an unchanged certificate keeps its connection")
                .isEqualTo(ports.get(0));
    }

    private JdkServer serverThatAsks(String protocol) throws Exception {
        TestIdentity own = authority.issue("server");
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {
                    IdentityFiles.open(own.key(), own.certificate()).keyManager()
                },
                new TrustManager[] {TrustedFile.open(authority.certificate()).trustManager()},
                null);
        HttpsConfigurator asking = new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = new SSLParameters(null, new String[] {protocol});
                parameters.setNeedClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        };
        return new JdkServer(asking, exchange -> {
            exchange.getRequestBody().readAllBytes();
            logins.add(((HttpsExchange) exchange)
                    .getSSLSession()
                    .getPeerPrincipal()
                    .getName());
            ports.add(exchange.getRemoteAddress().getPort());
            exchange.sendResponseHeaders(503, -1);
        });
    }

    @Test
    void a_missing_file_stops_the_start() {
        ClientSettings.Builder settings = ClientSettings.builder().server("https://127.0.0.1");
        assertThatThrownBy(() -> ClientAccess.open(settings.certificate(secret.key(), secret.certificates())
                        .build()))
                .hasMessage("certificate: " + secret.key() + " cannot be read: the file does not exist");
        assertThatThrownBy(
                        () -> ClientAccess.open(settings.token(secret.token()).build()))
                .hasMessage("token: " + secret.token() + " cannot be read: the file does not exist");
    }

    @Test
    void a_certificate_without_an_https_server_is_refused() {
        ClientSettings.Builder settings =
                ClientSettings.builder().server("http://127.0.0.1").certificate(secret.key(), secret.certificates());
        assertThatThrownBy(settings::build).hasMessageStartingWith("a client certificate needs https");
    }
}
