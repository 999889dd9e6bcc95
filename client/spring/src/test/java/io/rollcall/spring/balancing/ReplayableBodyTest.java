package io.rollcall.spring.balancing;

import static io.rollcall.spring.balancing.ReplayableBody.MOST_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import jakarta.servlet.ServletInputStream;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.servlet.function.ServerRequest;

class ReplayableBodyTest {
    private final byte[] content = new byte[3 * MOST_BYTES];
    private final ReplayableBody body;

    ReplayableBodyTest() {
        new SplittableRandom(1).nextBytes(content);
        MockHttpServletRequest servlet = new MockHttpServletRequest("POST", "/");
        servlet.setContent(content);
        body = new ReplayableBody(ServerRequest.create(servlet, List.of()));
    }

    private ServletInputStream attempt() throws IOException {
        return body.request().servletRequest().getInputStream();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 10_000, MOST_BYTES})
    void the_next_attempt_reads_the_whole_body(int readBefore) throws IOException {
        assertThat(attempt().readNBytes(readBefore)).hasSize(readBefore);

        assertThat(body.canReplay()).isTrue();
        assertThat(attempt().readAllBytes()).isEqualTo(content);
    }

    @Test
    void beyond_the_limit_an_attempt_fails_instead_of_sending_a_part() throws IOException {
        ServletInputStream second = attempt();
        assertThat(attempt().readAllBytes()).isEqualTo(content);

        assertThat(body.canReplay()).isFalse();
        assertThat(second.isFinished()).isFalse();
        assertThatIOException().isThrownBy(second::read);
    }
}
