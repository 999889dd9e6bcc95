package io.rollcall.client.internal.balancing;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** What the failure of a call says about the instance. */
public final class FailedCall {
    /** Calls of one request, at different instances. More could take longer than its caller waits. */
    public static final int MOST_CALLS = 4;

    private FailedCall() {}

    /** A call for which the balancer chooses an instance each time. */
    public interface Balanced<T> {
        T call() throws IOException;
    }

    /** Whether requests with this HTTP method change nothing. */
    public static boolean isSafe(String method) {
        return method.equals("GET") || method.equals("HEAD");
    }

    /** Calls again while {@link #mayBeRepeated} allows it, and throws the last failure. */
    public static <T> T repeating(boolean isIdempotent, Balanced<T> balanced) throws IOException {
        for (int call = 1; ; call++) {
            try {
                return balanced.call();
            } catch (IOException failure) {
                if (call == MOST_CALLS || !mayBeRepeated(isIdempotent, failure)) {
                    throw failure;
                }
            }
        }
    }

    /** Whether no connection was made, so that the instance has received nothing. */
    public static boolean isUnconnected(Throwable failure) {
        return isConnectTimeout(failure)
                || causes(failure)
                        .anyMatch(cause -> cause instanceof ConnectException || cause instanceof UnknownHostException);
    }

    /** Whether the host did not answer the connection attempt. */
    static boolean isConnectTimeout(Throwable failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof HttpConnectTimeoutException
                        // In a local network, the ARP request for a dead host times out first.
                        || cause instanceof NoRouteToHostException
                        // The operating system's own timeout differs from a refusal only in its message.
                        || (cause instanceof ConnectException
                                && String.valueOf(cause.getMessage()).contains("timed out"))
                        // A socket, which Feign uses by default, has one class for all timeouts.
                        || (cause instanceof SocketTimeoutException
                                && "connect timed out".equalsIgnoreCase(cause.getMessage()))
                        // Apache's client and Netty have their own classes, which need not be on the class path.
                        || cause.getClass().getSimpleName().equals("ConnectTimeoutException"));
    }

    /**
     * Whether another instance may be asked. After something was sent, only if the request may run twice. A
     * timeout is not repeated, because the caller's patience has ended.
     */
    public static boolean mayBeRepeated(boolean isIdempotent, Throwable failure) {
        return isUnconnected(failure)
                || (isIdempotent
                        && causes(failure).anyMatch(IOException.class::isInstance)
                        && causes(failure).noneMatch(FailedCall::isTimeout));
    }

    private static boolean isTimeout(Throwable cause) {
        return cause instanceof InterruptedIOException
                || cause instanceof HttpTimeoutException
                || cause instanceof TimeoutException;
    }

    private static Stream<Throwable> causes(Throwable failure) {
        // No chain of causes is that long; the limit ends one that contains itself.
        return Stream.<Throwable>iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(20);
    }
}
