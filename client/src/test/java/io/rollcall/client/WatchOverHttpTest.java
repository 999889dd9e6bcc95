package io.rollcall.client;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.rollcall.client.internal.http.HttpWatch;
import io.rollcall.client.internal.http.RealEnvironment;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.ManualLoop;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches over real HTTP: the requests, and each way in which a stream can end. */
class WatchOverHttpTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int MAX_BODY = 64 << 10;

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final List<Runnable> closing = new CopyOnWriteArrayList<>();

    /** Answers a watch request. */
    private interface Answer {
        void to(HttpExchange exchange) throws IOException, InterruptedException;
    }

    /** A server that streams the texts in {@link #toSend} until it finds {@code END}. */
    private static final class Server {
        final HttpServer http;
        final List<String> requests = new CopyOnWriteArrayList<>();
        final BlockingQueue<String> toSend = new LinkedBlockingQueue<>();
        final AtomicBoolean clientGone = new AtomicBoolean();

        Server(HttpServer http) {
            this.http = http;
        }

        String base() {
            return "http://127.0.0.1:" + http.getAddress().getPort() + "/eureka/";
        }

        /** The server notices a closed connection only when it writes. */
        void awaitClientGone() {
            Eventually.until(() -> {
                toSend.add(": beat\n\n");
                return clientGone.get();
            });
        }

        void stream(HttpExchange exchange) throws IOException, InterruptedException {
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
            }
        }
    }

    private Server server(Answer watch) throws IOException {
        HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        Server server = new Server(http);
        http.createContext("/", exchange -> {
            server.requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Accept"));
            try {
                if (exchange.getRequestURI().getPath().equals("/api/v1/watch")) {
                    watch.to(exchange);
                } else {
                    answer(exchange, 404, "text/plain", "");
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            } finally {
                exchange.close();
            }
        });
        http.setExecutor(workers);
        http.start();
        servers.add(server);
        return server;
    }

    /** A server with a stream that the test writes. */
    private Server streaming() throws IOException {
        Server[] self = new Server[1];
        self[0] = server(exchange -> self[0].stream(exchange));
        return self[0];
    }

    private static void answer(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @AfterEach
    void stop() {
        closing.forEach(Runnable::run);
        workers.shutdownNow();
        servers.forEach(server -> server.http.stop(0));
    }

    private static String json(Instance instance) {
        String registration = new String(EurekaJson.registration(instance), StandardCharsets.UTF_8);
        return registration.substring("{\"instance\":".length(), registration.length() - 1);
    }

    private static String snapshot(boolean complete, String token, Instance instance) {
        return "event: snapshot\n" + (complete ? "id: " + token + "\n" : "") + "data: {\"complete\":" + complete
                + ",\"instances\":[" + json(instance) + "]}\n\n";
    }

    private static String added(String token, Instance instance) {
        return "event: changes\nid: " + token + "\ndata: {\"changes\":[{\"action\":\"ADDED\",\"instance\":"
                + json(instance) + "}]}\n\n";
    }

    private static String removed(String token, String app, String id) {
        return "event: changes\nid: " + token + "\ndata: {\"changes\":[{\"action\":\"DELETED\",\"app\":\"" + app
                + "\",\"id\":\"" + id + "\"}]}\n\n";
    }

    private static ClientSettings.Builder settings(Server... servers) {
        ClientSettings.Builder settings = ClientSettings.builder()
                .maxBodyBytes(MAX_BODY)
                .requestTimeout(LONG)
                .connectTimeout(LONG)
                .closeTimeout(LONG);
        List.of(servers).forEach(server -> settings.server(server.base()));
        return settings;
    }

    /** Drops timers of a second or more: on a busy machine, they would start polling before the watch is open. */
    private static ClientEnvironment withoutTimeouts(ClientEnvironment real) {
        Loop loop = new Loop() {
            @Override
            public long nanos() {
                return real.loop().nanos();
            }

            @Override
            public void execute(Runnable task) {
                real.loop().execute(task);
            }

            @Override
            public Timer after(Duration delay, Runnable task) {
                return delay.toSeconds() == 0 ? real.loop().after(delay, task) : () -> {};
            }
        };
        return new ClientEnvironment(
                loop,
                real.clock(),
                real.random(),
                real.randomOfCaller(),
                real.transport(),
                real.background(),
                real.callbacks(),
                real.closing());
    }

    /** The signals of the transport alone, without a client. */
    private BlockingQueue<WatchSignal> signals(ClientSettings settings, String token) {
        ClientEnvironment environment = RealEnvironment.open(settings);
        BlockingQueue<WatchSignal> signals = new LinkedBlockingQueue<>();
        RegistryTransport.Stream stream =
                environment.transport().watch(settings.servers().get(0), token, signals::add);
        closing.add(stream::close);
        closing.add(environment.closing());
        return signals;
    }

    private BlockingQueue<WatchSignal> signals(Server server) {
        return signals(settings(server).build(), "t 1+/");
    }

    /** The next signal other than {@link WatchSignal.Heard}. */
    private static WatchSignal next(BlockingQueue<WatchSignal> signals) throws InterruptedException {
        for (int i = 0; i < 10_000; i++) {
            WatchSignal signal = signals.poll(1, TimeUnit.MINUTES);
            if (!(signal instanceof WatchSignal.Heard)) {
                return signal == null ? new WatchSignal.Broken("no signal within a minute") : signal;
            }
        }
        throw new AssertionError("too many Heard signals");
    }

    @Test
    void a_client_receives_each_change_and_resumes_at_another_server() throws Exception {
        Server one = streaming();
        Server other = streaming();
        ClientSettings settings = settings()
                .zone("near")
                .serverOfZone("near", one.base())
                .serverOfZone("far", other.base())
                .build();
        one.toSend.add(snapshot(false, "", up("ORDERS", "o-1")) + ": beat\n\n");
        one.toSend.add(snapshot(true, "t1", up("STOCK", "s-1")));
        try (RegistryClient client = RegistryClient.start(settings, withoutTimeouts(RealEnvironment.open(settings)))) {
            client.awaitReady(LONG);
            assertThat(client.directory().applicationNames()).containsExactly("ORDERS", "STOCK");
            assertThat(client.isWatching()).isTrue();

            one.toSend.add(added("t2", up("ORDERS", "o-2")));
            Eventually.until(() -> client.application("ORDERS").size() == 2);

            one.toSend.add("event: bye\ndata: {\"why\":\"closing\"}\n\n");
            one.toSend.add("END");
            other.toSend.add(removed("t3", "ORDERS", "o-1"));
            Eventually.until(() -> client.application("ORDERS").size() == 1);
            assertThat(client.counts().resumedWatches()).isEqualTo(1);
        }
        assertThat(one.requests).containsExactly("GET /api/v1/watch text/event-stream");
        assertThat(other.requests).containsExactly("GET /api/v1/watch?since=t2 text/event-stream");
        other.awaitClientGone();
    }

    @Test
    void a_token_is_sent_back_unchanged() throws Exception {
        Server server = streaming();
        BlockingQueue<WatchSignal> signals = signals(server);
        assertThat(next(signals)).isEqualTo(new WatchSignal.Opened());
        assertThat(server.requests).containsExactly("GET /api/v1/watch?since=t%201%2B%2F text/event-stream");
    }

    @Test
    void each_type_of_event_becomes_a_signal_and_unknown_types_are_skipped() throws Exception {
        Server server = streaming();
        server.toSend.add("event: party\ndata: {}\n\n: beat\n\nevent: bye\ndata: {\"why\":\"full\"}\n\n");
        server.toSend.add(added("t2", up("ORDERS", "o-1")).replace("\n", "\r\n"));
        server.toSend.add("END");
        BlockingQueue<WatchSignal> signals = signals(server);
        assertThat(next(signals)).isEqualTo(new WatchSignal.Opened());
        assertThat(next(signals)).isEqualTo(new WatchSignal.Beat());
        assertThat(next(signals)).isEqualTo(new WatchSignal.Bye("full"));
        assertThat(next(signals))
                .isInstanceOfSatisfying(WatchSignal.Changes.class, changes -> assertThat(changes.token())
                        .isEqualTo("t2"));
        assertThat(next(signals)).isInstanceOf(WatchSignal.Broken.class);
        assertThat(signals).isEmpty();
    }

    @Test
    void an_answer_without_a_stream_is_refused() throws Exception {
        assertThat(next(signals(server(exchange -> answer(exchange, 404, "application/json", "{}")))))
                .isEqualTo(new WatchSignal.Refused(404, null));
        assertThat(next(signals(server(exchange -> answer(exchange, 200, "text/html", "<html>")))))
                .isEqualTo(new WatchSignal.Refused(200, null));
        assertThat(next(signals(server(exchange -> {
                    exchange.getResponseHeaders().set("Retry-After", "7");
                    answer(exchange, 503, "application/problem+json", "{}");
                }))))
                .isEqualTo(new WatchSignal.Refused(503, Duration.ofSeconds(7)));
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
            Server server = streaming();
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
        Server server = server(exchange -> Thread.currentThread().join());
        ClientSettings settings =
                settings(server).requestTimeout(Duration.ofMillis(300)).build();
        assertThat(next(signals(settings, "t"))).isEqualTo(new WatchSignal.Broken("no answer within 300 ms"));
        server.http.stop(0);
        assertThat(next(signals(settings, "t"))).isInstanceOf(WatchSignal.Broken.class);
    }

    @Test
    void a_server_that_is_faster_than_the_loop_has_to_wait() {
        ManualLoop loop = new ManualLoop();
        int[] requests = {0};
        int[] signalled = {0};
        HttpWatch watch = new HttpWatch(loop, Runnable::run, MAX_BODY, signal -> signalled[0]++);
        watch.onSubscribe(new Flow.Subscription() {
            @Override
            public void request(long count) {
                requests[0] += (int) count;
            }

            @Override
            public void cancel() {
                requests[0] = -1;
            }
        });
        int ahead = requests[0];
        assertThat(ahead).isPositive();
        for (int i = 0; i < ahead; i++) {
            watch.onNext(List.of(ByteBuffer.wrap(": beat\n".getBytes(StandardCharsets.UTF_8))));
        }
        assertThat(signalled[0]).isEqualTo(ahead);
        assertThat(requests[0]).isEqualTo(ahead);
        loop.settle();
        assertThat(requests[0]).isEqualTo(2 * ahead);
        watch.close();
        assertThat(requests[0]).isEqualTo(-1);
    }

    @Test
    void a_drain_uses_the_native_api() throws Exception {
        Server server = server(exchange -> answer(exchange, 404, "text/plain", ""));
        server.http.createContext("/api/v1/instances/", exchange -> {
            server.requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            answer(
                    exchange,
                    200,
                    "application/json",
                    """
                    {"complete":true,"watchers":7,"behind":0,"pollers":1,"slowestPollMillis":30000,"nodes":[
                     {"name":"a","state":"TOLD","watchers":3,"behind":0,"pollers":1},
                     {"name":"b","state":"TOLD","watchers":4,"behind":0,"pollers":0}]}""");
            exchange.close();
        });
        ClientSettings settings = settings(server)
                .instance(up("SHOP", "h:shop 1"))
                .withoutLookUp()
                .build();
        try (RegistryClient client = RegistryClient.start(settings)) {
            assertThat(client.drain(Duration.ofSeconds(10)))
                    .isEqualTo(new Drained(7, 2, 1, Duration.ofSeconds(30), true));
        }
        assertThat(server.requests).contains("POST /api/v1/instances/SHOP/h:shop%201/drain?wait=10000ms");
    }
}
