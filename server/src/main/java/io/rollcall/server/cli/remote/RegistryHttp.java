package io.rollcall.server.cli.remote;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.net.WholeAnswer;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.tls.TlsFailure;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.GzipInput;
import io.rollcall.client.wire.LimitedInputStream;
import io.rollcall.server.api.Documents;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ReceivedProblem;
import io.rollcall.server.platform.logging.Words;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** HTTP client of the commands. Limits time and size, and explains errors to the user. */
public final class RegistryHttp {
    /** Size limit of an answer as transferred. A million instances take about 60 MB with gzip. */
    public static final int MAX_BYTES = 512 << 20;

    /** Size limit of an answer after decompression. A million instances take about 1.5 GB. */
    private static final long MAX_UNPACKED_BYTES = 4L << 30;

    private static final int MAX_PROBE_BYTES = 1 << 16;
    private static final int MAX_NACOS_BYTES = 64 << 20;

    /** The environment that all requests of a command share. It needs no closing, because its threads are daemons. */
    private static final Environment PROCESS = new SystemEnvironment();

    private static final Loop TIMERS = PROCESS.loop("command-timers");
    private static final ExecutorService REQUESTS = PROCESS.threadPerTask("command-request");

    private final BlockingHttp http;
    private final Duration connect;
    private final Duration within;

    /**
     * @param connect timeout for a connection
     * @param within timeout for a complete answer
     * @param tls trusts the authorities that may sign the certificates of https servers; empty for those of Java
     */
    public RegistryHttp(Duration connect, Duration within, Optional<SSLContext> tls) {
        this(connect, within, () -> tls);
    }

    RegistryHttp(Duration connect, Duration within, Supplier<Optional<SSLContext>> tls) {
        this.connect = connect;
        this.within = within;
        this.http = new BlockingHttp(new BlockingHttp.Options(connect, within, tls, null), PROCESS.hosts(), TIMERS);
    }

    @SuppressWarnings("ArrayRecordComponent") // never changed, never compared
    public record Answer(int status, Map<String, String> headers, byte[] body) {
        public String header(String name) {
            return headers.getOrDefault(name, "");
        }

        /** Returns the start of the body, to end an error message with. HTML pages are left out. */
        public String bodyExcerpt() {
            String text = new String(body, StandardCharsets.UTF_8).strip();
            return text.isEmpty() || header("Content-Type").contains("html") ? "" : ": " + Excerpt.of(text, 300);
        }

        private Optional<String> detail() {
            try {
                return Optional.ofNullable(Documents.parse(body).path("detail").textValue())
                        .map(text -> Excerpt.of(Words.printable(text), 300));
            } catch (IOException noJson) {
                return Optional.empty();
            }
        }

        public ProblemCode problem() {
            return status < 400 ? ProblemCode.OTHER : ReceivedProblem.codeOf(body);
        }

        public InputStream unpacked() throws IOException {
            InputStream raw = new ByteArrayInputStream(body);
            return switch (header("Content-Encoding")) {
                case "", "identity" -> raw;
                case "gzip", "x-gzip" -> new LimitedInputStream(new GzipInput(raw, 1 << 16), MAX_UNPACKED_BYTES);
                default -> throw new IOException("it is packed in a way that was not asked for");
            };
        }
    }

    /** Begins a request with the credentials of the address. */
    public static OutgoingRequest request(RegistryAddress address, String method, URI uri) {
        OutgoingRequest request = OutgoingRequest.of(method, uri.toString());
        return address.authorization()
                .map(value -> request.with("Authorization", value))
                .orElse(request);
    }

    /** Sends a GET for a small answer to a path below the root of a node, and waits as {@link #await} does. */
    public Answer probe(RegistryAddress address, String path) {
        return send(address, request(address, "GET", URI.create(address.root() + path)), MAX_PROBE_BYTES);
    }

    /** Whether a node answers a liveness probe in time, with any status. The probe carries no password or token. */
    boolean isAlive(RegistryAddress address, Duration limit) {
        return probeFailure(address, limit).isEmpty();
    }

    /**
     * Probes all nodes at once, and returns for each why it gave no answer. The {@code grace} begins with the first
     * answer, so a slow link or the first TLS handshake of this process excludes no node.
     */
    List<Optional<String>> probeAll(List<RegistryAddress> nodes, Duration grace) {
        CompletableFuture<Void> graceOver = new CompletableFuture<>();
        List<CompletableFuture<Optional<String>>> failures = new ArrayList<>();
        for (RegistryAddress node : nodes) {
            Supplier<Optional<String>> probe = () -> {
                Optional<String> failure = probeFailure(node, within);
                if (failure.isEmpty()) {
                    TIMERS.after(grace, () -> graceOver.complete(null));
                }
                return failure;
            };
            String late = node + " has not responded to a health probe within " + grace.toSeconds() + " s";
            failures.add(CompletableFuture.supplyAsync(probe, REQUESTS)
                    .applyToEither(graceOver.thenApply(over -> Optional.of(late)), first -> first));
        }
        return failures.stream().map(CompletableFuture::join).toList();
    }

