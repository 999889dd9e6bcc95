package io.rollcall.client.tls;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Decodes private keys. Java reads PKCS#8 only, so the older forms that {@code openssl} also writes, PKCS#1 for RSA and
 * SEC 1 (RFC 5915) for EC, get the header that they lack.
 */
final class PrivateKeys {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

    private static final byte[] VERSION = {2, 1, 0};
    private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

    /** DER tags. */
    private static final int OCTETS = 0x04;

    private static final int SEQUENCE = 0x30;
    private static final int CURVE = 0xA0;

    private PrivateKeys() {}

    /** @param kind the label of the PEM block, such as {@code RSA PRIVATE KEY} */
    static PrivateKey decode(String kind, byte[] der) {
        return switch (kind) {
            case "PRIVATE KEY" -> pkcs8(der);
            case "RSA PRIVATE KEY" -> pkcs8(element(SEQUENCE, VERSION, RSA, element(OCTETS, der)));
            case "EC PRIVATE KEY" ->
                pkcs8(element(SEQUENCE, VERSION, element(SEQUENCE, EC, curve(der)), element(OCTETS, der)));
            default -> throw new IllegalArgumentException("its kind is " + kind);
        };
    }

    private static PrivateKey pkcs8(byte[] der) {
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
            } catch (GeneralSecurityException other) {
                // The next algorithm may fit.
            }
        }
        throw new IllegalArgumentException("it is no key for one of " + ALGORITHMS);
    }

    /** Returns the name of the curve, which a key in SEC 1 has behind its version and its secret number. */
    private static byte[] curve(byte[] der) {
        ByteBuffer key = ByteBuffer.wrap(der);
        key.get();
        length(key);
        while (key.hasRemaining()) {
            int tag = key.get() & 0xFF;
            byte[] content = new byte[Math.min(length(key), key.remaining())];
            key.get(content);
            if (tag == CURVE) {
                return content;
            }
        }
        throw new IllegalArgumentException("it does not name its curve");
    }

    private static int length(ByteBuffer der) {
        if (der.remaining() < 4) {
            throw new IllegalArgumentException("it is cut off");
        }
        int first = der.get() & 0xFF;
        return first < 0x80 ? first : first == 0x81 ? der.get() & 0xFF : der.getShort() & 0xFFFF;
    }

    /** Encodes the length as briefly as possible, because Java accepts no other form. */
    private static byte[] element(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteBuffer element = ByteBuffer.allocate(4 + length).put((byte) tag);
        if (length > 0xFF) {
            element.put((byte) 0x82).put((byte) (length >> 8));
        } else if (length > 0x7F) {
            element.put((byte) 0x81);
        }
        element.put((byte) length);
        for (byte[] part : parts) {
            element.put(part);
        }
        return Arrays.copyOf(element.array(), element.position());
    }
}
