package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.http.HttpServer;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.testkit.HttpTarget;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a node with a feature that only this test defines. */
class FeatureTest {
    private static final Key<Optional<Integer>> PORT = Key.optionalPort("echo.port", "Port of the echo.");
    private static final Key<Boolean> OPEN = Key.flag("echo.open", false, "Whether all callers may call it.");

    private final List<String> steps = new CopyOnWriteArrayList<>();

    /** A resource for a port of its own. */
    @Path("echo")
    public record EchoResource() {
        @GET
        @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
        public String echo() {
            return "echo";
        }
    }

    private static final class Echo implements Feature {
        @Override
        public List<Key<?>> keys() {
            return List.of(PORT, OPEN);
        }

        @Override
        public boolean isOn(Config config) {
            return config.get(PORT).isPresent();
        }

        @Override
        public List<OwnPort> ports(Config config) {
            return List.of(new OwnPort("127.0.0.1", PORT, config.get(PORT).orElseThrow(), OwnPort.Transport.TCP));
        }

        @Override
        public List<String> gaps(Config config) {
            return config.get(OPEN) ? List.of("all callers may call the echo (echo.open)") : List.of();
        }

        @Override
        public Part open(NodeContext node) {
            int port = node.config().get(PORT).orElseThrow();
            return new EchoPart(node.http().server("127.0.0.1", port, List.of(new EchoResource())));
        }
    }

    private record EchoPart(HttpServer server) implements Feature.Part {
        @Override
        public void start() throws IOException {
            server.start();
        }

        @Override
        public void metrics(MetricPage page) {
            page.gauge("registry_echoes", "Always 7").add(7);
        }

        @Override
        public void close() {
            server.close();
        }
    }

    /** Notes its steps, and fails when it closes. */
    private Feature noting(String name) {
        return node -> new Feature.Part() {
            @Override
            public void start() {
                steps.add("start " + name);
            }

            @Override
            public void stopping() {
                steps.add("stopping " + name + " "
                        + HttpTarget.at(node.port()).get("/health/live").status());
            }

            @Override
            public void close() {
                steps.add("close " + name);
                throw new IllegalStateException("a fault, as the test wants it");
            }
        };
    }

    private LocalNode start(String... settings) {
        return LocalNode.with(settings).feature(new Echo()).start();
    }

    @Test
    void a_second_port_has_its_own_routes_and_the_guards_of_the_main_port(@TempDir java.nio.file.Path folder) {
        AccessList callers = new AccessList(folder).add("reader", "read");
        try (LocalNode node = start("echo.port=0", "access.file=" + callers.path())) {
            HttpTarget echo =
                    HttpTarget.at(node.node.part(EchoPart.class).server().port());
            String[] login = {"Authorization", AccessList.basic("reader")};

            assertThat(echo.get("/echo", login).expect(200).text()).isEqualTo("echo");
            echo.get("/echo").expect(401);
            assertThat(echo.get("/eureka/apps", login).status()).isEqualTo(404);
            assertThat(node.get("/echo", login).status()).isEqualTo(404);
            assertThat(node.get("/metrics", login).text()).contains("registry_echoes 7", "op=\"GET /echo\"");
        }
    }

    @Test
    void a_feature_that_is_off_is_not_opened_and_has_no_gaps() {
        try (LocalNode node = start("echo.open=true")) {
            assertThatThrownBy(() -> node.node.part(EchoPart.class)).isInstanceOf(NoSuchElementException.class);
        }
    }

    @Test
    void a_gap_needs_insecure() {
        assertThatThrownBy(() -> start("echo.port=0", "echo.open=true"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("echo.open", "--insecure");
        start("echo.port=0", "echo.open=true", "insecure=true").close();
    }

    @Test
    void a_port_in_use_is_reported_with_its_key_and_closes_the_node() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            LocalNode.Setup setup = LocalNode.with("echo.port=" + taken.getLocalPort())
                    .feature(noting("a"))
                    .feature(new Echo());

            assertThatThrownBy(setup::start).hasMessageContaining("port " + taken.getLocalPort() + " (echo.port)");
            assertThat(steps).endsWith("close a");
        }
    }

    @Test
    void parts_stop_in_reverse_order_even_if_one_fails() {
        LocalNode.with().feature(noting("a")).feature(noting("b")).start().close();

        assertThat(steps)
                .containsExactly("start a", "start b", "stopping b 200", "stopping a 200", "close b", "close a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp://10.0.0.1:53", "udp://10.0.0.1:53"})
    void a_service_link_turns_no_feature_on_and_stops_no_start(String value) {
        Map<String, String> variables = new TreeMap<>();
        Features.ALL.forEach(feature -> feature.keys().stream()
                .map(Key::environmentName)
                .filter(name -> name.endsWith("_PORT"))
                .forEach(name -> variables.put(name, value)));

        Config config = Features.resolve(Optional.empty(), variables, Map.of());

        assertThat(variables).isNotEmpty();
        assertThat(Features.on(Features.ALL, config)).isEqualTo(Features.on(Features.ALL, Features.config(Map.of())));
    }
}
