package io.rollcall.server.platform.http.reply;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.logging.Secrets;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A problem document (RFC 9457). Programs read the code, and people read the title and the detail.
 *
 * @param retrySeconds 0 for no header {@code Retry-After}
 */
public record Problem(ProblemCode code, int status, String title, String detail, int retrySeconds) {
    /** A 503 answer keeps its connection open only if its Connection header has this value. */
    public static final String KEEP_ALIVE = "keep-alive";

    /** Maximum length in characters. A detail can quote long texts from the request. */
    private static final int LONGEST_DETAIL = 300;

    public static final String CONTENT_TYPE = "application/problem+json";

    /** The type of problems that their title describes completely. */
    public static final String TYPE = "about:blank";

    public Problem {
        detail = Excerpt.of(Secrets.hide(detail), LONGEST_DETAIL);
    }

    public Problem(ProblemCode code, String detail, int retrySeconds) {
        this(code, code.status, code.title, detail, retrySeconds);
    }

    public Problem(ProblemCode code, String detail) {
        this(code, detail, 0);
    }

    /** Describes a refusal for which Grizzly or Jersey has chosen the status. */
    public static Problem ofStatus(int status, String title, String detail) {
        ProblemCode code = switch (status) {
            case 400 -> ProblemCode.BAD_REQUEST;
            case 404 -> ProblemCode.NO_SUCH_PATH;
            case 405 -> ProblemCode.METHOD_NOT_ALLOWED;
            case 406 -> ProblemCode.NOT_ACCEPTABLE;
            case 415 -> ProblemCode.UNSUPPORTED_MEDIA_TYPE;
            default -> ProblemCode.OTHER;
        };
        return new Problem(code, status, title, detail, 0);
    }

    public static Problem badRequest(String detail) {
        return new Problem(ProblemCode.BAD_REQUEST, detail);
    }

    public static Problem notFound() {
        return new Problem(ProblemCode.NO_SUCH_PATH, "there is nothing at this path");
    }

    public static Problem wrongMethod(Collection<String> allowed) {
        return new Problem(ProblemCode.METHOD_NOT_ALLOWED, "this path takes " + String.join(", ", allowed));
    }

    public static Problem tooLarge(int mostBytes) {
        return new Problem(ProblemCode.BODY_TOO_LARGE, "the body has more than " + mostBytes + " bytes");
    }

    /** The client should use another node, or try again soon. */
    public static Problem notReady(String why) {
        return new Problem(ProblemCode.NOT_READY, why, 2);
    }

    /** The node still serves renewals and reads, also on this connection. */
    public static Problem registryFull(String why) {
        return new Problem(ProblemCode.REGISTRY_FULL, why, 30);
    }

    public static Problem overloaded(String why) {
        return new Problem(ProblemCode.OVERLOADED, why + "; try again", 1);
    }

    public static Problem tooManyRequests() {
        return overloaded("too many requests are waiting");
    }

    public static Problem internal() {
        return new Problem(ProblemCode.INTERNAL_ERROR, "a fault of this server; its log has the details");
    }

    public String text() {
        JsonStringEncoder encoder = JsonStringEncoder.getInstance();
        return "{\"type\":\"" + TYPE + "\",\"title\":\"" + String.valueOf(encoder.quoteAsString(title))
                + "\",\"status\":" + status + ",\"code\":\"" + code + "\",\"detail\":\""
                + String.valueOf(encoder.quoteAsString(detail)) + "\"}";
    }

    public Response response() {
        byte[] body = text().getBytes(StandardCharsets.UTF_8);
        Response.ResponseBuilder response =
                Response.status(status).type(CONTENT_TYPE).header("Content-Length", body.length);
        headers().forEach(response::header);
        return response.entity(body).build();
    }

    private Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        if (retrySeconds > 0) {
            headers.put("Retry-After", String.valueOf(retrySeconds));
        }
        if (code == ProblemCode.REGISTRY_FULL) {
            headers.put("Connection", KEEP_ALIVE);
        }
        return headers;
    }

    /** The response outside Jersey. */
    public Reply.Whole reply() {
        return reply(Map.of());
    }

    public Reply.Whole reply(Map<String, String> more) {
        Map<String, String> headers = new LinkedHashMap<>(more);
        headers.putAll(headers());
        headers.put("Content-Type", CONTENT_TYPE);
        return Reply.of(status, headers, text().getBytes(StandardCharsets.UTF_8));
    }
}
