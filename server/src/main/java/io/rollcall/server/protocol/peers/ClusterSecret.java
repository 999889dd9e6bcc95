package io.rollcall.server.protocol.peers;

import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secrets that the nodes of a cluster share. A node signs with the first secret of its file and accepts all of
 * them, so a secret can be changed while the cluster runs: add the new one to every node as a second line, then make it
 * the first line, then remove the old one.
 *
 * <p>The first release treated a byte order mark as a part of the secret, and a comment after the mark as a secret.
 * The secrets are also used in that form, so that a node reports such a peer as older, and not as a stranger.
 */
public final class ClusterSecret {
    public static final String HOW_TO_MAKE_ONE = "openssl rand -hex 32 > cluster-secret; chmod 600 cluster-secret";

    private static final Logger log = LoggerFactory.getLogger(ClusterSecret.class);

    /** Hexadecimal digits of a 128-bit random secret, which cannot be guessed. */
    private static final int MIN_CHARACTERS = 32;

    private static final int MAX_SECRETS = 8;
    private static final int MAX_BYTES = 1 << 20;

    private final List<byte[]> toSignWith;
    private final List<byte[]> accepted;

    private ClusterSecret(Set<String> toSignWith, Set<String> accepted) {
        this.toSignWith = bytes(toSignWith);
        this.accepted = bytes(accepted);
    }

    private static List<byte[]> bytes(Set<String> secrets) {
        return secrets.stream()
                .map(secret -> secret.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    public static ClusterSecret of(String first, String... others) {
        Set<String> accepted = new LinkedHashSet<>(List.of(first));
        accepted.addAll(List.of(others));
        return new ClusterSecret(Set.of(first), accepted);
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
        List<String> withMarks = secrets(text.linesWithMarks());
        String fault = fault(secrets);
        if (!fault.isEmpty()) {
            if (!fault(withMarks).isEmpty()) {
                throw wrong(file, fault + "; make one with: " + HOW_TO_MAKE_ONE);
            }
            log.warn(
                    "cluster-secret-file: {} {}. The node uses the secret as the first release read it: a line with its byte"
                            + " order mark. Give every node a new secret, made with: {}",
                    file,
                    fault,
                    HOW_TO_MAKE_ONE);
            secrets = withMarks;
        }
        warnIfOthersCanRead(file);
        Set<String> toSignWith = new LinkedHashSet<>(List.of(secrets.get(0)));
        Set<String> accepted = new LinkedHashSet<>(secrets);
        if (fault(withMarks).isEmpty() && !withMarks.equals(secrets)) {
            log.warn(
                    "cluster-secret-file: {} has a byte order mark, which nodes of the first release take for a part of the"
                            + " secret. This node accepts both forms; once all nodes run this release, save the file"
                            + " without the mark",
                    file);
            toSignWith.add(withMarks.get(0));
            accepted.addAll(withMarks);
        }
        return new ClusterSecret(toSignWith, accepted);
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

    /** In the order in which to try them: the next one only if a node refuses the previous one. */
    List<byte[]> toSignWith() {
        return toSignWith;
    }

    List<byte[]> all() {
        return accepted;
    }
}
