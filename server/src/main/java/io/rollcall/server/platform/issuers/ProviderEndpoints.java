package io.rollcall.server.platform.issuers;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.config.rules.Issuer;
import java.net.URI;
import java.text.ParseException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The URLs in the discovery document of an issuer. All but the URL of the keys are empty unless the issuer has the
 * option {@code sign-in}.
 */
public record ProviderEndpoints(URI keys, Optional<URI> authorization, Optional<URI> token, Optional<URI> userinfo) {
    private static final int MAX_URL_CHARS = 2_048;

    /** Reads the discovery document. Blocks. */
    static ProviderEndpoints discover(Issuer issuer, Provider provider) throws ProviderException {
        URI url = URI.create(issuer.url().replaceFirst("/$", "") + "/.well-known/openid-configuration");
        try {
            return of(issuer, JSONObjectUtils.parse(provider.get(url)));
        } catch (ParseException malformed) {
            throw new ProviderException(url + " is not a JSON object");
        } catch (IllegalArgumentException wrong) {
            throw new ProviderException(url + ": " + wrong.getMessage());
        }
    }

    static ProviderEndpoints of(Issuer issuer, @Nullable Map<String, Object> document) {
        if (document == null || !(document.get("issuer") instanceof String named)) {
            throw new IllegalArgumentException("it names no issuer");
        }
        if (!named.equals(issuer.url())) {
            throw new IllegalArgumentException(
                    "it names the issuer " + Excerpt.of(named, 200) + "; the URL in issuers must be exactly that");
        }
        // Ignore the sign-in endpoints unless they are needed, because workload issuers put placeholders there.
        Map<String, Object> signIn = issuer.signIn().isPresent() ? document : Map.of();
        return new ProviderEndpoints(
                url(issuer, document, "jwks_uri").orElseThrow(() -> new IllegalArgumentException("it has no jwks_uri")),
                url(issuer, signIn, "authorization_endpoint"),
                url(issuer, signIn, "token_endpoint"),
                url(issuer, signIn, "userinfo_endpoint"));
    }

    private static Optional<URI> url(Issuer issuer, Map<String, Object> document, String field) {
        if (!(document.get(field) instanceof String text)) {
            return Optional.empty();
        }
        if (text.length() > MAX_URL_CHARS) {
            throw new IllegalArgumentException(field + " has more than " + MAX_URL_CHARS + " characters");
        }
        // A remote provider must not direct the node to plain ports of the node's own machine.
        if (issuer.url().startsWith("https:") && !text.startsWith("https:")) {
            throw new IllegalArgumentException(field + " must begin with https://");
        }
        return Optional.of(Issuer.secureUrl(field, text));
    }
}
