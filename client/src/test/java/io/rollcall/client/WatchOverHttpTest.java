package io.rollcall.client;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.rollcall.client.internal.http.FailureListener;
import io.rollcall.client.internal.http.HttpWatch;
import io.rollcall.client.internal.http.RealEnvironment;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.JdkServer;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.Ports;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches over real HTTP: the requests, and each way in which a stream can end. */
class WatchOverHttpTest {
    private static final int MAX_BODY = 64 << 10;

    private final List<Runnable> closing = new ArrayList<>();

    /** A server that records its requests. By default, it streams the texts in {@link #toSend} until {@code END}. */
    private final class Server {
        final List<String> requests = new CopyOnWriteArrayList<>();
        final BlockingQueue<String> toSend = new LinkedBlockingQueue<>();
        final AtomicBoolean clientGone = new AtomicBoolean();
        final int port;
        volatile HttpHandler handler = this::stream;

        Server() throws IOException {
            JdkServer http = new JdkServer(exchange -> {
                requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                        + exchange.getRequestHeaders().getFirst("Accept"));
                handler.handle(exchange);
            });
            closing.add(http::close);
            port = http.port();
        }

        /** The server notices a closed connection only when it writes. */
        void awaitClientGone() {
            Eventually.until(() -> {
                toSend.add(": beat\n\n");
                return clientGone.get();
            });
        }

