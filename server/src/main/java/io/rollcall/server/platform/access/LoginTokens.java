package io.rollcall.server.platform.access;

import io.rollcall.server.platform.config.InvalidConfigException;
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
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Tokens that stand for a line of the access file for some hours, so that a browser need not keep the secret. A token is
 * signed, and no node stores it. It ends early when its line leaves the file. Thread-safe.
 *
 * <p>The key follows from the cluster secret, so a token is valid at every node behind a load balancer. A node without a
 * cluster secret draws a key, and its tokens end with the process.
 */
final class LoginTokens {
    static final Duration LIFE = Duration.ofHours(12);

    private static final String ALGORITHM = "HmacSHA256";
    private static final int LARGEST_SECRET_FILE = 1 << 20;

    /** The end in seconds since the epoch, the name, and the signature. No generated secret has a dot. */
    private static final Pattern FORM = Pattern.compile("login\\.([0-9]{1,12})\\.([\\w-]{1,700})\\.[\\w-]{43}");

    private final SecretKeySpec key;
    private final InstantSource wall;

    LoginTokens(Optional<Path> clusterSecret, InstantSource wall, RandomGenerator random) {
        // A pipe can be read only once, and the peers need its content.
        String seed = clusterSecret
                .filter(Files::isRegularFile)
                .map(LoginTokens::read)
                .orElseGet(() -> GeneratedSecret.generate(random));
        key = new SecretKeySpec(GeneratedSecret.digest().digest(utf8("rollcall login token\n" + seed)), ALGORITHM);
        this.wall = wall;
    }

    private static String read(Path file) {
        try {
            return String.join("\n", TextFile.read(file, LARGEST_SECRET_FILE).lines())
                    .strip();
        } catch (IOException unreadable) {
            throw new InvalidConfigException(
                    "cluster-secret-file: " + file + " cannot be read: " + TextFile.reason(unreadable));
        }
    }

    String issue(AccessFile.Entry entry) {
        return token(entry, wall.instant().plus(LIFE).getEpochSecond());
    }

    /** Returns the line that a token stands for; null if the text is no valid token. */
    AccessFile.@Nullable Entry owner(String token, KnownCallers known) {
        Matcher parts = FORM.matcher(token);
        if (!parts.matches()) {
            return null;
        }
        long end = Long.parseLong(parts.group(1));
        if (end <= wall.instant().getEpochSecond()) {
            return null;
        }
        return known.entries()
                .filter(entry -> encoded(utf8(entry.identity().name())).equals(parts.group(2)))
                .filter(entry -> MessageDigest.isEqual(utf8(token(entry, end)), utf8(token)))
                .findFirst()
                .orElse(null);
    }

    private String token(AccessFile.Entry entry, long end) {
        String head = "login." + end + "." + encoded(utf8(entry.identity().name())) + ".";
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
