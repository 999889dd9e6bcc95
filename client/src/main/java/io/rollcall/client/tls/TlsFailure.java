package io.rollcall.client.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Explains why no TLS connection was made. */
public final class TlsFailure {
    private TlsFailure() {}

    /** Finds the failure of TLS among the causes. Java's HTTP client sometimes wraps it in a plain IOException. */
    public static @Nullable SSLException find(@Nullable Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException tls) {
                return tls;
            }
        }
        return null;
    }

    /** Returns a clause about the server, such as "its certificate has ended". */
    public static String explain(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String said = String.valueOf(cause.getMessage());
            if (cause instanceof CertificateExpiredException) {
                return "its certificate has ended (" + said + ")";
            }
            if (cause instanceof CertificateNotYetValidException) {
                return "its certificate is not valid yet (" + said + "): are both clocks right?";
            }
            if (said.startsWith("No subject alternative") || said.startsWith("No name matching")) {
                return "its certificate is for other names than the one in the URL (" + said + ")";
            }
            if (cause instanceof CertPathBuilderException || said.contains("Path does not chain")) {
                return "no CA that is trusted here has signed its certificate";
            }
            if (said.startsWith("Unsupported or unrecognized SSL message")
                    || said.startsWith("Unrecognized SSL message")) {
                return "it speaks no TLS there: is it http in place of https?";
            }
        }
        return "the TLS handshake failed: " + message;
    }
}
