package io.rollcall.server.protocol.eureka;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.http.AcceptedTypes;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.wire.QueueTime;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.read.EurekaLists;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.core.Response;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.http.util.HttpStatus;
import org.jspecify.annotations.Nullable;

/** Selects the format of an answer by Eureka's rules, and creates the response in that format. */
final class Negotiation {
    private Negotiation() {}

    /** Whether a header names JSON and has no weights: lists are then JSON, and the header need not be parsed. */
    static boolean isPlainJson(String accept) {
        return accept.contains("json") && accept.indexOf(';') < 0;
    }

    /** The format of a single instance. Of JSON and XML with the same weight, the one that is named first. */
    static Rendering.Format instanceFormat(@Nullable String accept) {
        String types = accept == null ? "" : accept.toLowerCase(Locale.ROOT);
        int json = types.indexOf("application/json");
        return format(types, json >= 0 && json < types.indexOf("application/xml"));
    }

    /** @param jsonFirst whether JSON is sent if the preference for both is the same */
    private static Rendering.Format format(String accept, boolean jsonFirst) {
        if (accept.isBlank()) {
            return Rendering.Format.XML;
        }
        AcceptedTypes accepted = AcceptedTypes.read(accept);
        int json = accepted.json();
        int xml = accepted.of("application", "xml");
        if (json == 0 && xml == 0) {
            throw new ProblemException(
                    ProblemCode.NOT_ACCEPTABLE, "this is served as application/json or application/xml");
        }
        return json > xml || (json == xml && jsonFirst) ? Rendering.Format.JSON : Rendering.Format.XML;
    }

    /** The form of a list. Widely used clients rely on XML if they send no {@code Accept} header. */
    static Rendering list(HttpRequestPacket request) {
        String accept = request.getHeader(Header.Accept);
        String types = accept == null ? "" : accept;
        Rendering.Format format = isPlainJson(types)
                ? Rendering.Format.JSON
                : format(types, types.toLowerCase(Locale.ROOT).contains("json"));
        return new Rendering(
                format,
                "compact".equalsIgnoreCase(request.getHeader("X-Eureka-Accept")),
                AcceptedTypes.acceptsGzip(request));
    }

    /** The headers of an answer, except those that depend on its content. */
    private static Map<String, String> headers(Rendering rendering) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", rendering.format().contentType());
        headers.put("Vary", "Accept, Accept-Encoding, X-Eureka-Accept");
        if (rendering.gzip()) {
            headers.put("Content-Encoding", "gzip");
        }
        return headers;
    }

    /** Returns the answer to a query, or null if its application does not exist. */
    static @Nullable Reply reply(RegistryReader reader, Query query, HttpRequestPacket request) {
        Rendering rendering = list(request);
        Answer answer =
                reader.eureka().read(query, rendering, QueueTime.nanos(request).orElse(EurekaLists.NOW));
        return answer == null ? null : reply(answer, rendering);
    }

    private static Reply reply(Answer answer, Rendering rendering) {
        if (answer instanceof Answer.InPieces large) {
            return new Reply.InPieces(headers(rendering), large.pieces(), large.length());
        }
        return answer instanceof Answer.Whole whole
                ? new Reply.Whole(HttpStatus.OK_200, headers(rendering), whole.bytes())
                : new Reply.Streamed(headers(rendering), answer::writeTo);
    }

    /** Answers a plain read in JSON; null if the read is not plain or the cache has no current answer. */
    static @Nullable Reply cached(RegistryReader reader, Query query, HttpRequestPacket request, int mostBytes) {
        String accept = request.getHeader(Header.Accept);
        if (accept == null
                || !isPlainJson(accept)
                || request.getContentLength() > 0
                || request.requiresAcknowledgement()
                || request.containsHeader(Header.TransferEncoding)
                || !request.getQueryStringDC().isNull()) {
            return null;
        }
        Rendering rendering = list(request);
        Answer.InMemory answer = reader.eureka().ready(query, rendering);
        return answer != null && answer.length() <= mostBytes ? reply(answer, rendering) : null;
    }

    /** Answers a query; 404 if its application does not exist. */
    static Response read(RegistryReader reader, Query query, HttpRequestPacket request) {
        Reply reply = reply(reader, query, request);
        if (reply == null) {
            return Response.status(404).build();
        }
        // Without a type, Jersey would search for one that fits the entity.
        return Response.ok(reply)
                .header("Content-Type", list(request).format().contentType())
                .build();
    }

    /** Answers with one instance; 404 if there is none. */
    static Response instance(
            int status, RegistryReader reader, @Nullable LiveInstance stored, @Nullable String accept) {
        if (stored == null) {
            return Response.status(404).build();
        }
        Rendering.Format format = instanceFormat(accept);
        return response(status, reader.eureka().instance(stored, format), format);
    }

    static Response response(int status, byte[] body, Rendering.Format format) {
        return Response.status(status)
                .header("Content-Type", format.contentType())
                .header("Content-Length", body.length)
                .entity(body)
                .build();
    }
}
