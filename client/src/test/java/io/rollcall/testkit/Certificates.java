package io.rollcall.testkit;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/** Writes X.509 certificates (RFC 5280) in DER. The JDK has no API for it, and a start of keytool takes a second. */
final class Certificates {
    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final byte[] TRUE = hex("0101ff");
    private static final byte[] VERSION_3 = hex("a003020102");
    private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
    private static final byte[] SUBJECT_KEY_ID = hex("0603551d0e");
    private static final byte[] ALTERNATIVE_NAMES = hex("0603551d11");
    private static final byte[] BASIC_CONSTRAINTS = hex("0603551d13");
    private static final byte[] AUTHORITY_KEY_ID = hex("0603551d23");

    private Certificates() {}

    /** A common name with its keys. An empty name gives a certificate without a subject. */
    record Party(String name, KeyPair keys) {}

    /**
     * Signs a certificate.
     *
     * @param hosts such as {@code dns:db.example,ip:10.0.0.1}; empty for an authority
     */
    static Certificate sign(Party subject, Party issuer, String hosts, Instant from, Instant until)
            throws IOException, GeneralSecurityException {
        PublicKey key = subject.keys.getPublic();
        byte[] extensions = der(
                SEQUENCE,
                der(SEQUENCE, SUBJECT_KEY_ID, der(OCTETS, der(OCTETS, id(key)))),
                der(SEQUENCE, AUTHORITY_KEY_ID, der(OCTETS, der(SEQUENCE, der(0x80, id(issuer.keys.getPublic()))))),
                hosts.isEmpty()
                        ? der(SEQUENCE, BASIC_CONSTRAINTS, TRUE, der(OCTETS, der(SEQUENCE, TRUE)))
                        : der(
                                SEQUENCE,
                                ALTERNATIVE_NAMES,
                                subject.name.isEmpty() ? TRUE : new byte[0],
                                der(OCTETS, names(hosts))));
        byte[] content = der(
                SEQUENCE,
                VERSION_3,
                der(0x02, new BigInteger(63, new SecureRandom()).toByteArray()),
                ECDSA_WITH_SHA256,
                new X500Principal("CN=" + issuer.name).getEncoded(),
                der(SEQUENCE, time(from), time(until)),
                new X500Principal(subject.name.isEmpty() ? "" : "CN=" + subject.name).getEncoded(),
                key.getEncoded(),
                der(0xa3, extensions));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(issuer.keys.getPrivate());
        signature.update(content);
        byte[] signed = der(SEQUENCE, content, ECDSA_WITH_SHA256, der(0x03, new byte[1], signature.sign()));
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
    }

    private static byte[] names(String hosts) throws IOException {
        ByteArrayOutputStream names = new ByteArrayOutputStream();
        for (String host : hosts.split(",", -1)) {
            String name = host.substring(host.indexOf(':') + 1);
            names.writeBytes(
                    host.regionMatches(true, 0, "ip:", 0, 3)
                            ? der(0x87, InetAddress.getByName(name).getAddress())
                            : der(0x82, name.getBytes(StandardCharsets.US_ASCII)));
        }
        return der(SEQUENCE, names.toByteArray());
    }

    private static byte[] id(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 20);
    }

    private static byte[] time(Instant instant) {
        String text = DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").format(instant.atOffset(ZoneOffset.UTC));
        return der(0x17, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Encodes a value of less than 64 KiB. */
    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
