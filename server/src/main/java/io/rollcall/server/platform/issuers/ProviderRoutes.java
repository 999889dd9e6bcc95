package io.rollcall.server.platform.issuers;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.net.WholeAnswer;
import io.rollcall.server.platform.network.IpLiteral;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests to a provider through the JVM's proxy, or directly. If one route fails, it tries the other,
 * because a company's proxy often cannot reach the company's own servers. Thread-safe.
 */
final class ProviderRoutes {
    /** The names of the Kubernetes API and of other Services. */
    private static final Pattern IN_CLUSTER =
            Pattern.compile("(?i)(kubernetes(\\.default(\\.svc\\..+)?)?|.+\\.svc(\\.cluster\\.local)?)\\.?");

    /** A discovery document can name another host for each endpoint. */
    private static final int MAX_HOSTS = 16;

    private final BlockingHttp direct;
    private final BlockingHttp proxied;
    private final ProxySelector proxies;
    private final boolean startsDirectly;

    /** The route to try first, by host. */
    private final Map<String, BlockingHttp> preferred = Caffeine.newBuilder()
            .maximumSize(MAX_HOSTS)
            .executor(Runnable::run)
            .<String, BlockingHttp>build()
            .asMap();

    /** The answer is null after a failure. */
    private record Attempt(@Nullable WholeAnswer answer, String outcome) {}

    ProviderRoutes(BlockingHttp direct, BlockingHttp proxied, ProxySelector proxies, boolean startsDirectly) {
        this.direct = direct;
        this.proxied = proxied;
        this.proxies = proxies;
        this.startsDirectly = startsDirectly;
    }

    /** Blocks. A request may arrive twice, which is safe because a provider redeems a code only once. */
    WholeAnswer send(OutgoingRequest request) throws ProviderException {
        URI url = request.uri();
        if (!hasProxy(url)) {
            Attempt only = attempt(direct, request);
            if (only.answer == null) {
                throw new ProviderException(url + ": " + only.outcome);
            }
            return only.answer;
        }
        BlockingHttp first = preferred.getOrDefault(url.getHost(), startsDirectly ? direct : proxied);
        BlockingHttp second = first == direct ? proxied : direct;
        List<String> outcomes = new ArrayList<>();
        for (BlockingHttp route : List.of(first, second)) {
            Attempt attempt = attempt(route, request);
            if (attempt.answer != null && !mayDependOnRoute(request, attempt.answer.status())) {
                return attempt.answer;
            }
            preferred.put(url.getHost(), route == first ? second : first);
            outcomes.add((route == direct ? "directly: " : "through the proxy: ") + attempt.outcome);
            if (Thread.currentThread().isInterrupted()) {
                break;
            }
        }
        throw new ProviderException(url + ": " + String.join("; ", outcomes));
    }

    boolean hasProxy(URI url) {
        boolean isLocal = IN_CLUSTER.matcher(url.getHost()).matches() || IpLiteral.isLoopback(url.getHost());
        return !isLocal && proxies.select(url).stream().limit(1).anyMatch(proxy -> proxy.type() == Proxy.Type.HTTP);
    }

    /** A proxy that inspects TLS sends its own errors, and a provider may admit only some addresses. */
    private static boolean mayDependOnRoute(OutgoingRequest request, int status) {
        return request.isRepeatable() ? status != 200 && status != 401 : status >= 500;
    }

    private static Attempt attempt(BlockingHttp route, OutgoingRequest request) {
        try {
            WholeAnswer answer = route.send(request, Provider.MAX_BYTES);
            return new Attempt(answer, "it responds with " + answer.status());
        } catch (IOException failed) {
            return new Attempt(null, ProviderException.reason(failed));
        }
    }
}
