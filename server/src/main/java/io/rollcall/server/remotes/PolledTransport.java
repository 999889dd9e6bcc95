package io.rollcall.server.remotes;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.http.FailureListener;
import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.OpenAnswer;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.wire.GzipInput;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.TooLargeException;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ReceivedProblem;
import io.rollcall.server.platform.logging.Secrets;
import io.rollcall.server.remotes.kubernetes.KubernetesPolls;
import io.rollcall.server.remotes.kubernetes.KubernetesReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shows Nacos and Kubernetes to the Java client as servers without watches. The state is confined to one thread. */
final class PolledTransport implements RegistryTransport {
    /** Limit of one reading, which takes many requests. */
    private static final Duration READING = Duration.ofMinutes(2);

    private final RemoteAccess access;
    private final BlockingHttp http;
    private final Executor requests;
    private final Executor thread;
    private final Environment environment;
    private final long maxBytes;
    private final Consumer<String> notes;
    private final FailureListener failures;

    /** Null for Nacos. */
    private final @Nullable KubernetesPolls kubernetes;

    /** Each reader of Nacos keeps the token of its login. */
    private final Map<ServerAddress, ServerReader> readers = new HashMap<>();

    private final List<Future<?>> open = new ArrayList<>();
    private long startNanos;

    /** The number of bytes that the current reading has received. The threads of its requests add to it. */
    private AtomicLong bytesRead = new AtomicLong();

    PolledTransport(
            RemoteAccess access,
            BlockingHttp http,
            Executor requests,
            Executor thread,
            Environment environment,
            long maxBytes,
            Consumer<String> notes,
            KubernetesPolls.Receiver pods,
            FailureListener failures) {
        this.access = access;
        this.http = http;
        this.requests = requests;
        this.thread = thread;
        this.environment = environment;
        this.maxBytes = maxBytes;
        this.notes = notes;
        this.failures = failures;
        this.kubernetes = access.remote()
                .kubernetes()
                .map(source -> new KubernetesPolls(
                        server -> new KubernetesReader(
                                server.base(),
                                source,
                                access.token(),
                                this::start,
                                environment::nanos,
                                this::sleep,
                                maxBytes),
                        environment::nanos,
                        notes,
                        pods))
                .orElse(null);
    }

    @Override
    public boolean needsFullList() {
        return kubernetes == null;
    }

    @Override
    public void send(ServerAddress server, RegistryRequest request, Consumer<RegistryReply> whenAnswered) {
        boolean isDelta = kubernetes != null && request instanceof RegistryRequest.FetchDelta;
        if (!isDelta && !(request instanceof RegistryRequest.FetchAll)) {
            whenAnswered.accept(new RegistryReply.Unknown());
            return;
        }
        try {
            thread.execute(() -> whenAnswered.accept(read(server, request)));
        } catch (RejectedExecutionException stopped) {
            whenAnswered.accept(new RegistryReply.Unreachable("this node stops"));
        }
    }

    private RegistryReply read(ServerAddress server, RegistryRequest request) {
        startNanos = environment.nanos();
        bytesRead = new AtomicLong();
        try {
            if (kubernetes != null) {
                return kubernetes.answer(server, request);
            }
            ServerReader.Content content =
                    readers.computeIfAbsent(server, this::nacosReader).read();
            notes.accept(nacosNote(content));
            return new RegistryReply.Listed(new Applications("1", "", content.applications()));
        } catch (ServerReader.RefusedException refused) {
            return new RegistryReply.Refused(refused.status());
        } catch (MalformedDocumentException broken) {
            return new RegistryReply.Unreadable(Secrets.hide(String.valueOf(broken.getMessage())));
        } catch (UncheckedIOException failed) {
            String why = failed.getCause() instanceof TooLargeException
                    ? failures.failed(HttpFailure.of(failed))
                    : String.valueOf(failed.getMessage());
            return new RegistryReply.Unreachable(Secrets.hide(why));
        } catch (RuntimeException unexpected) {
            // Without an answer, the client would never poll again.
            return new RegistryReply.Unreadable(Secrets.hide(unexpected.toString()));
        } finally {
            open.forEach(exchange -> exchange.cancel(true));
            open.clear();
        }
    }

    private static String nacosNote(ServerReader.Content content) {
        if (content.onlyDefaultGroup()) {
            return "It does not list its groups, so only DEFAULT_GROUP is read. Name each group with group=.";
        }
        return content.unusable().stream()
                .findFirst()
                .map(first -> "Instances that this registry cannot hold are left out: "
                        + content.unusable().size() + ", such as " + first.id() + " of " + first.app() + " ("
                        + first.reason() + ").")
                .orElse("");
    }

    private ServerReader nacosReader(ServerAddress server) {
        Optional<String> credentials = Optional.ofNullable(server.authorization())
                .map(basic -> Base64.getDecoder().decode(basic.substring("Basic ".length())))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        Remote remote = access.remote();
        var source = new ServerReader.Source(server.base(), credentials, remote.nacosNamespace(), remote.nacosGroups());
        return access.nacos().open(source, this::start);
    }

    private Supplier<ServerReader.Answer> start(OutgoingRequest request) {
        if (environment.nanos() - startNanos > READING.toNanos()) {
            throw failure("its services cannot be read within " + READING.toSeconds() + " s");
        }
        AtomicLong total = bytesRead;
        FutureTask<ServerReader.Answer> exchange = new FutureTask<>(() -> {
            try (OpenAnswer answer = http.open(request);
                    InputStream unpacked = unpacked(answer)) {
                byte[] body = new CountedBody(unpacked, total, maxBytes).read();
                // Gzip ends before the last chunk. The connection is reused only if that chunk is read too.
                int _ = answer.body().read();
                return new ServerReader.Answer(
                        answer.head().status(), answer.head().headers(), body);
            }
        });
        requests.execute(exchange);
        open.add(exchange);
        return () -> await(exchange);
    }

    private static InputStream unpacked(OpenAnswer answer) throws IOException {
        boolean isPacked = answer.head().header("Content-Encoding").equalsIgnoreCase("gzip");
        return isPacked ? new GzipInput(answer.body(), 8_192) : answer.body();
    }

    private ServerReader.Answer await(Future<ServerReader.Answer> exchange) {
        Duration limit = environment.realLimit(RemoteAccess.CALLS.requestTimeout());
        try {
            ServerReader.Answer response = exchange.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            open.removeIf(Future::isDone);
            if (response.status() == 403 && ReceivedProblem.codeOf(response.body()) == ProblemCode.TLS_REQUIRED) {
                throw failure(RemoteAccess.NEEDS_HTTPS);
            }
            return response;
        } catch (ExecutionException failed) {
            throw failure(failures.failed(HttpFailure.of(failed)));
        } catch (TimeoutException late) {
            throw failure("no complete response within " + limit.toMillis() + " ms");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw failure("this node stops");
        }
    }

    private void sleep(Duration time) {
        try {
            environment.sleep(time);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw failure("this node stops");
        }
    }

    private static UncheckedIOException failure(String why) {
        return new UncheckedIOException(why, new IOException(why));
    }
}
