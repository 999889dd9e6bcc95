package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.PatientEnvironment;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import io.rollcall.server.remotes.kubernetes.MappedServices;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.JdkServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class PolledTransportTest {
    private static List<RegistryReply> readTwice(Duration limit, HttpHandler handler) throws IOException {
        try (JdkServer server = new JdkServer(handler);
                Environment environment = new PatientEnvironment(LocalNode.PATIENT) {
                    @Override
                    public Duration realLimit(Duration usual) {
                        return limit;
                    }
                }) {
            Remote remote = RemoteSyntax.parse("pods=kubernetes namespace=shop http://127.0.0.1:" + server.port())
                    .get(0);
            RegistryTransport transport = RemoteAccess.open(remote, NacosReader::new)
                    .transport(
                            environment,
                            environment.loop("remote"),
                            10_000,
                            note -> {},
                            MappedServices::applications,
                            failure -> {});
            List<RegistryReply> replies = new CopyOnWriteArrayList<>();
            for (int i = 0; i < 2; i++) {
                transport.send(remote.servers().get(0), new RegistryRequest.FetchAll(), replies::add);
            }
            Eventually.until(() -> replies.size() == 2);
            return replies;
        }
    }

    @Test
    void a_server_that_hangs_fails_the_reading_and_does_not_block_the_next() throws IOException {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        try {
            assertThat(readTwice(Duration.ofMillis(50), exchange -> end.join()))
                    .containsOnly(new RegistryReply.Unreachable("no complete response within 50 ms"));
        } finally {
            end.complete(true);
        }
    }

    @Test
    void an_endless_answer_ends_at_the_size_limit() throws IOException {
        List<RegistryReply> replies = readTwice(Eventually.PATIENCE, exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(new byte[4_096]);
            }
        });

        assertThat(replies)
                .containsOnly(
                        new RegistryReply.Unreachable("its list has more than 10000 bytes" + RemoteAccess.MORE_HEAP));
    }

    @Test
    void chunked_gzip_answers_share_one_connection() throws IOException {
        Set<Integer> clientPorts = ConcurrentHashMap.newKeySet();

        List<RegistryReply> replies = readTwice(Eventually.PATIENCE, exchange -> {
            clientPorts.add(exchange.getRemoteAddress().getPort());
            String kind =
                    exchange.getRequestURI().getPath().endsWith("/services") ? "ServiceList" : "EndpointSliceList";
            exchange.getResponseHeaders().add("Content-Encoding", "gzip");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(Gzip.pack("{\"kind\":\"" + kind + "\",\"items\":[]}"));
        });

        assertThat(replies).hasOnlyElementsOfType(RegistryReply.Listed.class);
        assertThat(clientPorts).hasSize(1);
    }
}
