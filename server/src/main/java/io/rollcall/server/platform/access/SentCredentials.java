package io.rollcall.server.platform.access;

import io.rollcall.server.platform.config.CredentialsFile;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The credentials in an {@code Authorization} header.
 *
 * @param name null for a Bearer token, which has a secret only
 */
record SentCredentials(@Nullable String name, String secret) {
    /** Parses a header; null if it has neither of the two schemes, or cannot be decoded. */
    static @Nullable SentCredentials parse(String header) {
        String[] parts = header.strip().split(" +", 2);
        if (parts.length < 2) {
            return null;
        }
        return switch (parts[0].toLowerCase(Locale.ROOT)) {
            case "basic" -> basic(parts[1]);
            case "bearer" -> new SentCredentials(null, parts[1]);
            default -> null;
        };
    }

    private static @Nullable SentCredentials basic(String encoded) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(encoded);
        } catch (IllegalArgumentException broken) {
            return null;
        }
        String text = text(bytes);
        int colon = text.indexOf(':');
        return colon < 0 ? null : new SentCredentials(text.substring(0, colon), text.substring(colon + 1));
    }

    /** Clients encode credentials in UTF-8 or, in older ones, in ISO 8859-1. */
    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException notUtf8) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    /**
     * The hash of these credentials in their usual spelling. Only this one is remembered, so that a client cannot fill
     * the memory with other spellings.
     */
    HeaderHash hash() {
        String header = name == null ? "Bearer " + secret : CredentialsFile.basic(name + ":" + secret);
        byte[] bytes = header.getBytes(StandardCharsets.UTF_8);
        return HeaderHash.of(bytes, 0, bytes.length);
    }
}
