package io.rollcall.server.platform.issuers;

import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.net.WholeAnswer;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLContext;

/** Calls the server of an issuer, with limits on time and size, and without redirects. Thread-safe. */
public final class Provider {
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    static final int MAX_BYTES = 1 << 20;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** Allows four concurrent sign-ins, and leaves one thread to fetch the keys. */
    private static final int SIGN_IN_THREADS = 5;

    private final Issuer issuer;
    private final Loop loop;
    private final Executor threads;
    private final ProviderRoutes routes;
    private final Optional<TrustedFile> trusted;

    /** Throws {@link InvalidConfigException} if a file of the issuer is unusable. */
    Provider(Issuer issuer, Environment environment, Loop loop) {
        this.issuer = issuer;
        this.loop = loop;
        try {
            trusted = issuer.trustedFile().isEmpty()
                    ? Optional.empty()
                    : Optional.of(TrustedFile.open(issuer.trustedFile().get()));
            var unusedToken = readerToken();
            var unusedSecret = clientSecret();
            if (issuer.keysFile().isPresent()) {
                var unusedKeys = read("keys", issuer.keysFile().get());
            }
        } catch (UnusableFileException | ProviderException unusable) {
            throw new InvalidConfigException("issuers: issuer " + issuer.name() + ": " + unusable.getMessage());
        }
        threads = environment.threads(
                "issuer-" + issuer.name() + "-io", issuer.signIn().isPresent() ? SIGN_IN_THREADS : 1);
        Optional<SSLContext> tls = trusted.map(TrustedFile::context);
        ProxySelector proxies = environment.proxies();
        // A token-file suggests a Kubernetes API, which can have any name or address.
        routes = new ProviderRoutes(
                environment.http(loop, CONNECT_TIMEOUT, TIMEOUT, tls),
                environment.http(loop, CONNECT_TIMEOUT, TIMEOUT, tls, proxies),
                proxies,
                issuer.tokenFile().isPresent());
    }

    /**
     * Runs blocking work on a thread of this provider, and interrupts it after 10 s. The caller limits the number of
     * calls. {@link ProviderException#reason} explains a failure.
     */
    public <T> CompletableFuture<T> call(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            try {
                return result.complete(work.call());
            } catch (Exception | Error failed) {
                return result.completeExceptionally(failed);
            }
        });
        Loop.Timer limit = loop.after(TIMEOUT, () -> {
            if (result.completeExceptionally(
                    new ProviderException("no complete response within " + TIMEOUT.toSeconds() + " s"))) {
                task.cancel(true);
            }
        });
        try {
            threads.execute(task);
        } catch (RejectedExecutionException closed) {
            result.completeExceptionally(new ProviderException("the node is stopping"));
        }
        return result.whenComplete((value, failure) -> limit.cancel());
    }

    /** Sends a request as it is, and returns the answer of any status. Blocks, so use it within {@link #call}. */
    public WholeAnswer send(OutgoingRequest request) throws ProviderException {
        trusted.ifPresent(TrustedFile::refresh);
        return routes.send(request);
    }

    /** Reads {@code secret-file}, so that a new secret needs no restart. Blocks. */
    public Optional<String> clientSecret() throws ProviderException {
        return secret("secret-file", issuer.signIn().flatMap(Issuer.SignIn::secretFile));
    }

    private Optional<String> readerToken() throws ProviderException {
        return secret("token-file", issuer.tokenFile());
    }

    /** Gets the discovery document or the keys. Blocks. */
    String get(URI url) throws ProviderException {
        // Kubernetes answers 406 unless the Accept header includes the media type of JWK sets.
        OutgoingRequest request =
                OutgoingRequest.of("GET", url.toString()).with("Accept", "application/json, application/jwk-set+json");
        WholeAnswer answer = send(readerToken()
                .map(token -> request.with("Authorization", "Bearer " + token))
                .orElse(request));
        if (answer.status() != 200) {
            throw new ProviderException(url + " responds with " + answer.status() + remedy(answer.status()));
        }
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    private String remedy(int status) {
        if (status == 401 || status == 403) {
            return issuer.tokenFile().isPresent() ? "; check token-file" : "; it may need token-file=";
        }
        return status / 100 == 3 ? "; redirects are not followed" : "";
    }

    private static Optional<String> secret(String option, Optional<Path> file) throws ProviderException {
        if (file.isEmpty()) {
            return Optional.empty();
        }
        String text = read(option, file.get()).strip();
        if (text.lines().count() != 1) {
            throw new ProviderException(option + " " + file.get() + " must have exactly one line");
        }
        return Optional.of(text);
    }

    static String read(String option, Path file) throws ProviderException {
        try {
            return TextFile.read(file, MAX_BYTES).text();
        } catch (IOException unreadable) {
            throw new ProviderException(option + " " + file + " cannot be read: " + TextFile.reason(unreadable));
        }
    }
}
