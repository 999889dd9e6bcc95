package io.rollcall.server.platform.issuers;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The public RSA and EC keys with which an issuer signs. Immutable. */
final class SigningKeys {
    static final SigningKeys NONE = new SigningKeys(List.of());

    /** Limits the work for a token without a key id, which is checked against every key. */
    private static final int MAX_KEYS = 100;

    private static final int MIN_RSA_BITS = 2_048;

    /** A SPIFFE bundle marks its keys for tokens with jwt-svid. */
    private static final Set<String> USES = Set.of("sig", "jwt-svid");

    /**
     * A public key with its verifier.
     *
     * @param thumbprint identifies the key, even if the issuer reuses a key id
     */
    record Entry(JWK key, String thumbprint, JWSVerifier verifier) {
        boolean hasSigned(SignedJWT token) {
            JWSAlgorithm algorithm = token.getHeader().getAlgorithm();
            try {
                return (key.getAlgorithm() == null || key.getAlgorithm().equals(algorithm)) && token.verify(verifier);
            } catch (JOSEException otherKindOfKey) {
                return false;
            }
        }
    }

    private final List<Entry> entries;
    private final Set<String> thumbprints;

    private SigningKeys(List<Entry> entries) {
        this.entries = entries;
        thumbprints = entries.stream().map(Entry::thumbprint).collect(Collectors.toUnmodifiableSet());
    }

    /** Parses a JWK set, and skips unusable keys. A set without a usable key counts as a fault of the provider. */
    static SigningKeys parse(String source, String json) throws ProviderException {
        Map<String, Object>[] keys;
        try {
            Map<String, Object> set = JSONObjectUtils.parse(json);
            keys = set == null ? null : JSONObjectUtils.getJSONObjectArray(set, "keys");
        } catch (ParseException malformed) {
            keys = null;
        }
        if (keys == null || keys.length > MAX_KEYS) {
            throw new ProviderException(source + " is not a JWK set of at most " + MAX_KEYS + " keys");
        }
        List<Entry> usable =
                Arrays.stream(keys).flatMap(key -> usable(key).stream()).toList();
        if (usable.isEmpty()) {
            throw new ProviderException(
                    source + " has no signing key of EC, or of RSA with at least " + MIN_RSA_BITS + " bits");
        }
        return new SigningKeys(usable);
    }

    private static Optional<Entry> usable(Map<String, Object> json) {
        try {
            JWK key = JWK.parse(json);
            if ((key.getKeyUse() != null && !USES.contains(key.getKeyUse().identifier()))
                    || (key.getKeyOperations() != null
                            && !key.getKeyOperations().contains(KeyOperation.VERIFY))) {
                return Optional.empty();
            }
            JWSVerifier verifier;
            if (key instanceof RSAKey rsa && rsa.size() >= MIN_RSA_BITS) {
                verifier = new RSASSAVerifier(rsa);
            } else if (key instanceof ECKey ec) {
                verifier = new ECDSAVerifier(ec);
            } else {
                return Optional.empty();
            }
            return Optional.of(
                    new Entry(key.toPublicJWK(), key.computeThumbprint().toString(), verifier));
        } catch (ParseException | JOSEException | RuntimeException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Returns the keys that may have signed a token with this key id. A missing id, in the token or in a key, matches
     * all.
     */
    List<Entry> withId(@Nullable String id) {
        return entries.stream()
                .filter(entry -> id == null
                        || entry.key().getKeyID() == null
                        || id.equals(entry.key().getKeyID()))
                .toList();
    }

    boolean contains(String thumbprint) {
        return thumbprints.contains(thumbprint);
    }

    int size() {
        return entries.size();
    }

    String toJson() {
        return new JWKSet(entries.stream().map(Entry::key).toList()).toString();
    }
}