        void stream(HttpExchange exchange) throws IOException {
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream;charset=utf-8");
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.flush(); // A newer JDK's server holds the head back until then.
                for (String next = toSend.take(); !next.equals("END"); next = toSend.take()) {
                    out.write(next.getBytes(StandardCharsets.UTF_8));
                    out.flush();
                }
            } catch (IOException gone) {
                clientGone.set(true);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void answer(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @AfterEach
    void stop() {
        closing.forEach(Runnable::run);
    }

    private static String snapshot(boolean complete, String token, Instance instance) {
        return "event: snapshot\n" + (complete ? "id: " + token + "\n" : "") + "data: {\"complete\":" + complete
                + ",\"instances\":[" + InstanceBody.of(instance).instance() + "]}\n\n";
    }

    private static String added(String token, Instance instance) {
        return "event: changes\nid: " + token + "\ndata: {\"changes\":[{\"action\":\"ADDED\",\"instance\":"
                + InstanceBody.of(instance).instance() + "}]}\n\n";
    }

    private static String removed(String token, String app, String id) {
        return "event: changes\nid: " + token + "\ndata: {\"changes\":[{\"action\":\"DELETED\",\"app\":\"" + app
                + "\",\"id\":\"" + id + "\"}]}\n\n";
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port + "/eureka/";
    }

    /** The signals of the transport alone, without a client. */
    private BlockingQueue<WatchSignal> signals(int port, Duration headTimeout) {
        ClientSettings settings = HttpRig.patient()
                .server(url(port))
                .maxBodyBytes(MAX_BODY)
                .requestTimeout(headTimeout)
                .build();
        ClientEnvironment environment = RealEnvironment.open(settings);
        BlockingQueue<WatchSignal> signals = new LinkedBlockingQueue<>();
        RegistryTransport.Stream stream =
                environment.transport().watch(settings.servers().get(0), "t 1+/", signals::add);
        closing.addAll(0, List.of(stream::close, environment.closing()));
        return signals;
    }

    private BlockingQueue<WatchSignal> signals(Server server) {
        return signals(server.port, PATIENCE);
    }

    /** The next signal other than {@link WatchSignal.Heard}. */
    private static WatchSignal next(BlockingQueue<WatchSignal> signals) throws InterruptedException {
        WatchSignal signal = Objects.requireNonNull(signals.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "no signal");
        return signal instanceof WatchSignal.Heard ? next(signals) : signal;
    }

    @Test
    void a_client_receives_each_change_and_resumes_at_another_server() throws Exception {
        Server one = new Server();
        Server other = new Server();
        ClientSettings.Builder settings =
                HttpRig.patient().zone("near").server(url(one.port)).serverOfZone("far", url(other.port));
        one.toSend.add(snapshot(false, "", up("ORDERS", "o-1")) + ": beat\n\n");
        one.toSend.add(snapshot(true, "t1", up("STOCK", "s-1")));
        try (HttpRig rig = new HttpRig(settings)) {
            RegistryClient client = rig.client;
            assertThat(client.directory().applicationNames()).containsExactly("ORDERS", "STOCK");
            assertThat(client.isWatching()).isTrue();

            one.toSend.add(added("t2", up("ORDERS", "o-2")));
            Eventually.until(() -> client.application("ORDERS").size() == 2);

            one.toSend.add("event: bye\ndata: {\"why\":\"closing\"}\n\n");
            one.toSend.add("END");
            other.toSend.add(removed("t3", "ORDERS", "o-1"));
            Eventually.until(() -> !client.isWatching());
            rig.advance(Duration.ofMillis(200));
            Eventually.until(() -> client.application("ORDERS").size() == 1);
            assertThat(client.counts().resumedWatches()).isEqualTo(1);
        }
        assertThat(one.requests).containsExactly("GET /api/v1/watch text/event-stream");
        assertThat(other.requests).containsExactly("GET /api/v1/watch?since=t2 text/event-stream");
        other.awaitClientGone();
    }

    @Test
    void a_token_is_sent_back_unchanged() throws Exception {
        Server server = new Server();
        BlockingQueue<WatchSignal> signals = signals(server);
        assertThat(next(signals)).isEqualTo(new WatchSignal.Opened());
        assertThat(server.requests).containsExactly("GET /api/v1/watch?since=t%201%2B%2F text/event-stream");
    }

    @Test
    void each_type_of_event_becomes_a_signal_and_unknown_types_are_skipped() throws Exception {
        Server server = new Server();
        server.toSend.add("event: party\ndata: {}\n\n: beat\n\nevent: bye\ndata: {\"why\":\"full\"}\n\n");
        server.toSend.add(added("t2", up("ORDERS", "o-1")).replace("\n", "\r\n"));
        server.toSend.add("END");
        BlockingQueue<WatchSignal> signals = signals(server);
        assertThat(next(signals)).isEqualTo(new WatchSignal.Opened());
        assertThat(next(signals)).isEqualTo(new WatchSignal.Beat());
        assertThat(next(signals)).isEqualTo(new WatchSignal.Bye("full"));
        assertThat(next(signals))
                .isInstanceOfSatisfying(
                        WatchSignal.Changes.class,
                        changes -> assertThat(changes.token()).isEqualTo("t2"));
        assertThat(next(signals)).isInstanceOf(WatchSignal.Broken.class);
        assertThat(signals).isEmpty();
    }

    @Test
    void an_answer_without_a_stream_is_refused() throws Exception {
        Server server = new Server();
        server.handler = exchange -> answer(exchange, 404, "application/json", "{}");
        assertThat(next(signals(server))).isEqualTo(new WatchSignal.Refused(404, null));
        server.handler = exchange -> answer(exchange, 200, "text/html", "<html>");
        assertThat(next(signals(server))).isEqualTo(new WatchSignal.Refused(200, null));
        server.handler = exchange -> {
            exchange.getResponseHeaders().set("Retry-After", "7");
            answer(exchange, 503, "application/problem+json", "{}");
        };
        assertThat(next(signals(server))).isEqualTo(new WatchSignal.Refused(503, Duration.ofSeconds(7)));
    }

    @Test
    void invalid_or_too_much_data_ends_the_stream() throws Exception {
        String half = "x".repeat(MAX_BODY / 2);
        String filler = "{\"complete\":false,\"more\":\"" + half + "\",\"instances\":[]}";
        for (String said : List.of(
                "event: changes\ndata: {\"changes\":[\n\n",
                "event: snapshot\ndata: <html>\n\n",
                "data: " + half + half + "\n\n",
                ("data: " + half.substring(100) + "\n").repeat(3),
                ("event: snapshot\ndata: " + filler + "\n\n").repeat(3))) {
            Server server = new Server();
            server.toSend.add(said);
            BlockingQueue<WatchSignal> signals = signals(server);
            assertThat(next(signals)).isEqualTo(new WatchSignal.Opened());
            WatchSignal last = next(signals);
            while (last instanceof WatchSignal.Snapshot) {
                last = next(signals);
            }
            assertThat(last).isInstanceOf(WatchSignal.Unreadable.class);
            server.awaitClientGone();
        }
    }

    @Test
    void a_server_that_does_not_answer_times_out() throws Exception {
        assertThat(next(signals(Ports.silent(), Duration.ofMillis(50))))
                .isEqualTo(new WatchSignal.Broken("no response within 50 ms"));
        assertThat(next(signals(Ports.refusing(), PATIENCE))).isInstanceOf(WatchSignal.Broken.class);
    }

    @Test
    void a_server_that_is_faster_than_the_loop_has_to_wait() {
        ManualLoop loop = new ManualLoop();
        AtomicInteger signalled = new AtomicInteger();
        HttpWatch watch = new HttpWatch(
                loop, MAX_BODY, FailureListener.NONE, signal -> signalled.incrementAndGet(), (receipt, from) -> {});
        String piece = ":" + " ".repeat((16 << 10) - 2) + "\n";
        Thread reader = new Thread(new FutureTask<>(() -> {
            watch.read(new ByteArrayInputStream(piece.repeat(6).getBytes(StandardCharsets.UTF_8)));
            return null;
        }));
        reader.start();

        Eventually.until(() -> reader.getState() == Thread.State.WAITING && signalled.get() == 4);
        loop.settle();

        Eventually.until(() -> !reader.isAlive());
        assertThat(signalled).hasValue(6);
    }

    @Test
    void a_drain_uses_the_native_api() throws Exception {
        String drained = """
                {"complete":true,"watchers":7,"behind":0,"pollers":1,"slowestPollMillis":30000,"nodes":[
                 {"name":"a","state":"TOLD","watchers":3,"behind":0,"pollers":1},
                 {"name":"b","state":"TOLD","watchers":4,"behind":0,"pollers":0}]}""";
        Server server = new Server();
        server.handler = exchange -> answer(exchange, 200, "application/json", drained);
        ClientSettings settings = HttpRig.patient()
                .server(url(server.port))
                .instance(up("SHOP", "h:shop 1"))
                .withoutLookUp()
                .build();
        try (RegistryClient client = RegistryClient.start(settings)) {
            assertThat(client.drain(Duration.ofSeconds(10)))
                    .isEqualTo(new Drained(7, 2, 1, Duration.ofSeconds(30), true));
        }
        assertThat(server.requests)
                .contains("POST /api/v1/instances/SHOP/h:shop%201/drain?wait=10000ms application/json");
    }

    @Test
    void after_a_refused_receipt_the_client_watches_without_confirming() throws Exception {
        Server server = new Server();
        List<String> promises = new CopyOnWriteArrayList<>();
        server.handler = exchange -> {
            if (exchange.getRequestMethod().equals("POST")) {
                answer(exchange, 404, "text/plain", "no such route");
            } else {
                promises.add(exchange.getRequestHeaders().getFirst("Rollcall-Confirms"));
                server.stream(exchange);
            }
        };
        server.toSend.add(snapshot(true, "t1", up("STOCK", "s-1")));
        try (HttpRig rig = new HttpRig(HttpRig.patient().server(url(server.port)))) {
            server.toSend.add("event: confirm\ndata: {\"receipt\":\"r-1\"}\n\n");
            Eventually.until(() -> !rig.client.isWatching());
            rig.advance(Duration.ofSeconds(2));

            Eventually.asserted(() -> assertThat(promises).containsExactly("true", "false"));
            assertThat(server.requests).contains("POST /api/v1/watch/confirm?receipt=r-1 application/json");
        }
    }

    @Test
    void a_client_moves_when_its_server_is_cut_off() throws Exception {
        Server one = new Server();
        Server other = new Server();
        one.toSend.add(
                "event: standing\ndata: {\"standing\":\"CUT_OFF\"}\n\n" + snapshot(true, "t1", up("OLD", "o-1")));
        other.toSend.add(snapshot(true, "t2", up("NEW", "n-1")));
        try (HttpRig rig = new HttpRig(
                HttpRig.patient().zone("near").server(url(one.port)).serverOfZone("far", url(other.port)))) {
            rig.advance(Duration.ofMillis(500));

            Eventually.asserted(
                    () -> assertThat(rig.client.directory().applicationNames()).containsExactly("NEW"));
            assertThat(other.requests).containsExactly("GET /api/v1/watch?better-than=CUT_OFF text/event-stream");
        }
    }
}
