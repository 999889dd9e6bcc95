package io.rollcall.server.platform.access;

import io.rollcall.client.wire.Sha256;
import io.rollcall.server.platform.access.proof.Logouts;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.TextFile;
import io.rollcall.server.platform.tls.Hmac;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tokens that stand for a line of the access file, so that a browser or a Nacos client need not send its secret each
 * time. A token is signed, contains nothing secret, and no node stores it. It has the rights that its line has now, and
 * ends early at a logout, or when its name or secret leaves the file. Thread-safe.
 *
 * <p>The token of a sign-in contains a {@link Proof} instead, and has the rights of the lines that match it now.
 *
 * <p>The signing key is never derived from the access file, because anyone who can read that file could then forge
 * tokens. It is derived from the cluster secret, so a token is valid at every node. A node without a cluster secret
 * uses its TLS key, so tokens outlast a restart. A node with neither generates a random key.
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

        public Duration life() {
            return life;
        }
    }

    /** The use, the end in seconds since the epoch, the name, and the signature. No generated secret has a dot. */
    private static final Pattern FORM = Pattern.compile("[a-z]+\\.([0-9]{1,12})\\.([\\w-]{1,700})\\.[\\w-]{43}");

    /**
     * The prefix of sign-in tokens. It differs from the prefix of each {@link Use}, so no signature is valid for both
     * kinds of token.
     */
    static final String SIGN_IN = "signin.";

    private final InstantSource wall;

    final Logouts logouts;

    /** The first one signs, and all are accepted. */
    private volatile List<byte[]> keys;

    LoginTokens(Config config, InstantSource wall, RandomGenerator random) {
        this.wall = wall;
        logouts = new Logouts(wall);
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

    private static byte[] key(byte[] secret) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(utf8("rollcall login token\n"));
        return digest.digest(secret);
    }

    void signWith(List<byte[]> clusterSecrets) {
        keys = clusterSecrets.stream().map(LoginTokens::key).toList();
    }

    String issue(Use use, AccessFile.Entry entry) {
        return notRevoked(wall.instant().plus(use.life), end -> token(keys.get(0), use, entry, end));
    }

    /** A login in the same second as a revoked one would get the same token, so its token expires a little earlier. */
    private String notRevoked(Instant end, LongFunction<String> token) {
        long latest = end.getEpochSecond();
        return LongStream.range(0, Logouts.MOST_PER_ACCOUNT)
                .mapToObj(earlier -> token.apply(latest - earlier))
                .filter(each -> !logouts.contains(each))
                .findFirst()
                .orElseGet(() -> token.apply(latest));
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
        String name = decoded(parts.group(2));
        for (AccessFile.Entry entry : known.lines(name)) {
            for (byte[] key : keys) {
                if (MessageDigest.isEqual(utf8(token(key, use, entry, end)), utf8(token))) {
                    return entry;
                }
            }
        }
        return null;
    }

    private static String token(byte[] key, Use use, AccessFile.Entry entry, long end) {
        String head =
                use.prefix + "." + end + "." + encoded(utf8(entry.identity().name())) + ".";
        return head + signature(key, head + entry.secret().text());
    }

    /** Creates a token of dot-separated parts: expiry, source and name, each claim with its values, and signature. */
    String issueSignIn(Proof proof) {
        return notRevoked(proof.end(), end -> signIn(proof, end));
    }

    private String signIn(Proof proof, long end) {
        StringBuilder head = new StringBuilder(SIGN_IN + end + ".");
        head.append(part(proof.source(), List.of(proof.name())));
        new TreeMap<>(proof.claims()).forEach((claim, values) -> head.append(part(claim, values)));
        return head + signature(keys.get(0), head.toString());
    }

    /** Returns the proof in a sign-in token, even an expired one; empty if this cluster has not signed it. */
    Optional<Proof> proof(String token) {
        String head = token.substring(0, token.lastIndexOf('.') + 1);
        if (!head.startsWith(SIGN_IN)
                || keys.stream()
                        .noneMatch(key -> MessageDigest.isEqual(utf8(head + signature(key, head)), utf8(token)))) {
            return Optional.empty();
        }
        List<String> parts =
                List.of(head.substring(SIGN_IN.length(), head.length() - 1).split("\\.", -1));
        List<String> owner = texts(parts.get(1));
        Map<String, List<String>> claims = parts.stream()
                .skip(2)
                .map(LoginTokens::texts)
                .collect(Collectors.toMap(claim -> claim.get(0), claim -> claim.subList(1, claim.size())));
        return Optional.of(
                new Proof(owner.get(0), owner.get(1), claims, Instant.ofEpochSecond(Long.parseLong(parts.get(0)))));
    }

    private static String part(String first, List<String> more) {
        return Stream.concat(Stream.of(first), more.stream())
                .map(text -> encoded(utf8(text)))
                .collect(Collectors.joining("~", "", "."));
    }

    private static List<String> texts(String part) {
        return Stream.of(part.split("~", -1)).map(LoginTokens::decoded).toList();
    }

    private static String decoded(String base64) {
        return new String(Base64.getUrlDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    private static String signature(byte[] key, String text) {
        return encoded(Hmac.sha256(key, utf8(text)));
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
