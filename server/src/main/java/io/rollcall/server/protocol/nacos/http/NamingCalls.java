package io.rollcall.server.protocol.nacos.http;

import static io.rollcall.server.protocol.nacos.http.HttpRequests.NO_BODY;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.naming.Logins;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.Naming;
import io.rollcall.server.protocol.nacos.naming.Service;
import io.rollcall.server.registry.Caller;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.glassfish.grizzly.http.server.Request;

/**
 * Finds the caller of an HTTP request, and answers its failures. Credentials are parameters, which the access filter does
 * not see. The routes therefore admit anyone, and the registry checks the rights of this caller.
 */
public record NamingCalls(Logins logins, Naming naming) {
    private static final String BASIC = "Basic ";
    private static final String BEARER = "Bearer ";

    /** A request of a known caller. */
    record Call(ApiVersion version, Fields fields, Logins.Admitted login) {
        Caller caller() {
            return login.caller();
        }

        Service service() {
            return Service.parse(fields.text("namespaceId"), fields.text("groupName"), fields.text("serviceName"));
        }

        NacosInstance instance() {
            return NacosJson.read(fields);
        }

        CompletableFuture<Response> okAfter(CompletableFuture<?> change) {
            return change.thenApply(done -> version.ok());
        }
    }

    CompletionStage<Response> answer(Request request, byte[] body, Function<Call, CompletableFuture<Response>> action) {
        return keepAlive(request, body, call -> {
            if (call.caller().hasExpiredToken()) {
                throw new NacosException(NacosException.Code.FORBIDDEN, Identity.EXPIRED);
            }
            return action.apply(call);
        });
    }

    /** Answers a beat or a registration, for which the registry decides on an expired token. */
    CompletionStage<Response> keepAlive(
            Request request, byte[] body, Function<Call, CompletableFuture<Response>> action) {
        ApiVersion version = ApiVersion.of(request);
        return HttpRequests.answer(version, () -> {
            Fields fields = HttpRequests.parameters(request, body);
            return login(request, fields).thenCompose(known -> action.apply(new Call(version, fields, known)));
        });
    }

    /**
     * Node.js clients send name and password with each request, and Armeria a Bearer token. That token counts last,
     * because a proxy may add one of its own.
     */
    private CompletableFuture<Logins.Admitted> login(Request request, Fields fields) {
        Logins.Origin origin = HttpRequests.origin(request);
        String token = Objects.requireNonNullElse(request.getHeader("accessToken"), fields.text("accessToken"));
        if (token.isEmpty() && fields.has("password")) {
            return logins.byPassword(origin, fields.text("username"), fields.text("password"));
        }
        String sent = token.isEmpty() ? bearerToken(request) : token;
        if (sent.isEmpty() && logins.needsNewCertificate(origin)) {
            request.getResponse().setHeader("Connection", "close");
        }
        return logins.byToken(origin, sent);
    }

    private static String bearerToken(Request request) {
        String header = request.getHeader("Authorization");
        return header != null && header.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? header.substring(BEARER.length()).strip()
                : "";
    }

    /** Answers a read that also takes a Basic login. Other routes ignore one, because a proxy may add its own. */
    CompletionStage<Response> withBasicLogin(Request request, Function<Caller, Response> action) {
        String header = Objects.requireNonNullElse(request.getHeader("Authorization"), "");
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return answer(request, NO_BODY, call -> completedFuture(action.apply(call.caller())));
        }
        return HttpRequests.answer(() ->
                logins.byHeader(HttpRequests.origin(request), header).thenApply(known -> action.apply(known.caller())));
    }

    /** Answers a read, if the client may read the namespace of the request. */
    CompletionStage<Response> read(Request request, Function<Call, Response> action) {
        return answer(request, NO_BODY, call -> {
            naming.requireRightToRead(
                    call.caller(), Service.namespace(call.fields().text("namespaceId")));
            return completedFuture(action.apply(call));
        });
    }
}
