package io.rollcall.server.platform.issuers;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.config.rules.Issuer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the keys of one issuer current, and knows whether its provider is down. Only the loop writes; any thread may
 * read.
 */
public final class IssuerKeys {
    private static final Logger log = LoggerFactory.getLogger(IssuerKeys.class);

    private static final Duration REFRESH = Duration.ofMinutes(1);

    /**
     * The shortest time between two fetches that requests cause. The limit is needed because any caller can send an
     * unknown key id.
     */
    private static final Duration LOOK_UP_INTERVAL = Duration.ofSeconds(10);

    /** Requests wait for a fetch only this long, so that clients get an answer before their own timeout. */
    static final Duration MAX_WAIT = Duration.ofSeconds(3);

    /** After an outage of the provider, the grace period applies this much longer, so clients can get new tokens. */
    private static final Duration RECOVERY = Duration.ofMinutes(5);

    private final Issuer issuer;
    private final Provider provider;
    private final SavedKeys saved;
    private final Loop loop;

    private volatile SigningKeys keys = SigningKeys.NONE;
    private volatile Optional<ProviderEndpoints> endpoints = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();
    private volatile boolean hasTried;
    private volatile long recoveryEndNanos;

    private boolean isFetching;
    private CompletableFuture<Boolean> newestFetch = new CompletableFuture<>();
    private long nextLookUpNanos;

    private record Fetched(SigningKeys keys, Optional<ProviderEndpoints> endpoints) {}

    IssuerKeys(Issuer issuer, Provider provider, SavedKeys saved, Loop loop) {
        this.issuer = issuer;
        this.provider = provider;
        this.saved = saved;
        this.loop = loop;
        recoveryEndNanos = loop.nanos();
        nextLookUpNanos = loop.nanos();
    }

    /**
     * Loads the saved keys, and starts fetching new ones. Tokens are checked on the same loop, so the saved keys are
     * loaded before the first check.
     */
    void start() {
        loop.execute(() -> {
            keys = saved.read();
            fetch();
        });
        loop.every(REFRESH, this::fetch);
    }

    public Issuer issuer() {
        return issuer;
    }

    public Provider provider() {
        return provider;
    }

    /** The result of the last good discovery; empty if there was none since the start. */
    public Optional<ProviderEndpoints> endpoints() {
        return endpoints;
    }

    /** Why the last fetch failed; empty if it did not. */
    public Optional<String> failure() {
        return failure;
    }

    /** Fetches and counts the keys, but does not use them. */
    public CompletableFuture<Integer> probe() {
        return provider.call(() -> download().keys().size());
    }

    SigningKeys keys() {
        return keys;
    }

    /** Whether the provider may have been down recently, so that clients could not renew their tokens. */
    boolean mayHaveBeenDown() {
        return !hasTried || loop.nanos() - recoveryEndNanos < 0;
    }

    Stream<String> warnings() {
        return failure.map(this::warning).stream();
    }

    private String warning(String why) {
        return "cannot fetch the keys of issuer " + issuer.name() + ", so "
                + (keys.size() == 0 ? "its tokens get 503" : "its last keys apply") + ": " + why;
    }

    /**
     * Fetches the keys, at most once per {@link #LOOK_UP_INTERVAL}. The result says whether the keys are current. Call
     * this on the loop.
     */
    CompletableFuture<Boolean> lookUp() {
        if (!isFetching && loop.nanos() - nextLookUpNanos >= 0) {
            nextLookUpNanos = loop.nanos() + LOOK_UP_INTERVAL.toNanos();
            fetch();
        }
        return isFetching ? newestFetch : CompletableFuture.completedFuture(failure.isEmpty());
    }

    private void fetch() {
        if (isFetching) {
            return;
        }
        CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
        Loop.Timer wait = loop.after(MAX_WAIT, () -> succeeded.complete(false));
        var _ = provider.call(this::download)
                .whenCompleteAsync(
                        (fetched, thrown) -> {
                            isFetching = false;
                            wait.cancel();
                            if (thrown == null) {
                                use(fetched);
                            } else {
                                fail(ProviderException.reason(thrown));
                            }
                            hasTried = true;
                            succeeded.complete(thrown == null);
                        },
                        loop::execute);
        newestFetch = succeeded;
        isFetching = true;
    }

    private Fetched download() throws ProviderException {
        if (issuer.keysFile().isPresent()) {
            Path file = issuer.keysFile().get();
            return new Fetched(SigningKeys.parse(file.toString(), Provider.read("keys", file)), Optional.empty());
        }
        Optional<ProviderEndpoints> found = issuer.keysUrl().isPresent()
                ? Optional.empty()
                : Optional.of(ProviderEndpoints.discover(issuer, provider));
        URI url = found.map(ProviderEndpoints::keys).or(issuer::keysUrl).orElseThrow();
        return new Fetched(SigningKeys.parse(url.toString(), provider.get(url)), found);
    }

    private void use(Fetched fetched) {
        if (failure.isPresent()) {
            log.info("fetched the keys of issuer {} again", issuer.name());
        }
        keys = fetched.keys();
        endpoints = fetched.endpoints();
        failure = Optional.empty();
        var _ = provider.call(() -> saved.save(keys));
    }

    private void fail(String why) {
        if (failure.isEmpty()) {
            log.warn(warning(why));
        }
        recoveryEndNanos = loop.nanos() + RECOVERY.toNanos();
        failure = Optional.of(why);
    }
}
