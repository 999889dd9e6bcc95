package io.rollcall.server.protocol.nacos.http;

import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.naming.ClientKind;
import io.rollcall.server.protocol.nacos.naming.Logins;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;

/** Exchanges a name and a password of the access file for a token. gRPC clients log in here too. */
@Path("nacos")
public record LoginResource(Logins logins) {
    @POST
    @Path("v1/auth/users/login")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> login(@Context Request request, byte[] body) {
        return HttpRequests.answer(() -> {
            Fields fields = HttpRequests.parameters(request, body);
            ClientKind client = ClientKind.ofLogin(request.getHeader("User-Agent"));
            return logins.issue(HttpRequests.origin(request), fields.text("username"), fields.text("password"))
                    .thenApply(token -> HttpRequests.json(json -> {
                        json.writeStringField("accessToken", token);
                        json.writeNumberField(
                                "tokenTtl", logins.loginInterval(client, token).toSeconds());
                    }));
        });
    }

    /** The path of Nacos's documentation. */
    @POST
    @Path("v1/auth/login")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> documentedLogin(@Context Request request, byte[] body) {
        return login(request, body);
    }

    @POST
    @Path("v3/auth/user/login")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> loginOfVersion3(@Context Request request, byte[] body) {
        return login(request, body);
    }
}
