package io.rollcall.client.internal.http;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.OpenAnswer;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.net.WholeAnswer;
import io.rollcall.client.internal.settings.CallSettings;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.GzipInput;
import io.rollcall.client.wire.LimitedInputStream;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The Eureka protocol over HTTP/1.1. Redirects are not followed: an answer with status 3xx counts as refused. An answer
 * counts only if it arrives completely, in time and within its size limit.
 *
 * <p>Each request and each watch blocks a thread of the executor.
 */
public final class HttpTransport implements RegistryTransport {
    /** Names the application of a reader, URL-encoded in UTF-8. */
    public static final String APPLICATION_HEADER = "Rollcall-Application";

    /** The header by which a watcher says whether it confirms drains, by sending their receipts back to the server. */
    public static final String CONFIRMS_HEADER = "Rollcall-Confirms";

    /** Names the newest lastDirtyTimestamp of a client that changes its own instance. Older servers ignore it. */
    public static final String REGISTRATION_HEADER = "Rollcall-Registration";

    /** Asks a node not to connect to a registered instance before it renews. Older servers ignore it. */
    public static final String MANUAL_HEADER = "Rollcall-Manual";

    /** Largest accepted answer to a write. */
    private static final long MAX_SMALL_BODY = 1 << 20;

    /** In characters. */
    private static final int LONGEST_EXPLANATION = 300;

    private final BlockingHttp http;
    private final Executor executor;
    private final Loop loop;
    private final CallSettings calls;
    private final long maxBodyBytes;
    private final String listQuery;
    private final Map<String, String> headers;
    private final ClientAccess.Authorization authorization;
    private final FailureListener failures;
    private final ReceiptSender receipts;
    private final EurekaPaths paths = new EurekaPaths();

    /**
     * Creates a transport.
     *
     * @param executor sends requests and decodes answers; needs a thread for each running request and watch
     * @param loop runs the timeouts
     * @param maxBodyBytes largest accepted list of instances, compressed or not
     * @param listQuery added to the URLs of the list and the delta; empty, or with its question mark
     * @param headers added to each read and watch; a registration gets only {@link #MANUAL_HEADER}
     */
    public HttpTransport(
            BlockingHttp http,
            Executor executor,
            Loop loop,
            CallSettings calls,
            long maxBodyBytes,
            String listQuery,
            Map<String, String> headers,
            ClientAccess.Authorization authorization,
            FailureListener failures) {
        this.http = http;
        this.executor = executor;
        this.loop = loop;
        this.calls = calls;
        this.maxBodyBytes = maxBodyBytes;
        this.listQuery = listQuery;
        this.headers = Map.copyOf(headers);
        this.authorization = authorization;
        this.failures = failures;
        this.receipts = new ReceiptSender(this::confirm, executor, loop, calls.requestTimeout());
    }

    @Override
    public void send(ServerAddress server, RegistryRequest request, Consumer<RegistryReply> whenAnswered) {
        exchange(server, request, answer -> whenAnswered.accept(answer.reply()));
    }

    @Override
    public void exchange(ServerAddress server, RegistryRequest request, Consumer<Answer> whenAnswered) {
        new TimedRequest(() -> answer(server, request), whenAnswered).start(executor, loop, timeout(request));
    }

    @Override
    public void exchangeUnlessReplaced(
            ServerAddress server, RegistryRequest request, long lastDirtyTimestamp, Consumer<Answer> whenAnswered) {
        Function<URI, Answer> sendBelow = base -> sendNow(
                server,
                request,
                httpRequest(server, base, request).with(REGISTRATION_HEADER, Long.toString(lastDirtyTimestamp)));
        new TimedRequest(() -> paths.send(server, request, sendBelow), whenAnswered)
                .start(executor, loop, timeout(request));
    }

    private Answer answer(ServerAddress server, RegistryRequest request) {
        Answer ofNode =
                request instanceof RegistryRequest.FetchSome some ? selectAtNode(server, some.interest()) : null;
        return ofNode != null
                ? ofNode
                : paths.send(server, request, base -> sendNow(server, request, httpRequest(server, base, request)));
    }

    /** Returns null if the server cannot select, so that the client has to read its full list. */
    private @Nullable Answer selectAtNode(ServerAddress server, Interest interest) {
        try {
            WholeAnswer response =
                    call(server, toRead(root(server) + FollowRequest.path(interest, null)), maxBodyBytes);
            return response.status() == 200 ? new Answer(RollcallJson.readSelected(response.body()), "") : null;
        } catch (MalformedDocumentException otherDocument) {
            return null;
        } catch (IOException failure) {
            return TimedRequest.unreachable(reasonOf(failure));
        }
    }