    private Optional<String> probeFailure(RegistryAddress address, Duration limit) {
        OutgoingRequest probe = OutgoingRequest.of("GET", address.withoutNamespace() + "health/live");
        try {
            await(address, start(probe, MAX_PROBE_BYTES), limit);
            return Optional.empty();
        } catch (CommandFailedException noAnswer) {
            return Optional.of(noAnswer.getMessage());
        }
    }

    /** Sends a request, and waits as {@link #await} does. */
    public Answer send(RegistryAddress address, OutgoingRequest request, int mostBytes) {
        return await(address, start(request, mostBytes));
    }

    public Future<WholeAnswer> start(OutgoingRequest request, int mostBytes) {
        return REQUESTS.submit(() -> http.send(request, mostBytes));
    }

    /**
     * Waits for an answer.
     *
     * @throws CommandFailedException if there is no complete answer in time; the message says what to do
     */
    public Answer await(RegistryAddress address, Future<WholeAnswer> exchange) {
        return await(address, exchange, within);
    }

    private Answer await(RegistryAddress address, Future<WholeAnswer> exchange, Duration limit) {
        try {
            WholeAnswer whole = exchange.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return new Answer(whole.status(), whole.head().headers(), whole.body());
        } catch (TimeoutException late) {
            exchange.cancel(true);
            throw new CommandFailedException(
                    address + " has not completed its response within " + limit.toSeconds() + " s");
        } catch (ExecutionException failed) {
            throw new CommandFailedException(unreachable(address, HttpFailure.of(failed)));
        } catch (InterruptedException stopped) {
            exchange.cancel(true);
            Thread.currentThread().interrupt();
            throw new CommandFailedException("told to stop");
        }
    }

    /** Returns the HTTP transport for requests to a Nacos server. */
    public ServerReader.Http toNacos(RegistryAddress address) {
        return request -> {
            Future<WholeAnswer> exchange = start(request, MAX_NACOS_BYTES);
            return () -> {
                Answer answer = await(address, exchange);
                if (answer.problem() == ProblemCode.TLS_REQUIRED) {
                    throw refused(address, answer);
                }
                return new ServerReader.Answer(answer.status(), answer.body());
            };
        };
    }

    /** Returns an address of a host that accepts connections at this port. Uses the last known addresses while DNS fails. */
    public SocketAddress reach(String host, int port) throws IOException {
        try (SocketChannel probe = PROCESS.hosts().connect(host, port, connect)) {
            return probe.getRemoteAddress();
        }
    }

    private String unreachable(RegistryAddress address, HttpFailure failure) {
        return switch (failure.cause()) {
            case UNKNOWN_HOST -> "the host of " + address + " is not known: is its name right? Does DNS work?";
            case CONNECT_TIMEOUT ->
                "cannot connect to " + address + " within " + connect.toSeconds()
                        + " s: is its host up, and no firewall between?";
            case REFUSED -> "cannot connect to " + address + ": does it run, and is its port right?";
            case TLS ->
                "cannot speak TLS with " + address + ": " + failure.why()
                        + (failure.tls() == TlsFailure.Cause.UNTRUSTED_CERTIFICATE
                                ? ". --trusted-file names the CA of your own certificates"
                                : "");
            case ANSWER_TIMEOUT, TOO_LARGE, LOCAL, OTHER -> "the request to " + address + " failed: " + failure.why();
        };
    }

    public static CommandFailedException refused(RegistryAddress address, Answer answer) {
        int status = answer.status();
        if (answer.problem() == ProblemCode.TLS_REQUIRED) {
            return new CommandFailedException(address + " speaks TLS: use https in place of http");
        }
        String why = switch (status) {
            case 401, 403 -> loginRefusal(address, answer);
            case 503, 429 -> "is unavailable (" + status + "): is it starting? Try again in a while";
            case 406 -> "has no JSON (406), and this program reads nothing else";
            default ->
                status / 100 == 3
                        ? "redirects (" + status + "), which is not followed: give the URL of the server itself"
                        : status / 100 == 5
                                ? "failed (" + status + "): its log says why"
                                : "responds with " + status + ": is it the URL that Eureka clients are given?";
        };
        return new CommandFailedException(address + " " + why + (status == 503 ? answer.bodyExcerpt() : ""));
    }

    private static String loginRefusal(RegistryAddress address, Answer answer) {
        String status = " (" + answer.status() + ")";
        if (address.credentials().isPresent()) {
            return "does not accept this name and password" + status;
        }
        // Quote the node's explanation, because only the node knows what is wrong with a token or certificate.
        String cause = answer.detail().map(said -> ". It says: " + said).orElse("");
        return address.login().isPresent()
                ? "does not accept this token" + status + cause
                : "needs credentials" + status + ": put name and password into the URL, as in "
                        + address.typed().getScheme()
                        + "://name:password@host:8761/eureka/, or into a --credentials-file" + cause;
    }
}
