package io.rollcall.client.internal.net;

import io.rollcall.client.wire.LimitedInputStream;
import io.rollcall.client.wire.TooLargeException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The status line and the headers of an HTTP answer.
 *
 * @param headers by name in any letter case; commas join the values of a repeated header
 */
public record AnswerHead(int status, boolean isHttp11, Map<String, String> headers) {
    /** Limits an answer's headers, including any 1xx answers before them. Trailers have the same limit. */
    static final int MAX_BYTES = 128 << 10;

    private static final String PROTOCOL = "HTTP/1.";
    private static final Pattern STATUS = Pattern.compile("([01]) +([1-9][0-9]{2})( .*)?", Pattern.DOTALL);

    /** Returns an empty text if the header is missing. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    boolean keepsConnection() {
        return isHttp11 && !header("Connection").toLowerCase(Locale.ROOT).contains("close");
    }

    public boolean isEventStream() {
        return header("Content-Type").toLowerCase(Locale.ROOT).startsWith("text/event-stream");
    }

    /** Reads up to the first byte of the body, and skips interim answers. */
    public static AnswerHead read(InputStream connection) throws IOException {
        InputStream in = new LimitedInputStream(connection, MAX_BYTES);
        try {
            AnswerHead head;
            do {
                head = readOne(in);
            } while (head.status < 200);
            return head;
        } catch (TooLargeException endless) {
            throw new IOException("its headers have more than " + MAX_BYTES + " bytes");
        }
    }

    private static AnswerHead readOne(InputStream in) throws IOException {
        // Compare byte by byte, because a server with another protocol may never send a line break.
        for (int i = 0; i < PROTOCOL.length(); i++) {
            if (in.read() != PROTOCOL.charAt(i)) {
                throw noHttp();
            }
        }
        Matcher status = STATUS.matcher(line(in));
        if (!status.matches()) {
            throw noHttp();
        }
        return new AnswerHead(Integer.parseInt(status.group(2)), status.group(1).equals("1"), fields(in));
    }

    private static ProtocolException noHttp() {
        return new ProtocolException("no response in HTTP format: is it the Raft port, or one for https?");
    }

    /** Reads headers or trailers, and the empty line after them. The caller limits the input. */
    static Map<String, String> fields(InputStream in) throws IOException {
        Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        String name = "";
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            int colon = line.indexOf(':');
            if (Character.isWhitespace(line.charAt(0))) {
                fields.merge(name, line.strip(), (start, folded) -> (start + " " + folded).strip());
            } else if (colon > 0) {
                name = line.substring(0, colon).strip();
                fields.merge(
                        name,
                        line.substring(colon + 1).strip(),
                        (first, next) -> first.equals(next) ? first : first + ", " + next);
            }
        }
        return Collections.unmodifiableMap(fields);
    }

    /** Reads a line, and returns it without the line break. The caller must limit the size of the input. */
    static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw cutOff();
            }
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }

    static EOFException cutOff() {
        return new EOFException("it closed the connection in the middle of its response");
    }
}
