package io.rollcall.server.platform.tls;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes HMAC-SHA-256. Thread-safe. */
public final class Hmac {
    private static final String ALGORITHM = "HmacSHA256";

    /** Each thread reuses its Mac, because creating one costs more than signing a short message. */
    private static final ThreadLocal<Mac> MACS = new ThreadLocal<>();

    private Hmac() {}

    public static byte[] sha256(byte[] key, byte[] message) {
        try {
            Mac mac = MACS.get();
            if (mac == null) {
                mac = Mac.getInstance(ALGORITHM);
                MACS.set(mac);
            }
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac.doFinal(message);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has " + ALGORITHM, impossible);
        }
    }
}
