package io.rollcall.client.internal.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailedCallTest {
    @Test
    void every_method_is_repeated_if_no_connection_was_made() {
        for (IOException failure : List.of(
                new ConnectException("refused"),
                new UnknownHostException("h"),
                new HttpConnectTimeoutException("t"),
                new SocketTimeoutException("Connect timed out"))) {
            assertThat(FailedCall.isUnconnected(failure)).isTrue();
            assertThat(FailedCall.mayBeRepeated(false, new UncheckedIOException(failure)))
                    .isTrue();
        }
    }

    @Test
    void only_methods_that_change_nothing_are_repeated_after_something_was_sent() {
        IOException reset = new IOException("Connection reset");
        assertThat(FailedCall.mayBeRepeated(true, reset)).isTrue();
        assertThat(FailedCall.mayBeRepeated(false, reset)).isFalse();
        assertThat(List.of("GET", "HEAD")).allMatch(FailedCall::isSafe);
        assertThat(List.of("POST", "PUT", "DELETE", "PATCH")).noneMatch(FailedCall::isSafe);
    }

    @Test
    void timeouts_and_errors_of_the_application_are_not_repeated() {
        assertThat(FailedCall.mayBeRepeated(true, new SocketTimeoutException("Read timed out")))
                .isFalse();
        assertThat(FailedCall.mayBeRepeated(true, new IllegalStateException("bug")))
                .isFalse();
    }

    @Test
    void only_a_silent_host_counts_as_a_connect_timeout() {
        assertThat(List.of(new ConnectException("Connection timed out"), new NoRouteToHostException()))
                .allMatch(FailedCall::isConnectTimeout);
        assertThat(List.of(
                        new ConnectException(),
                        new UnknownHostException("h"),
                        new SocketTimeoutException("Read timed out")))
                .noneMatch(FailedCall::isConnectTimeout);
    }
}
