package io.rollcall.server.protocol.v1.signin;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.net.WholeAnswer;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.api.SignInDocuments;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.issuers.IssuerKeys;
import io.rollcall.server.platform.issuers.ProviderEndpoints;
import io.rollcall.server.platform.issuers.ProviderException;
import io.rollcall.server.platform.logging.Words;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the requests of a sign-in to the OpenID provider. Failures are {@link ProblemException}s. Thread-safe. */
record ProviderCalls(IssuerKeys source) {
    private static final Logger log = LoggerFactory.getLogger(ProviderCalls.class);

    private static final int LONGEST_CAUSE = 300;

    /** The access token is empty if the provider has sent none that fits into a header. */
    record Tokens(String id, String access) {}

    String authorizationUrl() {
        URI endpoint = endpoint("authorization_endpoint", ProviderEndpoints::authorization);
        String scope = String.join(" ", source.issuer().signIn().orElseThrow().scopes());
        return endpoint.toASCIIString() + (endpoint.getRawQuery() == null ? "?" : "&") + "client_id=" + clientId()
                + "&scope=" + encoded(scope) + "&response_type=code&code_challenge_method=S256";
    }

    CompletableFuture<Tokens> redeem(SignInDocuments.Code code) {
        return source.provider().call(() -> requestTokens(code)).exceptionally(failure -> {
            throw failure.getCause() instanceof ProblemException refused
                    ? refused
                    : unavailable(ProviderException.reason(failure));
        });
    }

    private Tokens requestTokens(SignInDocuments.Code code) throws ProviderException {
        URI endpoint = endpoint("token_endpoint", ProviderEndpoints::token);
        OutgoingRequest request = request("POST", endpoint);
        String form = "grant_type=authorization_code&code=" + encoded(code.code()) + "&code_verifier="
                + encoded(code.verifier()) + "&redirect_uri=" + encoded(code.redirectUri());
        Optional<String> secret = source.provider().clientSecret();
        if (secret.isPresent()) {
            // RFC 6749 requires the client id and the secret to be URL-encoded inside Basic credentials.
            request = request.with("Authorization", CredentialsFile.basic(clientId() + ":" + encoded(secret.get())));
        } else {
            form += "&client_id=" + clientId();
        }
        WholeAnswer answer = source.provider()
                .send(request.withBody("application/x-www-form-urlencoded", form.getBytes(StandardCharsets.UTF_8)));
        Map<String, Object> json = json(endpoint, answer);
        if (answer.status() == 200 && json.get("id_token") instanceof String id) {
            return new Tokens(
                    id,
                    json.get("access_token") instanceof String access && access.matches("\\p{Graph}+") ? access : "");
        }
        if (answer.status() / 100 == 4 && answer.status() != 429 && json.get("error") instanceof String error) {
            // Some providers quote the request in their error description. The description is logged, so drop it if it
            // contains a secret.
            String description = json.get("error_description") instanceof String text
                            && Stream.concat(Stream.of(code.code(), code.verifier()), secret.stream())
                                    .noneMatch(text::contains)
                    ? ": " + text
                    : "";
            throw refusal(error, description);
        }
        throw new ProviderException(endpoint + " responds with " + answer.status() + " without an ID token");
    }

    private ProblemException refusal(String error, String description) {
        boolean isAboutClient = error.equals("invalid_client") || error.equals("unauthorized_client");
        return new ProblemException(
                ProblemCode.UNKNOWN_CREDENTIALS,
                "issuer " + source.issuer().name() + " rejects the sign-in: "
                        + Excerpt.of(Words.printable(error + description), LONGEST_CAUSE)
                        + (isAboutClient ? "; check audience and secret-file in the setting issuers" : ""));
    }

    /** Returns no claims if the request fails, because the ID token may be enough. */
    CompletableFuture<Map<String, Object>> userinfo(Tokens tokens) {
        Optional<URI> endpoint = source.endpoints().flatMap(ProviderEndpoints::userinfo);
        if (endpoint.isEmpty() || tokens.access().isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return source.provider()
                .call(() -> requestUserinfo(endpoint.get(), tokens))
                .exceptionally(failure -> {
                    log.warn(
                            "a sign-in at issuer {} has only the claims of its ID token: {}",
                            source.issuer().name(),
                            ProviderException.reason(failure));
                    return Map.of();
                });
    }

    private Map<String, Object> requestUserinfo(URI endpoint, Tokens tokens) throws ProviderException {
        WholeAnswer answer =
                source.provider().send(request("GET", endpoint).with("Authorization", "Bearer " + tokens.access()));
        if (answer.status() != 200) {
            throw new ProviderException(endpoint + " responds with " + answer.status());
        }
        return json(endpoint, answer);
    }

    private static OutgoingRequest request(String method, URI endpoint) {
        return OutgoingRequest.of(method, endpoint.toString()).with("Accept", "application/json");
    }

    private static Map<String, Object> json(URI endpoint, WholeAnswer answer) throws ProviderException {
        try {
            return Objects.requireNonNullElse(
                    JSONObjectUtils.parse(new String(answer.body(), StandardCharsets.UTF_8)), Map.of());
        } catch (ParseException malformed) {
            // Do not pass on the parser's message, because it may quote a token.
            throw new ProviderException(endpoint + " responds with " + answer.status() + " without a JSON object");
        }
    }

    private URI endpoint(String field, Function<ProviderEndpoints, Optional<URI>> choice) {
        ProviderEndpoints all = source.endpoints()
                .orElseThrow(() -> unavailable(source.failure().orElse("it has not responded yet")));
        return choice.apply(all).orElseThrow(() -> unavailable("its discovery document has no " + field));
    }

    private ProblemException unavailable(String why) {
        return new ProblemException(
                Problem.notReady("cannot sign in at issuer " + source.issuer().name() + ": " + why));
    }

    private String clientId() {
        return encoded(source.issuer().audience());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
