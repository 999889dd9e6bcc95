package io.rollcall.spring.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.servlet.function.ServerRequest;

class WatchedBodyTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void a_body_counts_as_read_once_a_byte_has_left_it(int length) throws IOException {
        MockHttpServletRequest servlet = new MockHttpServletRequest("POST", "/");
        servlet.setContent(new byte[length]);
        WatchedBody body = new WatchedBody(ServerRequest.create(servlet, List.of()));
        var stream = body.request().servletRequest().getInputStream();
        assertThat(body.isUnread()).isTrue();

        assertThat(stream.readAllBytes()).hasSize(length);

        assertThat(body.isUnread()).isEqualTo(length == 0);
    }
}
