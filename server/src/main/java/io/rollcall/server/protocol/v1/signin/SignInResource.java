package io.rollcall.server.protocol.v1.signin;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.SignInDocuments;
import io.rollcall.server.api.http.RequestBodies;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.access.Authentication;
import io.rollcall.server.platform.access.Credentials;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.http.guard.ClientAddress;
import io.rollcall.server.platform.http.guard.LoginChallenge;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Serves the two steps of a sign-in: it tells the client the provider's URL, and later exchanges the provider's code
 * for a token. A node keeps no state between the steps, so any node can answer either.
 */
@Path("api/v1/login")
public final class SignInResource {
    private static final String REQUEST = "POST /api/v1/login";

    /** The longest sign-in token. It leaves room for a browser's other headers within the limit of 8 KiB. */
    private static final int LONGEST_TOKEN = 6_000;

    private final Optional<CodeExchange> exchange;
    private final @Nullable AccessControl access;
    private final Executor responses;
    private final boolean needsTls;

    public SignInResource(NodeContext node) {
        exchange = node.issuers()
                .flatMap(issuers -> issuers.signIn()
                        .map(source -> new CodeExchange(
                                issuers, source, node.environment().wall())));
        access = node.access();
        needsTls = node.config().needsTls();
        responses = node.http().workers().executor(WorkerPool.RESPONSES);
    }

    @GET
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS)
    public Response provider(@Context Request request) {
        return Documents.response(new SignInDocuments.Provider(exchange(request).authorizationUrl()));
    }

    @POST
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS)
    public CompletionStage<Response> redeem(@Context Request request, byte[] body) {
        InetAddress address = ClientAddress.orLoopback(request.getRequest().getConnection());
        return exchange(request)
                .redeem(code(request, body), address)
                .handleAsync(
                        (proof, failure) -> failure == null
                                ? admit(proof, address)
                                : refuse(new AuditLog.Sender(address, ""), problem(failure)),
                        responses);
    }

    private CodeExchange exchange(Request request) {
        // Check for TLS here, because HttpsGate skips routes that need no login.
        if (needsTls && !request.isSecure()) {
            throw new ProblemException(ProblemCode.TLS_REQUIRED, "this port speaks TLS: use https");
        }
        return exchange.orElseThrow(() -> new ProblemException(
                ProblemCode.NO_SIGN_IN,
                "this node has no sign-in; it needs an entry with sign-in= in the setting issuers"));
    }

    /**
     * Returns the access control. It always exists during a sign-in, because a node with the setting {@code issuers}
     * must have an access file.
     */
    private AccessControl access() {
        return Objects.requireNonNull(access);
    }

    private static SignInDocuments.Code code(Request request, byte[] body) {
        RequestBodies.requireJson(request);
        JsonNode json;
        try {
            json = Documents.parse(RequestBodies.document(request, body));
        } catch (IOException malformed) {
            // Do not pass on the parser's message, because it may quote the authorization code.
            throw ProblemException.badRequest("the body is not JSON");
        }
        return new SignInDocuments.Code(
                text(json, "code", 1, 8_192), text(json, "verifier", 43, 128), text(json, "redirectUri", 1, 2_048));
    }

    private static String text(JsonNode json, String field, int shortest, int longest) {
        String text = json.path(field).textValue();
        if (text == null || text.length() < shortest || text.length() > longest) {
            throw ProblemException.badRequest(
                    field + " must be a string of " + shortest + " to " + longest + " characters");
        }
        return text;
    }

    private Response admit(Proof proof, InetAddress address) {
        Credentials credentials = access().credentials();
        Authentication authentication = credentials.proofs().checkSignIn(proof);
        if (authentication instanceof Authentication.RefusedProof refused) {
            return refuse(
                    new AuditLog.Sender(address, refused.name()),
                    new Problem(ProblemCode.NOT_ALLOWED, refused.cause()));
        }
        AuditLog.Sender person = new AuditLog.Sender(
                address,
                ((Authentication.Known) authentication).login().identity().name());
        String token = credentials.signInToken(proof);
        if (token.length() > LONGEST_TOKEN) {
            return refuse(
                    person,
                    new Problem(
                            ProblemCode.NOT_ALLOWED,
                            "too many values of '" + person.name()
                                    + "' match the access file for one token; use fewer groups or narrower conditions"));
        }
        access().audit().changed(person, REQUEST, "signed in until " + proof.end());
        return Documents.response(
                new SignInDocuments.SignedIn(token, person.name(), proof.end().toString()));
    }

    private static Problem problem(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof ProblemException refused) {
            return refused.problem();
        }
        throw new CompletionException(cause);
    }

    private Response refuse(AuditLog.Sender sender, Problem problem) {
        access().audit().refused(sender, REQUEST, problem.status(), problem.detail());
        return Response.fromResponse(problem.response())
                .header(LoginChallenge.HEADER, problem.status() == 401 ? LoginChallenge.TOKEN : null)
                .build();
    }
}
