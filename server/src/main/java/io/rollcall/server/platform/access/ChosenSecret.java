package io.rollcall.server.platform.access;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import java.util.random.RandomGenerator;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The hash of a password that a person has chosen. It could be guessed, so it has a slow hash: PBKDF2 with HMAC-SHA-256.
 *
 * @param salt hexadecimal digits in lower case, like the hash
 */
public record ChosenSecret(int rounds, String salt, String hash) implements Secret {
    static final String FORM = "pbkdf2";

    /** About 140 ms of one processor. */
    private static final int ROUNDS = 600_000;

    /** Limits the time for which one line of the file can occupy the thread that verifies passwords. */
    private static final int MOST_ROUNDS = 10_000_000;

    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;

    /** Hashes a password with a new salt. Use a secure generator. */
    public static ChosenSecret of(String password, RandomGenerator random) {
        if (password.isEmpty()) {
            throw new IllegalArgumentException("the password is empty");
        }
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return new ChosenSecret(
                ROUNDS, HexFormat.of().formatHex(salt), HexFormat.of().formatHex(hash(password, salt, ROUNDS)));
    }

    static ChosenSecret parse(String rounds, String salt, String hash) {
        if (!rounds.matches("[1-9][0-9]{0,7}") || Integer.parseInt(rounds) > MOST_ROUNDS) {
            throw new IllegalArgumentException("the rounds of the password are not a number up to " + MOST_ROUNDS);
        }
        if (!salt.matches("([0-9a-fA-F]{2}){1,64}") || !hash.matches("[0-9a-fA-F]{64}")) {
            throw new IllegalArgumentException(
                    "the salt or the hash of the password does not have the right number of hexadecimal digits");
        }
        return new ChosenSecret(Integer.parseInt(rounds), salt.toLowerCase(Locale.ROOT), hash.toLowerCase(Locale.ROOT));
    }

    private static byte[] hash(String password, byte[] salt, int rounds) {
        PBEKeySpec key = new PBEKeySpec(password.toCharArray(), salt, rounds, HASH_BYTES * Byte.SIZE);
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(key)
                    .getEncoded();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("the JDK has PBKDF2WithHmacSHA256", impossible);
        } finally {
            key.clearPassword();
        }
    }

    @Override
    public boolean matches(String sent) {
        HexFormat hex = HexFormat.of();
        return !sent.isEmpty() && MessageDigest.isEqual(hash(sent, hex.parseHex(salt), rounds), hex.parseHex(hash));
    }

    @Override
    public String text() {
        return FORM + ":" + rounds + ":" + salt + ":" + hash;
    }
}
