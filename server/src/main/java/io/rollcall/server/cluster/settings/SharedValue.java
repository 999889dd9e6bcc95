package io.rollcall.server.cluster.settings;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Sha256;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The value of a shared key at one node. It has no secret, and is a document of the HTTP API.
 *
 * @param shown the start of the value as its operator wrote it
 * @param digests by the id of their method. A hash has the id {@code sha256}, and an HMAC that of its cluster secret
 */
public record SharedValue(String shown, Map<String, String> digests) {
    private static final String HASH = "sha256";
    private static final int HASH_BYTES = 8;
    private static final int LONGEST_SHOWN = 200;

    /** The query of a URL or of a health check may have a token. */
    private static final Pattern QUERY = Pattern.compile("\\?[^\\s;]+");

    /** Hashes the shared form of a value, which must have no secret. */
    public static SharedValue of(String shown, String form) {
        byte[] hash = Sha256.newDigest().digest(form.getBytes(StandardCharsets.UTF_8));
        return new SharedValue(
                Excerpt.of(QUERY.matcher(shown).replaceAll("?***"), LONGEST_SHOWN),
                Map.of(HASH, HexFormat.of().formatHex(hash, 0, HASH_BYTES)));
    }

    /** Returns the values of all shared keys, by their names. */
    public static Map<String, SharedValue> allOf(Config config) {
        Map<String, SharedValue> values = new TreeMap<>();
        for (Key<?> key : config.keys()) {
            config.sharedForm(key).ifPresent(form -> values.put(key.name(), of(config.shown(key), form)));
        }
        return values;
    }

    /** Adds the HMACs of the secrets that belong to the setting. */
    public SharedValue with(Map<String, String> hmacs) {
        Map<String, String> all = new TreeMap<>(digests);
        all.putAll(hmacs);
        return new SharedValue(shown, all);
    }

    /** HMACs under different cluster secrets say nothing about the values. */
    boolean differsFrom(SharedValue other) {
        return digests.keySet().stream().anyMatch(id -> differsIn(id, other));
    }

    boolean differsOnlyInSecretsFrom(SharedValue other) {
        return differsFrom(other) && !differsIn(HASH, other);
    }

    private boolean differsIn(String id, SharedValue other) {
        String theirs = other.digests.get(id);
        return theirs != null && !theirs.equals(digests.get(id));
    }
}
