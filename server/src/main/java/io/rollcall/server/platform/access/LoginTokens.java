package io.rollcall.server.platform.access;

import io.rollcall.client.wire.Sha256;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Tokens that stand for a line of the access file, so that a browser or a Nacos client need not send its secret each
 * time. A token is signed, contains nothing secret, and no node stores it. It has the rights that its line has now, and
 * ends early when its name or secret leaves the file. Thread-safe.
 *
 * <p>The key never follows from the access file, whose readers could then make tokens. It follows from the cluster
 * secret, so a token is valid at every node. A node without one uses its TLS key, so tokens outlast a restart. A node with
 * neither draws a key.
 */
public final class LoginTokens {
    /** Where a token is accepted. Nacos clients send theirs in URLs, so it must not open the other protocols. */
    public enum Use {
        PAGE("login", Duration.ofHours(12)),
        NACOS("nacos", Duration.ofHours(1));

        private final String prefix;
        private final Duration life;

        Use(String prefix, Duration life) {
            this.prefix = prefix;
            this.life = life;
        }
    }

    private static final String ALGORITHM = "HmacSHA256";

    /** The use, the end in seconds since the epoch, the name, and the signature. No generated secret has a dot. */
    private static final Pattern FORM = Pattern.compile("[a-z]+\\.([0-9]{1,12})\\.([\\w-]{1,700})\\.[\\w-]{43}");

    private final InstantSource wall;

    /** The first one signs, and all are accepted. */
    private volatile List<SecretKeySpec> keys;

    LoginTokens(Config config, InstantSource wall, RandomGenerator random) {
        this.wall = wall;
        // A pipe can be read only once, and TLS needs its content.
        keys = List.of(key(config.get(Keys.TLS_KEY_FILE)
                .filter(file -> config.get(Keys.CLUSTER_SECRET_FILE).isEmpty() && Files.isRegularFile(file))
                .map(LoginTokens::read)
                .orElseGet(() -> utf8(GeneratedSecret.generate(random)))));
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException unreadable) {
            throw new InvalidConfigException(
                    "tls.key-file: " + file + " cannot be read: " + TextFile.reason(unreadable));
        }
    }

    private static SecretKeySpec key(byte[] secret) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(utf8("rollcall login token\n"));
        return new SecretKeySpec(digest.digest(secret), ALGORITHM);
    }

    void signWith(List<byte[]> clusterSecrets) {
        keys = clusterSecrets.stream().map(LoginTokens::key).toList();
    }

    String issue(Use use, AccessFile.Entry entry) {
        return token(keys.get(0), use, entry, wall.instant().plus(use.life).getEpochSecond());
    }

    /** Returns the line that a token stands for; null if the text is no valid token for this use. */
    AccessFile.@Nullable Entry owner(Use use, String token, KnownCallers known) {
        Matcher parts = FORM.matcher(token);
        // No text in Base64 has one character more than a multiple of four.
        if (!parts.matches() || parts.group(2).length() % 4 == 1) {
            return null;
        }
        long end = Long.parseLong(parts.group(1));
        if (end <= wall.instant().getEpochSecond()) {
            return null;
        }
        String name = new String(Base64.getUrlDecoder().decode(parts.group(2)), StandardCharsets.UTF_8);
        for (AccessFile.Entry entry : known.lines(name)) {
            for (SecretKeySpec key : keys) {
                if (MessageDigest.isEqual(utf8(token(key, use, entry, end)), utf8(token))) {
                    return entry;
                }
            }
        }
        return null;
    }

    private static String token(SecretKeySpec key, Use use, AccessFile.Entry entry, long end) {
        String head =
                use.prefix + "." + end + "." + encoded(utf8(entry.identity().name())) + ".";
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return head + encoded(mac.doFinal(utf8(head + entry.secret().text())));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has " + ALGORITHM, impossible);
        }
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
