package io.rollcall.client.internal.http;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.tls.TlsFailure;
import io.rollcall.client.wire.TooLargeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Why an HTTP request got no usable answer. Code must branch on {@code cause}, never on {@code why}.
 *
 * @param tls null unless the cause is {@link Cause#TLS}
 * @param why the reason as part of a log or error message, in which "it" means the server
 */
public record HttpFailure(Cause cause, TlsFailure.@Nullable Cause tls, String why) {
    public enum Cause {
        UNKNOWN_HOST,
        REFUSED,
        /** The connection was neither accepted nor refused, as when the host is off. */
        CONNECT_TIMEOUT,
        /** The answer was not complete in time. */
        ANSWER_TIMEOUT,
        TLS,
        TOO_LARGE,
        /** The request failed in this process, which says nothing about the server. */
        LOCAL,
        /** The connection was reset or closed, or the answer is broken. */
        OTHER
    }

    public HttpFailure(Cause cause, String why) {
        this(cause, null, why);
    }

    /**
     * Classifies a failure. It searches the whole chain of causes, because parsers, futures and TLS wrap exceptions.
     */
    public static HttpFailure of(Throwable failure) {
        SSLException tls = TlsFailure.find(failure);
        if (tls != null && !isLostConnection(tls)) {
            return new HttpFailure(Cause.TLS, TlsFailure.cause(tls), TlsFailure.explain(tls));
        }
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof KnownHosts.SlowLookUpException) {
                return new HttpFailure(Cause.UNKNOWN_HOST, "cannot connect, because DNS has not responded in time");
            }
            if (each instanceof UnknownHostException) {
                return new HttpFailure(
                        Cause.UNKNOWN_HOST, "cannot connect, because its host name is unknown; check its URL and DNS");
            }
            if (each instanceof ConnectException) {
                return new HttpFailure(Cause.REFUSED, "cannot connect; check its URL, and that it runs");
            }
            if (each instanceof SocketTimeoutException || each instanceof NoRouteToHostException) {
                return new HttpFailure(
                        Cause.CONNECT_TIMEOUT,
                        "cannot connect in time; check that its host is up, and that no firewall blocks it");
            }
            if (each instanceof HttpTimeoutException) {
                return new HttpFailure(Cause.ANSWER_TIMEOUT, String.valueOf(each.getMessage()));
            }
            if (each instanceof TooLargeException) {
                return new HttpFailure(Cause.TOO_LARGE, String.valueOf(each.getMessage()));
            }
            if (each instanceof Error) {
                return new HttpFailure(Cause.LOCAL, "the request failed in this process: " + each);
            }
        }
        return new HttpFailure(Cause.OTHER, describe(failure));
    }

    /** After the handshake, the JDK reports socket errors as an {@code SSLException}. */
    private static boolean isLostConnection(SSLException failure) {
        return !(failure instanceof SSLHandshakeException)
                && failure.getCause() instanceof IOException cause
                && !(cause instanceof SSLException);
    }

    private static String describe(Throwable failure) {
        Throwable wrapped = failure.getCause();
        if (wrapped != null && (failure instanceof CompletionException || failure instanceof ExecutionException)) {
            return describe(wrapped);
        }
        String message = failure.getMessage();
        if (message == null || !(failure instanceof IOException)) {
            return "no response: " + failure;
        }
        return failure instanceof ProtocolException ? message : "no response: " + message;
    }
}
