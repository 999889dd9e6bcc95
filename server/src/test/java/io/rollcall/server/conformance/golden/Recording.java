package io.rollcall.server.conformance.golden;

import io.rollcall.server.conformance.JsonTree;
import io.rollcall.server.conformance.RawHttp;
import io.rollcall.server.conformance.Tree;
import io.rollcall.server.conformance.XmlTree;
import io.rollcall.testkit.HttpAnswer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A recorded exchange with the reference, stored under {@code fixtures/eureka}. */
@SuppressWarnings("ArrayRecordComponent") // never compared, only read
record Recording(String name, String requestHead, byte[] requestBody, HttpAnswer reply) {

    static Recording load(String name) {
        byte[] request = Objects.requireNonNull(file(name, "request.http"), name);
        byte[] response = Objects.requireNonNull(file(name, "response.http"), name);
        // Stored uncompressed, because two implementations may compress to different bytes.
        byte[] body = Objects.requireNonNullElse(file(name, "response.body.txt"), tail(response));
        return new Recording(name, head(request), tail(request), new HttpAnswer(head(response), body, Duration.ZERO));
    }

    /** Sends the recorded bytes. Adapts only the Host header and the context path. */
    HttpAnswer replay(RawHttp http) {
        String head = requestHead
                .replaceFirst(" /eureka/", " " + http.base().getRawPath())
                .replaceFirst("(?i)\r\nhost: [^\r]*", "\r\nHost: " + http.base().getRawAuthority());
        byte[] body = requestBody;
        if (head.toLowerCase(Locale.ROOT).contains("transfer-encoding: chunked")) {
            body = asOneChunk(requestBody);
        }
        return http.send(head, body, false);
    }

    /** The recorded body as a tree. */
    Tree.Branch tree() {
        return reply.header("content-type").startsWith("application/xml")
                ? XmlTree.parse(reply.body())
                : JsonTree.parse(reply.body());
    }

    private static byte[] asOneChunk(byte[] body) {
        ByteArrayOutputStream framed = new ByteArrayOutputStream();
        framed.writeBytes((Integer.toHexString(body.length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
        framed.writeBytes(body);
        framed.writeBytes("\r\n0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        return framed.toByteArray();
    }

    private static String head(byte[] message) {
        return new String(message, 0, headLength(message), StandardCharsets.ISO_8859_1);
    }

    private static int headLength(byte[] message) {
        int end = new String(message, StandardCharsets.ISO_8859_1).indexOf("\r\n\r\n");
        if (end < 0) {
            throw new IllegalArgumentException("a recording without an empty line");
        }
        return end + 4;
    }

    private static byte[] tail(byte[] message) {
        return Arrays.copyOfRange(message, headLength(message), message.length);
    }

    private static byte @Nullable [] file(String name, String file) {
        try (InputStream in = Recording.class.getResourceAsStream("/fixtures/eureka/" + name + "/" + file)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
