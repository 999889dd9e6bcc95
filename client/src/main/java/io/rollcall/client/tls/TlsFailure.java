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

    /** Why a handshake failed. Later versions may add constants. */
    public enum Cause {
        CERTIFICATE_EXPIRED,
        CERTIFICATE_NOT_YET_VALID,
        /** The certificate lacks the host of the URL. */
        WRONG_NAME,
        UNTRUSTED_CERTIFICATE,
        /** The server answers in plain text. */
        NO_TLS,
        OTHER
    }

    /** Returns the cause that {@link #explain} describes. */
    public static Cause cause(Throwable failure) {
        return classify(deciding(failure));
    }

    /** Returns a clause about the server, such as "its certificate has expired". */
    public static String explain(Throwable failure) {
        Throwable deciding = deciding(failure);
        String said = String.valueOf(deciding.getMessage());
        return switch (classify(deciding)) {
            case CERTIFICATE_EXPIRED -> "its certificate has expired (" + said + ")";
            case CERTIFICATE_NOT_YET_VALID -> "its certificate is not valid yet (" + said + "): are both clocks right?";
            case WRONG_NAME -> "its certificate is for other names than the one in the URL (" + said + ")";
            case UNTRUSTED_CERTIFICATE -> "no CA that is trusted here has signed its certificate";
            case NO_TLS -> "it speaks no TLS there: is it http in place of https?";
            case OTHER -> "the TLS handshake failed: " + said;
        };
    }

    /** Returns the first exception in the chain that has a known cause, or else the failure itself. */
    private static Throwable deciding(Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (classify(cause) != Cause.OTHER) {
                return cause;
            }
        }
        return failure;
    }

    /** The JDK has no exception types for some causes, so its messages decide. */
    private static Cause classify(Throwable failure) {
        String said = String.valueOf(failure.getMessage());
        if (failure instanceof CertificateExpiredException) {
            return Cause.CERTIFICATE_EXPIRED;
        }
        if (failure instanceof CertificateNotYetValidException) {
            return Cause.CERTIFICATE_NOT_YET_VALID;
        }
        if (said.startsWith("No subject alternative") || said.startsWith("No name matching")) {
            return Cause.WRONG_NAME;
        }
        if (failure instanceof CertPathBuilderException || said.contains("Path does not chain")) {
            return Cause.UNTRUSTED_CERTIFICATE;
        }
        boolean isPlainText = said.startsWith("Unsupported or unrecognized SSL message")
                || said.startsWith("Unrecognized SSL message");
        return isPlainText ? Cause.NO_TLS : Cause.OTHER;
    }
}
