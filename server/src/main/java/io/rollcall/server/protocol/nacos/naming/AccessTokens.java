package io.rollcall.server.protocol.nacos.naming;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rollcall.server.platform.access.AccessFile;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The tokens that clients get at login. A token is the client's secret, encrypted with a key that is derived from its line
 * of the access file. Every node with that line can therefore check it, also after a restart, and it ends with the line.
 * The token alone does not reveal the secret, and the file alone cannot make a token. Thread-safe.
 *
 * @param lines finds the lines of a name in the current access file
 */
record AccessTokens(Function<String, List<AccessFile.Entry>> lines, InstantSource wall, RandomGenerator random) {
    static final Duration LIFETIME = Duration.ofHours(5);

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    /** What a valid token contains. The caller must still check the secret. */
    record Content(String name, String secret) {
        @Override
        public String toString() {
            return "token of " + name;
        }
    }

    /** Returns {@code NAME.NONCE.CIPHERTEXT} in characters that need no encoding in a URL. */
    String issue(AccessFile.Entry line, String secret) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] bytes = secret.getBytes(UTF_8);
        byte[] plain = ByteBuffer.allocate(Long.BYTES + bytes.length)
                .putLong(wall.millis() + LIFETIME.toMillis())
                .put(bytes)
                .array();
        byte[] sealed = crypt(Cipher.ENCRYPT_MODE, line, nonce, plain).orElseThrow();
        return Stream.of(line.identity().name().getBytes(UTF_8), nonce, sealed)
                .map(Base64.getUrlEncoder().withoutPadding()::encodeToString)
                .collect(Collectors.joining("."));
    }

    /** Empty if the token is broken, has expired, or belongs to no line. */
    Optional<Content> open(String token) {
        List<byte[]> parts;
        try {
            parts = Stream.of(token.split("[.]", 4))
                    .map(Base64.getUrlDecoder()::decode)
                    .toList();
        } catch (IllegalArgumentException noBase64) {
            return Optional.empty();
        }
        if (parts.size() != 3
                || parts.get(1).length != NONCE_BYTES
                || parts.get(2).length < Long.BYTES + TAG_BITS / 8) {
            return Optional.empty();
        }
        String name = new String(parts.get(0), UTF_8);
        return lines.apply(name).stream()
                .flatMap(line -> crypt(Cipher.DECRYPT_MODE, line, parts.get(1), parts.get(2)).stream())
                .filter(plain -> ByteBuffer.wrap(plain).getLong() > wall.millis())
                .map(plain -> new Content(name, new String(plain, Long.BYTES, plain.length - Long.BYTES, UTF_8)))
                .findFirst();
    }

    /** Empty if the input was encrypted for another line, or has been changed. */
    private static Optional<byte[]> crypt(int mode, AccessFile.Entry line, byte[] nonce, byte[] input) {
        try {
            String material = "nacos token " + line.identity().name() + " "
                    + line.secret().text();
            byte[] key = MessageDigest.getInstance("SHA-256").digest(material.getBytes(UTF_8));
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
            return Optional.of(cipher.doFinal(input));
        } catch (AEADBadTagException other) {
            return Optional.empty();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has SHA-256 and AES-GCM", impossible);
        }
    }
}
