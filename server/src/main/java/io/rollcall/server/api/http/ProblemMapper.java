package io.rollcall.server.api.http;

import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.memory.NoRoomException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.lang.annotation.Annotation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts each exception of a resource to a status and a problem document. */
public final class ProblemMapper implements ExceptionMapper<Throwable>, ContainerResponseFilter {
    private static final Logger log = LoggerFactory.getLogger(ProblemMapper.class);

    @Override
    public Response toResponse(Throwable thrown) {
        if (thrown instanceof InvalidInstanceException
                || thrown instanceof MalformedDocumentException
                || thrown instanceof InvalidConfigException) {
            return Problem.badRequest(String.valueOf(thrown.getMessage())).response();
        }
        if (thrown instanceof ProblemException refused) {
            return refused.problem().response();
        }
        if (thrown instanceof NoRoomException refused) {
            return Problem.overloaded(refused.getMessage()).response();
        }
        if (thrown instanceof WebApplicationException known) {
            return known(known.getResponse());
        }
        log.error("a request failed on a fault of this server; please report it", thrown);
        return Problem.internal().response();
    }

    /** Adds a problem document to a 400 that Jersey sends without a mapper, for headers that it cannot parse. */
    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getStatus() == 400 && !response.hasEntity()) {
            Response problem = known(Response.status(400).build());
            response.setEntity(problem.getEntity(), new Annotation[0], problem.getMediaType());
        }
    }

    private static Response known(Response refusal) {
        Response.StatusType status = refusal.getStatusInfo();
        String allow = refusal.getHeaderString("Allow");
        String detail = switch (status.getStatusCode()) {
            case 404 -> "there is nothing at this path";
            case 405 -> "this path takes " + String.valueOf(allow).replace(",", ", ");
            case 400 -> "a header or a parameter cannot be read";
            case 503 -> "there was no response in time; whether it was done is not known";
            default -> "the request cannot be served as it is";
        };
        Response problem = Problem.ofStatus(status.getStatusCode(), status.getReasonPhrase(), detail)
                .response();
        return allow == null
                ? problem
                : Response.fromResponse(problem).header("Allow", allow).build();
    }
}
