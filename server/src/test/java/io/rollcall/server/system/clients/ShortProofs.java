package io.rollcall.server.system.clients;

import io.rollcall.server.platform.issuers.TestIssuer;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.MountedSecret;
import io.rollcall.testkit.TestAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * An issuer and a CA that give {@code shop} short-lived tokens and certificates. This class renews their files until it
 * is closed.
 */
final class ShortProofs implements AutoCloseable {
    static final Duration LIFE = Duration.ofSeconds(25);

    private static final long RENEWAL_SECONDS = 4;

    /** How long a node accepts a token after its expiry. */
    private static final Duration LEEWAY = Duration.ofSeconds(60);

    final TestIssuer issuer = new TestIssuer(InstantSource.system());
    final TestAuthority authority;
    final MountedSecret tokens;
    final MountedSecret identities;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> renewals;

    ShortProofs(Path folder) {
        authority = TestAuthority.create(folder, "authority");
        tokens = new MountedSecret(folder.resolve("tokens"));
        identities = new MountedSecret(folder.resolve("identities"));
        issuer.route(
                "/token",
                request ->
                        new TestIssuer.Response(200, Map.of("access_token", token(), "expires_in", RENEWAL_SECONDS)));
        renew();
        renewals = timer.scheduleWithFixedDelay(this::renew, RENEWAL_SECONDS, RENEWAL_SECONDS, TimeUnit.SECONDS);
    }

    /** Stops issuing tokens. The issuer still serves its keys. */
    void stopRenewals() {
        renewals.cancel(false);
        issuer.route("/token", request -> new TestIssuer.Response(503, "{}"));
    }

    private String token() {
        return issuer.token("shop", LIFE.minus(LEEWAY));
    }

    private void renew() {
        try {
            tokens.put(token());
            identities.put(authority.issue("short", "dns:shop.example", LIFE));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void close() {
        renewals.cancel(false);
        timer.shutdown();
        Eventually.until(timer::isTerminated);
        issuer.close();
    }
}
