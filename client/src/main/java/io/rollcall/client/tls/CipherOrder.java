package io.rollcall.client.tls;

import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;

/**
 * Limits a server to strong ciphers, and makes it prefer the one that its JVM computes fastest. HotSpot's second
 * compiler uses the processor's instructions for AES. Without that compiler, ChaCha20 is four times as fast as AES.
 * Callers that do not know ChaCha20 still get AES.
 */
public final class CipherOrder {
    /** The suites of TLS 1.3, and those of TLS 1.2 with forward secrecy and AEAD (RFC 9325, 4.2). */
    private static final Pattern STRONG = Pattern.compile("TLS_(ECDHE_.*_WITH_)?(AES_[0-9]+_GCM|CHACHA20_POLY1305)_.*");

    private CipherOrder() {}

    /** Whether this JVM runs with {@code -XX:TieredStopAtLevel=1}, which HotSpot calls the emulated client. */
    private static boolean isSecondCompilerOff() {
        return System.getProperty("java.vm.info", "").contains("emulated-client");
    }

    /** Removes weak ciphers from the parameters of the called side, sets the order, and returns the parameters. */
    public static SSLParameters prefer(SSLParameters parameters) {
        return prefer(parameters, !isSecondCompilerOff());
    }

    /** @param isAesFast whether this JVM uses instructions for AES */
    static SSLParameters prefer(SSLParameters parameters, boolean isAesFast) {
        if (parameters.getCipherSuites() != null) {
            parameters.setCipherSuites(Stream.of(parameters.getCipherSuites())
                    .filter(STRONG.asMatchPredicate())
                    .sorted(Comparator.comparing(suite -> isAesFast || !suite.contains("_CHACHA20_")))
                    .toArray(String[]::new));
        }
        parameters.setUseCipherSuitesOrder(true);
        return parameters;
    }
}
