package io.rollcall.server.protocol.nacos.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.platform.http.connections.ClientCertificates;
import io.rollcall.server.platform.http.guard.ClientAddress;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.naming.Logins;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import jakarta.ws.rs.core.Response;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.glassfish.grizzly.http.server.Request;

/** Reads the parameters of Nacos's HTTP requests, and writes their answers. */
final class HttpRequests {
    static final byte[] NO_BODY = new byte[0];

    private static final int MAX_PARAMETERS = 100;

    private HttpRequests() {}

    /** Clients put the same parameter into the query or into a form, whatever type they declare for the body. */
    static Fields parameters(Request request, byte[] body) {
        if (!ContextPath.namespace(request.getRequest()).isPublic()) {
            throw new MalformedDocumentException("Nacos clients name the namespace in namespaceId, not in the path");
        }
        String query = Objects.requireNonNullElse(request.getQueryString(), "");
        String[] pairs = (query + "&" + new String(body, UTF_8)).split("&", MAX_PARAMETERS + 1);
        if (pairs.length > MAX_PARAMETERS) {
            throw new MalformedDocumentException("the request has more than " + MAX_PARAMETERS + " parameters");
        }
        Map<String, String> parameters = new HashMap<>();
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2 && !parts[1].isEmpty()) {
                parameters.putIfAbsent(decode(parts[0], "a name"), decode(parts[1], parts[0]));
            }
        }
        return Fields.of(parameters);
    }

    private static String decode(String text, String what) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException broken) {
            throw new MalformedDocumentException(what + " has a % that two hexadecimal digits do not follow");
        }
    }

    static Logins.Origin origin(Request request) {
        return new Logins.Origin(
                ClientAddress.orLoopback(request.getRequest().getConnection()),
                request.isSecure(),
                ClientCertificates.of(request.getRequest()));
    }

    /** Converts each failure to a status with a text, which clients show. */
    static CompletionStage<Response> answer(Supplier<CompletableFuture<Response>> action) {
        return answer(ApiVersion.V1, action);
    }

    /** The same in the format of a version. */
    static CompletionStage<Response> answer(ApiVersion version, Supplier<CompletableFuture<Response>> action) {
        return completedFuture(action)
                .thenCompose(Supplier::get)
                .exceptionally(failure -> version.refusal(NacosException.of(failure)));
    }

    static Response text(int status, String text) {
        byte[] body = text.getBytes(UTF_8);
        return Response.status(status)
                .type("text/plain;charset=UTF-8")
                .header("X-Content-Type-Options", "nosniff")
                .header("Content-Length", body.length)
                .entity(body)
                .build();
    }

    /** @param fields writes the fields of an object */
    static Response json(Json.Writing fields) {
        return json(NacosJson.object(fields));
    }

    static Response json(byte[] document) {
        return Response.ok(document, "application/json;charset=UTF-8")
                .header("Content-Length", document.length)
                .build();
    }
}
