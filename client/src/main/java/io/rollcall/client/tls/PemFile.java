package io.rollcall.client.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The content of a file with keys or certificates in PEM format. Text around the blocks is ignored, and the file may be
 * UTF-16 with a byte order mark, as some editors save it. Certificates may also be binary (DER).
 */
public final class PemFile {
    /** Enough for several bundles of all public authorities. */
    private static final int MAX_BYTES = 16 << 20;

    private static final String BEGIN = "-----BEGIN ";

    private static final Pattern BLOCK =
            Pattern.compile(BEGIN + "([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    private final Path file;
    private final byte[] bytes;

    private PemFile(Path file, byte[] bytes) {
        this.file = file;
        this.bytes = bytes;
    }

    /** Reads all certificates of a file, at least one, in their order. Blocks. */
    public static List<X509Certificate> certificates(Path file) throws UnusableFileException {
        return read(file).certificates();
    }

    static PemFile read(Path file) throws UnusableFileException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (IOException failed) {
            throw new UnusableFileException(file, "cannot be read: " + reason(failed), failed);
        }
        if (bytes.length > MAX_BYTES) {
            throw new UnusableFileException(file, "is larger than " + MAX_BYTES + " bytes: is it the right file?");
        }
        return new PemFile(file, bytes);
    }

    private static String reason(IOException failed) {
        if (failed instanceof NoSuchFileException) {
            return "the file does not exist";
        }
        if (failed instanceof AccessDeniedException) {
            return "this process has no permission to read it";
        }
        return failed.getMessage() == null ? failed.getClass().getSimpleName() : failed.getMessage();
    }

    boolean hasSameContent(PemFile other) {
        return Arrays.equals(bytes, other.bytes);
    }

    String text() {
        boolean wide = bytes.length > 1 && (bytes[0] & 0xFF) + (bytes[1] & 0xFF) == 0xFF + 0xFE;
        return new String(bytes, wide ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1);
    }

    private List<MatchResult> blocks() throws UnusableFileException {
        String text = text();
        List<MatchResult> blocks = BLOCK.matcher(text).results().toList();
        // A part of the file would be valid, too, but clients would lack the rest of the chain.
        if (text.split(BEGIN, -1).length - 1 > blocks.size()) {
            throw new UnusableFileException(file, "has a block without its end: is it written just now?");
        }
        return blocks;
    }

    List<X509Certificate> certificates() throws UnusableFileException {
        List<MatchResult> blocks = blocks();
        StringBuilder text = new StringBuilder();
        for (MatchResult block : blocks) {
            if (block.group(1).matches(".*CERTIFICATE|PKCS7")) {
                text.append(block.group()).append('\n');
            }
        }
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            byte[] encoded = blocks.isEmpty() ? bytes : text.toString().getBytes(StandardCharsets.ISO_8859_1);
            for (Certificate each :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(encoded))) {
                certificates.add((X509Certificate) each);
            }
        } catch (CertificateException broken) {
            throw new UnusableFileException(
                    file, "has no certificates in PEM that can be read: " + broken.getMessage(), broken);
        }
        if (certificates.isEmpty()) {
            throw new UnusableFileException(
                    file, "has no certificates in PEM: a block that begins with -----BEGIN CERTIFICATE-----");
        }
        return certificates;
    }

    PrivateKey privateKey() throws UnusableFileException {
        for (MatchResult block : blocks()) {
            String kind = block.group(1);
            if (kind.endsWith("PRIVATE KEY")) {
                if (kind.startsWith("ENCRYPTED") || block.group(2).contains("ENCRYPTED")) {
                    throw unusableKey("has a private key with a password, which is not supported");
                }
                try {
                    return PrivateKeys.decode(kind, Base64.getMimeDecoder().decode(block.group(2)));
                } catch (IllegalArgumentException broken) {
                    throw unusableKey("has a private key that cannot be read (" + broken.getMessage() + ")");
                }
            }
        }
        throw unusableKey("has no private key in PEM");
    }

    private UnusableFileException unusableKey(String why) {
        return new UnusableFileException(
                file, why + ". Convert it: openssl pkcs8 -topk8 -nocrypt -in " + file + " -out new.key");
    }
}