    private WholeAnswer call(ServerAddress server, OutgoingRequest request, long limit) throws IOException {
        try (OpenAnswer answer = http.open(authorized(server, request, "application/json"))) {
            return answer.whole(answer.head().status() == 200 ? limit : MAX_SMALL_BODY);
        }
    }

    private Answer sendNow(ServerAddress server, RegistryRequest request, OutgoingRequest outgoing) {
        long limit = isFetch(request) ? maxBodyBytes : MAX_SMALL_BODY;
        try {
            WholeAnswer response = call(server, outgoing, limit);
            return new Answer(reply(request, response), explanation(response));
        } catch (IOException failure) {
            return TimedRequest.unreachable(reasonOf(failure));
        }
    }

    private Duration timeout(RegistryRequest request) {
        if (request instanceof RegistryRequest.Drain drain) {
            return drain.limit().plus(calls.requestTimeout());
        }
        return isFetch(request) ? calls.fetchTimeout() : calls.requestTimeout();
    }

    @Override
    public Stream watch(ServerAddress server, @Nullable String since, Consumer<WatchSignal> signals) {
        return open(server, "api/v1/watch" + (since == null ? "" : "?since=" + encode(since)), signals);
    }

    @Override
    public Stream follow(
            ServerAddress server, Interest interest, @Nullable String since, Consumer<WatchSignal> signals) {
        return open(server, FollowRequest.path(interest, since), signals);
    }

    @Override
    public Stream watchIfBetter(
            ServerAddress server, Standing than, @Nullable Interest interest, Consumer<WatchSignal> signals) {
        String path = interest == null ? "api/v1/watch?" : FollowRequest.path(interest, null) + "&";
        return open(server, path + "better-than=" + than, signals);
    }

    private int confirm(ServerAddress server, String receipt) throws IOException {
        String url = root(server) + "api/v1/watch/confirm?receipt=" + receipt;
        return call(server, OutgoingRequest.of("POST", url), MAX_SMALL_BODY).status();
    }

    private Stream open(ServerAddress server, String path, Consumer<WatchSignal> signals) {
        HttpWatch watch = new HttpWatch(
                loop, maxBodyBytes, failures, signals, (receipt, from) -> receipts.send(server, receipt, from));
        String confirms = Boolean.toString(receipts.confirmsAt(server));
        String url = root(server) + path;
        watch.start(
                () -> http.openStream(
                        authorized(server, toRead(url).with(CONFIRMS_HEADER, confirms), "text/event-stream")),
                executor,
                calls.requestTimeout());
        return watch;
    }

    private static boolean isFetch(RegistryRequest request) {
        return request instanceof RegistryRequest.FetchAll
                || request instanceof RegistryRequest.FetchSome
                || request instanceof RegistryRequest.FetchDelta;
    }

    private String reasonOf(Throwable failure) {
        return failures.failed(HttpFailure.of(failure));
    }

    private OutgoingRequest httpRequest(ServerAddress server, URI base, RegistryRequest request) {
        if (request instanceof RegistryRequest.Register register) {
            Instance instance = register.instance();
            return OutgoingRequest.of("POST", base + "apps/" + encode(instance.app()))
                    .with(headers.containsKey(MANUAL_HEADER) ? Map.of(MANUAL_HEADER, "true") : Map.of())
                    .withBody("application/json", EurekaJson.registration(instance, register.process()));
        }
        if (request instanceof RegistryRequest.Renew renew) {
            String version = "?status=" + renew.status() + "&lastDirtyTimestamp=" + renew.lastDirtyTimestamp();
            return OutgoingRequest.of("PUT", base + "apps/" + path(renew.key()) + version)
                    .repeatable();
        }
        if (request instanceof RegistryRequest.Cancel cancel) {
            return OutgoingRequest.of("DELETE", base + "apps/" + path(cancel.key()))
                    .repeatable();
        }
        if (request instanceof RegistryRequest.Drain drain) {
            String url = root(server) + "api/v1/instances/" + path(drain.key()) + "/drain?wait="
                    + drain.limit().toMillis() + "ms" + (drain.onlyIfUp() ? "&only-if-up=true" : "");
            return OutgoingRequest.of("POST", url);
        }
        if (request instanceof RegistryRequest.Undrain undrain) {
            return OutgoingRequest.of("DELETE", status(base, undrain.key(), InstanceStatus.UP));
        }
        if (request instanceof RegistryRequest.SetOverride set) {
            return OutgoingRequest.of("PUT", status(base, set.key(), set.status()));
        }
        if (request instanceof RegistryRequest.RemoveOverride remove) {
            return OutgoingRequest.of("DELETE", status(base, remove.key(), remove.own()));
        }
        if (request instanceof RegistryRequest.FetchInstance fetch) {
            return toRead(base + "apps/" + path(fetch.key()));
        }
        return toRead(base + (request instanceof RegistryRequest.FetchDelta ? "apps/delta" : "apps") + listQuery)
                .with("Accept-Encoding", "gzip");
    }

