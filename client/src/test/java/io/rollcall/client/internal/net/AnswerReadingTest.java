package io.rollcall.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the test data, {@code |} stands for a line break. */
class AnswerReadingTest {
    private static final String OK = "HTTP/1.1 200 OK|";
    private static final String CHUNKED = OK + "Transfer-Encoding: chunked||";

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.replace("|", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String body(InputStream in) throws IOException {
        return new String(new AnswerBody(AnswerHead.read(in), in).readAll(4), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OK + "Content-Length: 4||1234",
                "HTTP/1.0 200\ncontent-length:4\nCONTENT-LENGTH: 4 \n\n1234",
                "HTTP/1.1 103 Early Hints|Link: a||HTTP/1.1 200 |Content-Length:| 4||1234",
                CHUNKED + "1;name=value|1|0003|234|0|Trailer: a||",
                OK + "Content-Length: 1|Transfer-Encoding: Chunked||4|1234|0||"
            })
    void a_body_ends_exactly_before_the_next_answer_and_fails_if_it_is_cut_anywhere(String answer) throws IOException {
        InputStream in = bytes(answer + "next");
        assertThat(body(in)).isEqualTo("1234");
        assertThat(in).hasContent("next");

        for (int length = 0; length < answer.length(); length++) {
            String start = answer.substring(0, length);
            assertThatThrownBy(() -> body(bytes(start)), start).isInstanceOf(IOException.class);
        }
    }

    @Test
    void a_body_without_a_length_ends_with_the_connection_unless_its_status_allows_none() throws IOException {
        assertThat(body(bytes(OK + "|1234"))).isEqualTo("1234");
        assertThat(body(bytes("HTTP/1.1 204 No Content||next"))).isEmpty();
        assertThat(body(bytes("HTTP/1.1 304 Not Modified|Content-Length: 4||next")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        OK + "Content-Length: 5||, more than 4 bytes",
        CHUNKED + "3|123|2|45|0||, more than 4 bytes",
        OK + "|12345, more than 4 bytes",
        OK + "Content-Length: 1|Content-Length: 2||12, not one number",
        OK + "Content-Length: -1||, not one number",
        OK + "Transfer-Encoding: gzip||, not chunked",
        CHUNKED + "-1|, no valid size",
        CHUNKED + "FFFFFFFFFFFFFFFF|, no valid size",
        CHUNKED + "1|12|0||, longer than its size",
        "HTTP/1.1 OK||, no response in HTTP format",
        "SSH-2.0-OpenSSH|, no response in HTTP format"
    })
    void a_broken_or_large_answer_is_refused(String answer, String why) {
        assertThatThrownBy(() -> body(bytes(answer)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @CsvSource({"'', HTTP/1.1 100 Continue||", OK + ", x", OK + ", a: b|", CHUNKED + ", 0", CHUNKED + "0|, a: b|"})
    void endless_lines_are_refused(String start, String repeated) {
        assertThatThrownBy(() -> body(bytes(start + repeated.repeat(AnswerHead.MAX_BYTES + 1))))
                .hasMessageContaining("more than 131072 bytes");
    }
}
