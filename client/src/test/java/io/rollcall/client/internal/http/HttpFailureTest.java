package io.rollcall.client.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.rollcall.client.internal.http.HttpFailure.Cause;
import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.tls.TlsFailure;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.TooLargeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class HttpFailureTest {
    static Stream<Arguments> failures() {
        return Stream.of(
                arguments(new UnknownHostException("a"), Cause.UNKNOWN_HOST),
                arguments(new ConnectException("Connection refused"), Cause.REFUSED),
                arguments(new SocketTimeoutException(), Cause.CONNECT_TIMEOUT),
                arguments(new NoRouteToHostException(), Cause.CONNECT_TIMEOUT),
                arguments(new SSLException("Broken pipe", new IOException()), Cause.OTHER),
                arguments(new HttpTimeoutException("late"), Cause.ANSWER_TIMEOUT),
                arguments(Json.malformed(new TooLargeException("it", 5)), Cause.TOO_LARGE),
                arguments(new IOException(new OutOfMemoryError()), Cause.LOCAL),
                arguments(new IOException("the answer has more than 5 bytes"), Cause.OTHER));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void the_exception_types_decide_the_cause(Throwable failure, Cause expected) {
        assertThat(HttpFailure.of(failure).cause()).isEqualTo(expected);
        assertThat(HttpFailure.of(new CompletionException(failure))).isEqualTo(HttpFailure.of(failure));
    }

    @Test
    void a_slow_look_up_does_not_blame_the_name() {
        assertThat(HttpFailure.of(new KnownHosts.SlowLookUpException("a")))
                .isEqualTo(
                        new HttpFailure(Cause.UNKNOWN_HOST, "cannot connect, because DNS has not responded in time"));
    }

    @Test
    void a_wrapped_failure_of_tls_is_explained() {
        IOException wrapped = new IOException(new SSLException("Unrecognized SSL message, plaintext connection?"));

        assertThat(HttpFailure.of(wrapped))
                .isEqualTo(new HttpFailure(
                        Cause.TLS, TlsFailure.Cause.NO_TLS, "it speaks no TLS there: is it http in place of https?"));
    }
}