    private static String status(URI base, InstanceKey key, InstanceStatus value) {
        return base + "apps/" + path(key) + "/status?value=" + value;
    }

    private OutgoingRequest toRead(String url) {
        return OutgoingRequest.of("GET", url).with(headers);
    }

    private OutgoingRequest authorized(ServerAddress server, OutgoingRequest request, String accept) {
        String login = authorization.at(server);
        return request.with(
                login == null ? Map.of("Accept", accept) : Map.of("Accept", accept, "Authorization", login));
    }

    private static String path(InstanceKey key) {
        return encode(key.app()) + "/" + encode(key.id());
    }

    /** Encodes a path segment. Colons are kept, because most instance ids and log lines contain them. */
    static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%3A", ":");
    }

    private RegistryReply reply(RegistryRequest request, WholeAnswer response) {
        int status = response.status();
        // A registry answers a registration with 204 only. Any other success comes from a proxy or another server.
        int expected = request instanceof RegistryRequest.Register ? 204 : 200;
        boolean newer = status == 409 && request instanceof RegistryRequest.Renew;
        if (status == 404) {
            return new RegistryReply.Unknown();
        }
        if (status != expected && !newer && !(status == 204 && request instanceof RegistryRequest.Cancel)) {
            return failures.refused(status, response.body());
        }
        try {
            if (newer) {
                Instance known = EurekaJson.readInstance(response.body()).instance();
                return new RegistryReply.Newer(known.lastDirtyTimestamp());
            }
            if (request instanceof RegistryRequest.Drain) {
                return new RegistryReply.Told(RollcallJson.readDrained(response.body()));
            }
            if (request instanceof RegistryRequest.FetchSome some) {
                return FollowRequest.select(unpacked(response), some.interest());
            }
            if (request instanceof RegistryRequest.FetchInstance) {
                return new RegistryReply.Found(EurekaJson.readInstance(response.body()));
            }
            if (isFetch(request)) {
                return new RegistryReply.Listed(EurekaJson.readApplications(unpacked(response)));
            }
        } catch (IOException | MalformedDocumentException | InvalidInstanceException broken) {
            if (newer) {
                return new RegistryReply.Refused(409);
            }
            HttpFailure failure = HttpFailure.of(broken);
            return new RegistryReply.Unreadable(
                    failure.cause() == HttpFailure.Cause.TOO_LARGE ? failures.failed(failure) : messageOf(broken));
        }
        return header(response, "Content-Type").startsWith("text/html")
                ? new RegistryReply.Unreadable("the response to a write is a web page")
                : new RegistryReply.Accepted();
    }

    /**
     * Returns the server's explanation of an error. The body is usually a problem document. It is plain text if a
     * Eureka server refuses a registration.
     */
    private static String explanation(WholeAnswer response) {
        if (response.status() < 400) {
            return "";
        }
        String text;
        try {
            text = RollcallJson.readDetail(response.body());
        } catch (MalformedDocumentException noJson) {
            String type = header(response, "Content-Type");
            boolean isPlain = type.startsWith("text/plain") || (response.status() == 400 && !type.contains("html"));
            text = isPlain ? new String(response.body(), StandardCharsets.UTF_8) : "";
        }
        return Excerpt.of(text.strip(), LONGEST_EXPLANATION);
    }

    static String messageOf(Exception broken) {
        return broken.getMessage() == null ? broken.toString() : broken.getMessage();
    }

    private static String header(WholeAnswer response, String name) {
        return response.head().header(name).toLowerCase(Locale.ROOT);
    }

    private InputStream unpacked(WholeAnswer response) throws IOException {
        InputStream body = new ByteArrayInputStream(response.body());
        if (response.body().length == 0) {
            throw new IOException("the response has no body");
        }
        String encoding = header(response, "Content-Encoding");
        return switch (encoding) {
            case "", "identity" -> body;
            case "gzip", "x-gzip" -> new LimitedInputStream(new GzipInput(body, 8_192), maxBodyBytes);
            default -> throw new IOException("unexpected content encoding '" + encoding + "'");
        };
    }

    /** The root of Rollcall's own API: the base URL without the suffix for the Eureka protocol. */
    public static URI root(ServerAddress server) {
        // The look-behind keeps the host of http://eureka/.
        return URI.create(server.base().toString().replaceFirst("(?<!:/)/(eureka/v2|eureka|v2)/$", "/"));
    }
}
