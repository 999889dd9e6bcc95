package io.rollcall.server.platform.http.reply;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Extends the {@link Problem} with which a node refuses a request for a Eureka list. The gateway Higress decodes the
 * body regardless of the status, and panics if the body has no list. This class therefore adds the list's fields with a
 * string as their value, which makes Higress report a decoding error instead. Pure functions.
 */
public final class ListRefusal {

    private static final String NO_LIST = ",\"applications\":\"unavailable\",\"application\":\"unavailable\"}";

    private ListRefusal() {}

    /** Whether this error status can be the answer to a well-formed request. */
    public static boolean isRefusal(int status) {
        return status >= 500 || status == 401 || status == 403 || status == 429;
    }

    /** Extends the problem document of a refusal. Returns other replies unchanged. */
    public static Reply.Whole of(Reply.Whole reply) {
        int status = reply.status().getStatusCode();
        if (!isRefusal(status) || !Problem.CONTENT_TYPE.equals(reply.headers().get("Content-Type"))) {
            return reply;
        }
        Map<String, String> headers = new LinkedHashMap<>(reply.headers());
        headers.remove("Content-Length");
        String problem = UTF_8.decode(reply.body().duplicate()).toString();
        return Reply.of(status, headers, problem.replaceFirst("}$", NO_LIST).getBytes(UTF_8));
    }
}
