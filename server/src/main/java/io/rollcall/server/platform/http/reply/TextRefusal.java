package io.rollcall.server.platform.http.reply;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.Header;

/**
 * A {@link Problem} as one line of text. Higress decodes a Eureka list whatever its status is, and panics on any other
 * JSON object. Pure functions.
 */
public final class TextRefusal {

    private TextRefusal() {}

    /** Whether a well-formed request can get this status. */
    public static boolean isRefusal(int status) {
        return status >= 500 || status == 401 || status == 403 || status == 429;
    }

    /** Converts the problem document of a refusal, unless the request asks for one. Returns other replies unchanged. */
    public static Reply.Whole of(Reply.Whole reply, HttpRequestPacket request) {
        int status = reply.status().getStatusCode();
        if (!isRefusal(status)
                || !Problem.CONTENT_TYPE.equals(reply.headers().get("Content-Type"))
                || asksForProblem(request)) {
            return reply;
        }
        Map<String, String> headers = new LinkedHashMap<>(reply.headers());
        headers.remove("Content-Length");
        headers.put("Content-Type", "text/plain;charset=utf-8");
        return Reply.of(status, headers, line(reply).getBytes(UTF_8));
    }

    private static boolean asksForProblem(HttpRequestPacket request) {
        for (String types : request.getHeaders().values(Header.Accept)) {
            if (types.toLowerCase(Locale.ROOT).contains(Problem.CONTENT_TYPE)) {
                return true;
            }
        }
        return false;
    }

    private static String line(Reply.Whole problem) {
        Map<String, String> fields =
                ReceivedProblem.fields(UTF_8.decode(problem.body().duplicate()).toString());
        return fields.get("title") + ": " + fields.get("detail") + "\n";
    }
}
