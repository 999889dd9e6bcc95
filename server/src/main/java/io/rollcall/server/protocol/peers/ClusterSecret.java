package io.rollcall.server.protocol.peers;

import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secrets that the nodes of a cluster share. A node signs with the first secret of its file and accepts all of
 * them, so a secret can be changed while the cluster runs: add the new one to every node as a second line, then make it
 * the first line, then remove the old one.
 */
public final class ClusterSecret {
    public static final String HOW_TO_MAKE_ONE = "openssl rand -hex 32 > cluster-secret; chmod 600 cluster-secret";

    private static final Logger log = LoggerFactory.getLogger(ClusterSecret.class);

    /** Hexadecimal digits of a 128-bit random secret, which cannot be guessed. */
    private static final int MIN_CHARACTERS = 32;

    private static final int MAX_SECRETS = 8;
    private static final int MAX_BYTES = 1 << 20;

    private final List<byte[]> accepted;

    private ClusterSecret(Stream<String> secrets) {
        accepted = secrets.distinct()
                .map(secret -> secret.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    public static ClusterSecret of(String first, String... others) {
        return new ClusterSecret(Stream.concat(Stream.of(first), Stream.of(others)));
    }

    /**
     * Reads a file with one secret a line. Empty lines and lines that begin with # are ignored.
     *
     * @throws InvalidConfigException if the file does not exist or contains no usable secret; the message never
     *     contains text of the file
     */
    public static ClusterSecret read(Path file) {
        TextFile text;
        try {
            text = TextFile.read(file, MAX_BYTES);
        } catch (NoSuchFileException missing) {
            throw wrong(file, "does not exist; make one with: " + HOW_TO_MAKE_ONE);
        } catch (IOException unreadable) {
            throw wrong(file, "cannot be read: " + TextFile.reason(unreadable));
        }
        List<String> secrets = secrets(text.lines());
        String fault = fault(secrets);
        if (!fault.isEmpty()) {
            throw wrong(file, fault + "; make one with: " + HOW_TO_MAKE_ONE);
        }
        warnIfOthersCanRead(file);
        return new ClusterSecret(secrets.stream());
    }

    private static List<String> secrets(List<String> lines) {
        return lines.stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /** Returns the error in a list of secrets, to end a sentence with; empty if the list is valid. */
    private static String fault(List<String> secrets) {
        if (secrets.isEmpty() || secrets.size() > MAX_SECRETS) {
            return "has " + secrets.size() + " secrets, 1 to " + MAX_SECRETS + " are allowed, one a line";
        }
        for (int i = 0; i < secrets.size(); i++) {
            if (secrets.get(i).length() < MIN_CHARACTERS) {
                return "has a secret (number " + (i + 1) + ") of fewer than " + MIN_CHARACTERS + " characters";
            }
        }
        return "";
    }

    private static InvalidConfigException wrong(Path file, String what) {
        return new InvalidConfigException("cluster-secret-file: " + file + " " + what);
    }

    private static void warnIfOthersCanRead(Path file) {
        if (PrivateFile.isOpenToAll(file)) {
            log.warn("every user of this machine can read the cluster's secret: chmod 600 {}", file);
        }
    }

    byte[] toSignWith() {
        return accepted.get(0);
    }

    List<byte[]> all() {
        return accepted;
    }
}
