package io.rollcall.client;

import io.rollcall.client.internal.balancing.FailedCall;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.HostAndPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests of the JDK's {@link HttpClient} to applications by their name, as in {@code http://orders/items/7}.
 * Each request goes to an instance that is UP, by the rules of {@link RegistryClient#choose(String)}. Thread-safe.
 *
 * <p>A call that cannot connect goes to another instance, and later calls avoid the first one for at least 10 s. A
 * request that may have arrived is repeated only if it is sent through {@link #idempotent}. A call tries at most four
 * instances. An answer is never a reason to repeat, whatever its status.
 *
 * <p>An {@code http} URL uses the instance's IP address and plain port. An {@code https} URL uses its host name and
 * secure port, as does any URL if the instance has no plain port. An {@code https} URL is never called without TLS.
 */
public final class BalancedHttpClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private final RegistryClient registry;
    private final HttpClient http;
    private final boolean isIdempotent;

    private BalancedHttpClient(RegistryClient registry, HttpClient http, boolean isIdempotent) {
        this.registry = registry;
        this.http = http;
        this.isIdempotent = isIdempotent;
    }

    /** Creates an {@link HttpClient} with a connect timeout of 2 s, and balances its calls. Share the result. */
    public static BalancedHttpClient of(RegistryClient registry) {
        return of(
                registry,
                HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).build());
    }

    /**
     * Balances the calls of your own client. Give it a short connect timeout, so that a dead host delays a call only briefly.
     *
     * @throws IllegalArgumentException if the client follows redirects
     */
    public static BalancedHttpClient of(RegistryClient registry, HttpClient http) {
        if (http.followRedirects() != HttpClient.Redirect.NEVER) {
            throw new IllegalArgumentException(
                    "the HttpClient follows redirects, so a failed connection would not prove"
                            + " that a request has had no effect; build it with Redirect.NEVER");
        }
        return new BalancedHttpClient(registry, http, false);
    }

    /**
     * Returns a view for requests that are safe to run twice. It also repeats a request whose connection has broken, but
     * none whose answer has timed out. The request's body publisher and the body handler must work more than once.
     */
    public BalancedHttpClient idempotent() {
        return new BalancedHttpClient(registry, http, true);
    }

    /**
     * Same as {@link HttpClient#send}, for a request whose host is the name of an application.
     *
     * @throws ConnectException if the application has no instance that is UP
     * @throws IOException the failure of the last attempt
     * @throws IllegalArgumentException if the URL has a port
     */
    public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        Call call = new Call(request);
        call.begin();
        while (true) {
            try {
                return call.answered(http.send(call.attempt(), handler));
            } catch (IOException failure) {
                if (!call.movesOn(failure)) {
                    throw failure;
                }
            }
        }
    }

    /** Same as {@link #send}, without blocking. Only the request's timeout ends a running attempt. */
    public <T> CompletionStage<HttpResponse<T>> sendAsync(HttpRequest request, BodyHandler<T> handler) {
        Call call = new Call(request);
        return registry.followAsync(call.application).thenCompose(followed -> {
            try {
                call.begin();
                return repeat(call, handler);
            } catch (ConnectException none) {
                return CompletableFuture.failedFuture(none);
            }
        });
    }

    private <T> CompletableFuture<HttpResponse<T>> repeat(Call call, BodyHandler<T> handler) {
        CompletableFuture<HttpResponse<T>> sent;
        try {
            sent = http.sendAsync(call.attempt(), handler).thenApply(call::answered);
        } catch (UnknownHostException invalid) {
            sent = CompletableFuture.failedFuture(invalid);
        }
        return sent.exceptionallyCompose(
                failure -> call.movesOn(failure) ? repeat(call, handler) : CompletableFuture.failedFuture(failure));
    }

    /** One request on its way through the instances. Its attempts never overlap. */
    private final class Call {
        private final HttpRequest request;
        private final String application;
        /** The last one gets the current attempt. */
        private final List<Instance> tried = new ArrayList<>();

        Call(HttpRequest request) {
            this.request = request;
            this.application = request.uri().getHost();
            if (request.uri().getPort() >= 0) {
                throw new IllegalArgumentException("the URL for the application " + application
                        + " has a port; leave it out, because each instance registers its own");
            }
        }

        void begin() throws ConnectException {
            if (!chooseNext()) {
                boolean isLoaded = registry.freshness().source() != Freshness.Source.NONE;
                throw new ConnectException("the client knows no instance of " + application + " that is UP"
                        + (isLoaded ? "" : "; it has not read the registry yet, so call awaitReady first"));
            }
        }

        private boolean chooseNext() {
            return registry.choose(application, this::mayTry).map(tried::add).isPresent();
        }

        private boolean mayTry(Instance instance) {
            return instance.status() == InstanceStatus.UP
                    && (instance.port().enabled() || instance.securePort().enabled())
                    && !tried.contains(instance);
        }

        private Instance current() {
            return tried.get(tried.size() - 1);
        }

        HttpRequest attempt() throws UnknownHostException {
            Instance instance = current();
            registry.balancer.avoided(instance).started(instance);
            Destination to = Destination.of(instance);
            URI url = request.uri();
            String origin = to.isSecure() || url.getScheme().equalsIgnoreCase("https")
                    ? "https://" + HostAndPort.join(to.hostName(), tlsPort(to))
                    : "http://" + HostAndPort.join(to.address(), to.port());
            @Nullable String query = url.getRawQuery();
            try {
                return HttpRequest.newBuilder(request, (name, value) -> true)
                        .uri(URI.create(origin + url.getRawPath() + (query == null ? "" : "?" + query)))
                        .build();
            } catch (IllegalArgumentException invalid) {
                throw new UnknownHostException(instance.key() + " has registered a host that is not valid in a URL");
            }
        }

        private static int tlsPort(Destination to) {
            return to.securePort().enabled() ? to.securePort().number() : to.port();
        }

        <T> HttpResponse<T> answered(HttpResponse<T> response) {
            registry.balancer.avoided(current()).answered(current());
            return response;
        }

        /** Records the failure of an attempt. Returns whether another instance gets the next one. */
        boolean movesOn(Throwable failure) {
            registry.balancer.avoided(current()).failed(current(), failure, registry.application(application));
            return tried.size() < FailedCall.MOST_CALLS
                    && FailedCall.mayBeRepeated(isIdempotent, failure)
                    && chooseNext();
        }
    }
}
