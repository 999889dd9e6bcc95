package io.rollcall.server.registry.health;

import io.rollcall.server.platform.config.checks.HttpCheckRequest;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The request of an HTTP check, and the status of its response. The body is not read. The client's {@code AnswerHead} is more
 * lenient, so with it a check would pass on a malformed status line.
 */
final class ResponseHead {
    /** Largest head, including all interim responses. */
    static final int MAX_BYTES = 16 << 10;

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([1-5][0-9]{2})( .*)?");
    private static final int SWITCHING_PROTOCOLS = 101;

    private ResponseHead() {}

    /** Reads up to the end of the head and skips interim responses. Returns 0 if it is too long, or not HTTP/1.x. */
    static int readStatus(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        int status = 0;
        for (int count = 0; count < MAX_BYTES; count++) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("it closes the connection before its response is complete");
            }
            if (next != '\n') {
                line.append((char) next);
                continue;
            }
            String text = line.toString().replaceFirst("\r$", "");
            line.setLength(0);
            if (status == 0) {
                Matcher matcher = STATUS_LINE.matcher(text);
                if (!matcher.matches()) {
                    return 0;
                }
                status = Integer.parseInt(matcher.group(1));
            } else if (text.isEmpty()) {
                if (status >= 200 || status == SWITCHING_PROTOCOLS) {
                    return status;
                }
                status = 0;
            }
        }
        return 0;
    }

    static byte[] request(HttpCheckRequest request, String host) {
        StringBuilder text = new StringBuilder();
        text.append("GET ").append(request.path()).append(" HTTP/1.1\r\n");
        text.append("Host: ").append(host).append("\r\nConnection: close\r\n");
        if (request.headers().keySet().stream().noneMatch("User-Agent"::equalsIgnoreCase)) {
            text.append("User-Agent: rollcall-health-check\r\n");
        }
        if (request.headers().keySet().stream().noneMatch("Accept"::equalsIgnoreCase)) {
            text.append("Accept: */*\r\n");
        }
        request.headers()
                .forEach((name, value) ->
                        text.append(name).append(": ").append(value).append("\r\n"));
        return text.append("\r\n").toString().getBytes(StandardCharsets.US_ASCII);
    }
}
