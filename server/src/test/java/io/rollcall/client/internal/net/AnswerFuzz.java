package io.rollcall.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Entry point of a fuzzer for HTTP answers. Each input must give a body within the limit, or an {@link IOException}. */
public final class AnswerFuzz {
    private static final int MAX_BYTES = 64;

    private AnswerFuzz() {}

    public static Map<String, byte[]> seeds() {
        Map<String, byte[]> seeds = new TreeMap<>();
        Map.of(
                        "length",
                        "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nFolded: a\r\n b\r\n\r\n{}",
                        "chunked",
                        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;a=b\r\n{}\r\n0\r\nTrailer: a\r\n\r\n",
                        "interim",
                        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 204\r\nConnection: close\r\n\r\n",
                        "until-close",
                        "HTTP/1.0 503 Busy\n\n" + "x".repeat(MAX_BYTES + 1))
                .forEach((name, text) -> seeds.put(name, text.getBytes(StandardCharsets.US_ASCII)));
        return seeds;
    }

    public static void fuzzerTestOneInput(byte[] answer) {
        InputStream in = new ByteArrayInputStream(answer);
        try {
            AnswerHead head = AnswerHead.read(in);
            AnswerBody body = new AnswerBody(head, in);
            assertThat(head.status()).isBetween(200, 999);
            assertThat(body.readAll(MAX_BYTES)).hasSizeLessThanOrEqualTo(MAX_BYTES);
            assertThat(body.isComplete() || in.available() == 0).isTrue();
        } catch (IOException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }
}
