package io.rollcall.server.platform.http.reply;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.Map;

/** How a route extends its {@link Problem}s, for clients that fail on a plain problem document. */
public enum RefusalForm {
    PLAIN,

    /**
     * For a Eureka list. The gateway Higress decodes the body regardless of the status, and panics if the body has no
     * list. The list's fields therefore have a string as their value, which makes Higress report a decoding error instead.
     */
    EUREKA_LIST,

    /**
     * For a Eureka registration or renewal. Helidon stops renewing for good, unless it can read the body as {@code
     * application/json} with a string {@code error}. That member repeats the detail.
     */
    EUREKA_KEEP_ALIVE;

    private static final String NO_LIST = ",\"applications\":\"unavailable\",\"application\":\"unavailable\"}";
    private static final String DETAIL = ",\"detail\":";

    /** Whether {@link #of} may change a reply with this status. */
    public boolean appliesTo(int status) {
        return switch (this) {
            case PLAIN -> false;
            case EUREKA_LIST -> status >= 500 || status == 401 || status == 403 || status == 429;
            case EUREKA_KEEP_ALIVE -> status >= 400;
        };
    }

    /** Extends the problem document of a refusal. Returns other replies unchanged. */
    Reply.Whole of(Reply.Whole reply) {
        int status = reply.status().getStatusCode();
        if (!appliesTo(status) || !Problem.CONTENT_TYPE.equals(reply.headers().get("Content-Type"))) {
            return reply;
        }
        Map<String, String> headers = new LinkedHashMap<>(reply.headers());
        headers.remove("Content-Length");
        String problem = UTF_8.decode(reply.body().duplicate()).toString();
        String end = NO_LIST;
        if (this == EUREKA_KEEP_ALIVE) {
            headers.put("Content-Type", "application/json");
            // The detail is the last member.
            end = ",\"error\":" + problem.substring(problem.indexOf(DETAIL) + DETAIL.length());
        }
        return Reply.of(status, headers, (problem.substring(0, problem.length() - 1) + end).getBytes(UTF_8));
    }
}
