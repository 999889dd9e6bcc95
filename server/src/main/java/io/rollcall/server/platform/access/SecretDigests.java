package io.rollcall.server.platform.access;

import io.rollcall.server.platform.tls.Hmac;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * HMACs by which two nodes can compare texts with secrets, such as their access files. Their keys are the cluster secrets,
 * so a reader cannot use them to test guessed passwords.
 */
public final class SecretDigests {
    private static final int ID_BYTES = 4;
    private static final int DIGEST_BYTES = 16;

    private SecretDigests() {}

    /** Comments, spacing and the order of the lines do not count. */
    static Map<String, String> of(AccessFile file, List<byte[]> clusterSecrets) {
        String entries = file.permits().stream()
                .map(AccessFile.Permit::text)
                .sorted()
                .distinct()
                .collect(Collectors.joining("\n"));
        return of("access file", entries, clusterSecrets);
    }

    /** Returns one digest for each secret, by an id of that secret: during a rotation, nodes share only some. */
    public static Map<String, String> of(String topic, String text, List<byte[]> clusterSecrets) {
        Map<String, String> digests = new TreeMap<>();
        for (byte[] secret : clusterSecrets) {
            digests.put(
                    hmac(secret, "rollcall key id", ID_BYTES),
                    hmac(secret, "rollcall " + topic + "\n" + text, DIGEST_BYTES));
        }
        return Collections.unmodifiableMap(digests);
    }

    private static String hmac(byte[] secret, String text, int bytes) {
        return HexFormat.of().formatHex(Hmac.sha256(secret, text.getBytes(StandardCharsets.UTF_8)), 0, bytes);
    }
}
