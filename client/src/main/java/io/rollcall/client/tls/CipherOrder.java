package io.rollcall.client.tls;

import java.util.Comparator;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;

/**
 * Makes a server prefer the cipher that its JVM computes fastest. HotSpot's second compiler uses the processor's
 * instructions for AES. Without that compiler, ChaCha20 is four times as fast as AES. Callers that do not know ChaCha20
 * still get AES.
 *
 * <p>Rollcall itself does not use this class. It is part of a release, so it stays.
 */
public final class CipherOrder {
    private CipherOrder() {}

    /** Whether this JVM runs with {@code -XX:TieredStopAtLevel=1}, which HotSpot calls the emulated client. */
    private static boolean isSecondCompilerOff() {
        return System.getProperty("java.vm.info", "").contains("emulated-client");
    }

    /** Sets the order in the parameters of the called side, and returns them. */
    public static SSLParameters prefer(SSLParameters parameters) {
        return prefer(parameters, !isSecondCompilerOff());
    }

    /** @param isAesFast whether this JVM uses instructions for AES */
    static SSLParameters prefer(SSLParameters parameters, boolean isAesFast) {
        if (!isAesFast) {
            parameters.setCipherSuites(Stream.of(parameters.getCipherSuites())
                    .sorted(Comparator.comparing(suite -> !suite.contains("_CHACHA20_")))
                    .toArray(String[]::new));
        }
        parameters.setUseCipherSuitesOrder(true);
        return parameters;
    }
}
