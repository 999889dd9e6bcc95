package io.rollcall.server.cli.remote;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.tls.TlsFailure;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.GzipInput;
import io.rollcall.client.wire.LimitedBody;
import io.rollcall.client.wire.LimitedInputStream;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ReceivedProblem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** HTTP client of the commands. Limits time and size, and explains errors to the user. */
public final class RegistryHttp {
    /** Size limit of an answer as transferred. A million instances take about 60 MB with gzip. */
    public static final int MAX_BYTES = 512 << 20;

    /** Size limit of an answer after decompression. A million instances take about 1.5 GB. */
    private static final long MAX_UNPACKED_BYTES = 4L << 30;

    private static final int MAX_PROBE_BYTES = 1 << 16;

    private final Optional<SSLContext> tls;
    private final Duration connect;
    private final Duration within;
    private @Nullable HttpClient client;

    /**
     * @param connect timeout for a connection
     * @param within timeout for a complete answer
     * @param tls trusts the authorities that may sign the certificates of https servers; empty for those of Java
     */
    public RegistryHttp(Duration connect, Duration within, Optional<SSLContext> tls) {
        this.connect = connect;
        this.within = within;
        this.tls = tls;
    }

    /** Creates the client at its first use, because most commands need only a {@link PlainGet}. */
    private synchronized HttpClient client() {
        if (client != null) {
            return client;
        }
        HttpClient.Builder settings = HttpClient.newBuilder()
                // The proxy of the JVM is meant for traffic that leaves the network.
                .proxy(HttpClient.Builder.NO_PROXY)
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(connect);
        tls.ifPresent(settings::sslContext);
        client = settings.build();
        return client;
    }

    @SuppressWarnings("ArrayRecordComponent") // never changed, never compared
    public record Answer(int status, HttpHeaders headers, byte[] body) {
        public String header(String name) {
            return headers.firstValue(name).orElse("");
        }

        /** Returns the start of the body, to end an error message with. HTML pages are left out. */
        public String bodyExcerpt() {
            String text = new String(body, StandardCharsets.UTF_8).strip();
            return text.isEmpty() || header("Content-Type").contains("html") ? "" : ": " + Excerpt.of(text, 300);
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
    public HttpRequest.Builder request(RegistryAddress address, URI uri) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(within);
        address.authorization().ifPresent(value -> request.header("Authorization", value));
        return request;
    }

    /** Sends a GET for a small answer to a path below the root of a node, and waits as {@link #await} does. */
    public Answer probe(RegistryAddress address, String path) {
        return get(address, URI.create(address.root() + path), MAX_PROBE_BYTES);
    }

    /** Sends a GET with the credentials of the address, and waits as {@link #await} does. */
    Answer get(RegistryAddress address, URI uri, int mostBytes) {
        if (!"http".equals(uri.getScheme())) {
            return send(address, request(address, uri), mostBytes);
        }
        // The wait below ends first. The longer limit only frees the thread.
        Duration silence = within.plusSeconds(1);
        FutureTask<Answer> exchange =
                new FutureTask<>(new PlainGet(uri, address.authorization(), connect, silence, mostBytes));
        // On another thread, so that the time limit covers the whole answer and an interruption ends the wait.
        ForkJoinPool.commonPool().execute(new BlockingTask(exchange));
        return result(address, exchange);
    }

    /**
     * Makes the pool add a thread while the task blocks. The common pool may have only one, and on Java 25 each HttpClient
     * of this process needs it for its answers.
     */
    private record BlockingTask(FutureTask<?> task) implements Runnable, ForkJoinPool.ManagedBlocker {
        @Override
        public void run() {
            try {
                ForkJoinPool.managedBlock(this);
            } catch (InterruptedException stopped) {
                task.cancel(false);
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public boolean block() {
            task.run();
            return true;
        }

        @Override
        public boolean isReleasable() {
            return task.isDone();
        }
    }

    /** Sends a request, and waits as {@link #await} does. */
    public Answer send(RegistryAddress address, HttpRequest.Builder request, int mostBytes) {
        return await(address, start(request.build(), mostBytes));
    }

    public CompletableFuture<HttpResponse<byte[]>> start(HttpRequest request, int mostBytes) {
        return client().sendAsync(request, head -> new LimitedBody(head, mostBytes));
    }

    /**
     * Waits for an answer.
     *
     * @throws CommandFailedException if there is no complete answer in time; the message says what to do
     */
    public Answer await(RegistryAddress address, CompletableFuture<HttpResponse<byte[]>> exchange) {
        HttpResponse<byte[]> response = result(address, exchange);
        return new Answer(response.statusCode(), response.headers(), response.body());
    }

    private <T> T result(RegistryAddress address, Future<T> exchange) {
        try {
            // The timeout of the request covers only the response head; this one covers the body as well.
            return exchange.get(within.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            exchange.cancel(true);
            throw new CommandFailedException(
                    address + " has not answered to the end within " + within.toSeconds() + " s");
        } catch (ExecutionException failed) {
            throw new CommandFailedException(unreachable(address, HttpFailure.of(failed)));
        } catch (InterruptedException stopped) {
            exchange.cancel(true);
            Thread.currentThread().interrupt();
            throw new CommandFailedException("told to stop");
        }
    }

    private String unreachable(RegistryAddress address, HttpFailure failure) {
        return switch (failure.cause()) {
            case UNKNOWN_HOST -> "the host of " + address + " is not known: is its name right?";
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
        String why =
                switch (status) {
                    case 401, 403 ->
                        address.authorization().isPresent()
                                ? "does not accept this name and password (" + status + ")"
                                : "needs a login (" + status + "): put name and password into the URL, as in "
                                        + address.typed().getScheme()
                                        + "://name:password@host:8761/eureka/, or into a --credentials-file";
                    case 503, 429 -> "cannot answer now (" + status + "): is it starting? Try again in a while";
                    case 406 -> "has no JSON (406), and this program reads nothing else";
                    default ->
                        status / 100 == 3
                                ? "redirects (" + status + "), which is not followed: give the URL of the server itself"
                                : status / 100 == 5
                                        ? "failed (" + status + "): its log says why"
                                        : "answers " + status + ": is it the URL that Eureka clients are given?";
                };
        return new CommandFailedException(address + " " + why + (status == 503 ? answer.bodyExcerpt() : ""));
    }
}
