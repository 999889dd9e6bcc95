package io.rollcall.server.conformance.hostile;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends requests split at any byte, also with the start of the next request in the same packet. */
@Tag("system")
class BodiesInPiecesTest {
    private static final byte[] BODY =
            RawRequest.utf8(InstanceBody.smallest("KEPT", "kept-1").json());

    private static final RawRequest JSON = BadRequest.post("application/json");

    @AutoClose
    private final LocalNode node = new LocalNode().trustingEurekaServers();

    @Test
    void chunks_may_be_split_anywhere_even_within_their_line_breaks() throws IOException {
        StringBuilder chunks = new StringBuilder();
        for (byte b : BODY) {
            chunks.append("1\r\n").append((char) b).append("\r\n");
        }
        assertReadInPieces(JSON.header("Transfer-Encoding", "chunked").framed(RawRequest.utf8(chunks + "0\r\n\r\n")));
    }

    @Test
    void chunk_extensions_are_skipped_wherever_they_are_split() throws IOException {
        String text = new String(BODY, StandardCharsets.UTF_8);
        String chunks = "1;a\r\n{\r\n" + Integer.toHexString(BODY.length - 1) + " ; name=\"a value\";b\r\n"
                + text.substring(1) + "\r\n0;last=1\r\n\r\n";
        assertReadInPieces(JSON.header("Transfer-Encoding", "chunked").framed(RawRequest.utf8(chunks)));
    }

    /** Sends a request in pieces of equal length, for several lengths. */
    private void assertReadInPieces(RawRequest request) throws IOException {
        byte[] whole = request.bytes();
        try (HttpConnection connection = new HttpConnection(node.port())) {
            for (int length : new int[] {1, 2, 3, 4, 5, 6, 7, whole.length}) {
                for (int from = 0; from < whole.length; from += length) {
                    connection.trySending(Arrays.copyOfRange(whole, from, Math.min(from + length, whole.length)));
                }
                connection.read().expect(204);
            }
        }
    }

    /** Each part is one write and usually one packet. The end of a body is sent together with the next request. */
    @Test
    void answers_have_the_order_of_the_requests_wherever_these_are_split() throws IOException {
        byte[] renewal = RawRequest.of("PUT", BadRequest.KEPT).bytes();
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.trySending(JSON.body(BODY).bytes());
            connection.read().expect(204);
            for (int i = 0; i < 200; i++) {
                for (RawRequest request : List.of(JSON.body(BODY), JSON.chunked(BODY))) {
                    byte[] whole = request.bytes();
                    int cut = new String(whole, StandardCharsets.US_ASCII).indexOf("\r\n\r\n") + 4 + i % 3;
                    connection.trySending(Arrays.copyOf(whole, cut));
                    ByteArrayOutputStream rest = new ByteArrayOutputStream();
                    rest.write(whole, cut, whole.length - cut);
                    rest.writeBytes(renewal);
                    rest.write(whole, 0, cut);
                    connection.trySending(rest.toByteArray());
                    connection.read().expect(204);
                    connection.read().expect(200);
                    connection.trySending(Arrays.copyOfRange(whole, cut, whole.length));
                    connection.read().expect(204);
                }
            }
        }
    }
}
