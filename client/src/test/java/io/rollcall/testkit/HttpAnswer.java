package io.rollcall.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * An HTTP answer.
 *
 * @param head the status line and the header fields as received; empty if there was no answer
 * @param body the bytes of the body, without their framing
 * @param took the time from the request to the complete answer; zero if it was not measured
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, only read
public record HttpAnswer(String head, byte[] body, Duration took) {
    /** Returns the status code; 0 if there was no answer. */
    public int status() {
        return head.isEmpty() ? 0 : Integer.parseInt(head.substring(9, 12));
    }

    /** Whether the status is 2xx. */
    public boolean isGood() {
        return status() / 100 == 2;
    }

    /** Returns this answer, and fails if its status is another one. */
    public HttpAnswer expect(int status) {
        if (status() != status) {
            throw new AssertionError("expected " + status + ", but the answer is " + this);
        }
        return this;
    }

    /** Returns this answer, and fails unless it is a problem document whose detail contains all words. */
    public HttpAnswer expectProblem(int status, String... words) {
        expect(status);
        // A refused Eureka registration or renewal has a plain type, and its detail also in `error`.
        boolean isProblem = mediaType().equals("application/problem+json")
                || (mediaType().equals("application/json")
                        && json().path("error").asText("?").equals(detail()));
        if (!isProblem || !List.of(words).stream().allMatch(detail()::contains)) {
            throw new AssertionError("expected a problem with " + List.of(words) + ", but the answer is " + this);
        }
        return this;
    }

    /** Returns the text of an expected answer, and names the request if the status is another one. */
    public String expect(int status, String request) throws IOException {
        if (status() != status) {
            throw new IOException(request + " was answered " + this);
        }
        return text();
    }

    /** Returns the values of a header field, joined by commas; empty if it is absent. */
    public String header(String name) {
        List<String> values = head.lines()
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip())
                .toList();
        return String.join(", ", values);
    }

    /** Returns the media type without parameters. */
    public String mediaType() {
        return header("Content-Type").replaceFirst(";.*", "").strip();
    }

    /** Returns the body after decompression. */
    public byte[] content() {
        return header("Content-Encoding").equals("gzip") ? Gzip.unpack(body) : body;
    }

    /** Returns the body as text, after decompression. */
    public String text() {
        return new String(content(), StandardCharsets.UTF_8);
    }

    /** Returns the body as JSON; a missing node if it is empty. */
    public JsonNode json() {
        return JsonText.read(content());
    }

    /** Returns head and body as received, one character for each byte, without the time of the answer. */
    public String timeless() {
        String timeless = head.replaceAll("(?m)^Date: .*$", "Date: then");
        return timeless + "\r\n" + new String(body, StandardCharsets.ISO_8859_1);
    }

    /** Returns the detail of the problem document in the body. */
    public String detail() {
        return json().path("detail").asText();
    }

    @Override
    public String toString() {
        return head.isEmpty() ? "no answer" : head + "\n" + text();
    }
}
