package io.rollcall.server.protocol.v1.signin;

import io.rollcall.client.wire.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.random.RandomGenerator;

/** Creates the PKCE values (RFC 7636), which bind an authorization code to the client that began the sign-in. */
public final class Pkce {
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private Pkce() {}

    /** Returns a random text for use as a PKCE verifier or as the OAuth {@code state}. */
    public static String randomText(RandomGenerator random) {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        return BASE64.encodeToString(bytes);
    }

    /**
     * Computes the challenge of a verifier. It also serves as the nonce, so a node can check the nonce without storing
     * it.
     */
    public static String challenge(String verifier) {
        return BASE64.encodeToString(Sha256.newDigest().digest(verifier.getBytes(StandardCharsets.US_ASCII)));
    }
}
