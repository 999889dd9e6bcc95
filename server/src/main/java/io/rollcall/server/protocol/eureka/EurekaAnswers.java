package io.rollcall.server.protocol.eureka;

import io.rollcall.server.api.http.Refusals;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.registry.Outcome;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;

/**
 * Converts the outcome of a change to Eureka's answer, for resources and fast paths alike. Successes and 404 have no
 * body, because clients would try to parse one.
 */
final class EurekaAnswers {

    static final Reply.Whole OK = Reply.empty(200);
    static final Reply.Whole REGISTERED = Reply.empty(204);

    private static final Reply.Whole NOT_FOUND = Reply.empty(404);

    private EurekaAnswers() {}

    /** @param outcome not pending */
    static Reply.Whole reply(Outcome outcome, Reply.Whole success) {
        if (outcome instanceof Outcome.Refused refused) {
            return problem(refused).reply();
        }
        return outcome.isSuccess() ? success : NOT_FOUND;
    }

    /** @param outcome not pending */
    static Response response(Outcome outcome, int success) {
        return outcome instanceof Outcome.Refused refused
                ? problem(refused).response()
                : Response.status(outcome.isSuccess() ? success : 404).build();
    }

    static CompletionStage<Response> onceSettled(Outcome outcome, int success) {
        return outcome.settled().thenApply(settled -> response(settled, success));
    }

    /** To Eureka's clients, 409 means that the body has a newer instance. */
    private static Problem problem(Outcome.Refused refused) {
        return refused.reason() == Outcome.Reason.WRONG_MODE
                ? Problem.badRequest(refused.why())
                : Refusals.problem(refused);
    }
}
