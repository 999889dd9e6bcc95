package io.rollcall.server.platform.issuers;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.TokenVerifier;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricPage;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The issuers that a node trusts. A node without the setting {@code issuers} creates no such object, and loads no JWT
 * library. Thread-safe.
 */
public final class Issuers implements TokenVerifier {
    private static final Logger log = LoggerFactory.getLogger(Issuers.class);

    private final List<IssuerKeys> all;
    private final Set<String> names;
    private final TokenChecks checks;
    private final LongAdder valid = new LongAdder();
    private final LongAdder invalid = new LongAdder();
    private final LongAdder undecided = new LongAdder();

    private Issuers(Config config, Environment environment, UnsavedFiles unsaved) {
        Loop loop = environment.loop("tokens");
        Map<String, SavedKeys> saved = new HashMap<>();
        all = config.get(Keys.ISSUERS).stream()
                .map(issuer -> new IssuerKeys(
                        issuer,
                        new Provider(issuer, environment, loop),
                        saved.computeIfAbsent(issuer.keySource(), source -> new SavedKeys(config, issuer, unsaved)),
                        loop))
                .toList();
        names = all.stream().map(each -> each.issuer().name()).collect(Collectors.toUnmodifiableSet());
        checks = new TokenChecks(new TokenRules(environment.wall()), loop);
    }

    /**
     * Returns empty if the setting {@code issuers} is not set. Throws {@link InvalidConfigException} if a file is
     * unusable.
     */
    public static Optional<Issuers> open(Config config, Environment environment, UnsavedFiles unsaved) {
        return config.get(Keys.ISSUERS).isEmpty()
                ? Optional.empty()
                : Optional.of(new Issuers(config, environment, unsaved));
    }

    /** Begins to fetch keys, and does not wait for them. Call it before the first check. */
    public void start() {
        all.forEach(IssuerKeys::start);
    }

    /** Whether tokens arrive faster than the node checks them. */
    public boolean isBehind() {
        return checks.isBehind();
    }

    public List<IssuerKeys> all() {
        return all;
    }

    @Override
    public Set<String> sources() {
        return names;
    }

    /** The issuer at which people sign in. */
    public Optional<IssuerKeys> signIn() {
        return all.stream().filter(each -> each.issuer().signIn().isPresent()).findFirst();
    }

    /** Checks a JWT of any issuer. Callbacks on the future must not block, because all checks share one thread. */
    public CompletableFuture<TokenResult> check(String token, InetAddress sender) {
        return checks.check(token, all, sender).thenApply(this::counted);
    }

    /** Like {@link #check}, but tries one entry first. An ID token can also have the audience of an earlier entry. */
    public CompletableFuture<TokenResult> checkPreferring(IssuerKeys first, String token, InetAddress sender) {
        return checks.check(
                        token,
                        Stream.concat(Stream.of(first), all.stream()).distinct().toList(),
                        sender)
                .thenApply(this::counted);
    }

    @Override
    public CompletableFuture<Result> verify(String token, InetAddress sender) {
        return check(token, sender).thenApply(Issuers::asProof).exceptionally(fault -> {
            log.error("the check of a token failed on a fault of this server; please report it", fault);
            return new Unavailable("this node failed to check the token");
        });
    }

    private static Result asProof(TokenResult result) {
        if (result instanceof TokenResult.Valid token) {
            Issuer issuer = token.source().issuer();
            return new Verified(
                    Proof.ofJson(issuer.name(), issuer.nameClaim(), token.claims(), token.end()),
                    new TokenLife(token.source(), token.thumbprint(), token.end()));
        }
        return result instanceof TokenResult.Undecided later
                ? new Unavailable(later.reason())
                : new Invalid(((TokenResult.Invalid) result).reason());
    }

    private TokenResult counted(TokenResult result) {
        if (result instanceof TokenResult.Valid) {
            valid.increment();
        } else if (result instanceof TokenResult.Invalid) {
            invalid.increment();
        } else {
            undecided.increment();
        }
        return result;
    }

    /** One sentence for each issuer whose keys the node cannot fetch. */
    public List<String> warnings() {
        return all.stream().flatMap(IssuerKeys::warnings).distinct().toList();
    }

    /** Adds the metrics, which have no samples on a node without issuers. */
    public static void metrics(Optional<Issuers> issuers, MetricPage page) {
        Metric up = page.gauge("registry_issuer_up", "0 if the last fetch of an issuer's keys failed", "issuer");
        Metric keys = page.gauge("registry_issuer_keys", "Signing keys of an issuer that the node has", "issuer");
        Metric checks = page.counter(
                "registry_token_checks_total", "Checks of uncached JWTs: valid, invalid or undecided", "result");
        issuers.ifPresent(own -> {
            for (IssuerKeys each : own.all) {
                up.add(each.failure().isEmpty() ? 1 : 0, each.issuer().name());
                keys.add(each.keys().size(), each.issuer().name());
            }
            checks.add(own.valid.sum(), "valid")
                    .add(own.invalid.sum(), "invalid")
                    .add(own.undecided.sum(), "undecided");
        });
    }
}
