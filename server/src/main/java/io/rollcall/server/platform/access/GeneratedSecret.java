package io.rollcall.server.platform.access;

import io.rollcall.client.wire.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The hash of a random secret of 256 bits. It cannot be guessed, so a fast hash is enough.
 *
 * @param sha256 64 hexadecimal digits in lower case
 */
public record GeneratedSecret(String sha256) implements Secret {
    static final String FORM = "sha256";

    private static final int BYTES = 32;
    private static final Pattern TEXT = Pattern.compile("[A-Za-z0-9_-]{43}");

    /** Creates the text of a new secret: 43 characters that need no encoding in a URL. Use a secure generator. */
    public static String generate(RandomGenerator random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Whether {@link #generate} could have created a text. */
    static boolean hasForm(String text) {
        return TEXT.matcher(text).matches();
    }

    /** The hash of a text that {@link #generate} has created. */
    public static GeneratedSecret of(String secret) {
        return new GeneratedSecret(
                HexFormat.of().formatHex(Sha256.newDigest().digest(secret.getBytes(StandardCharsets.UTF_8))));
    }

    static GeneratedSecret parse(String hash) {
        String lower = hash.toLowerCase(Locale.ROOT);
        if (!lower.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("the hash of the password does not have 64 hexadecimal digits");
        }
        return new GeneratedSecret(lower);
    }

    @Override
    public boolean matches(String sent) {
        return of(sent).equals(this);
    }

    @Override
    public String text() {
        return FORM + ":" + sha256;
    }
}
