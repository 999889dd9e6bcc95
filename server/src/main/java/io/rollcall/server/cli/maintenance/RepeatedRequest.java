package io.rollcall.server.cli.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.maintenance.documents.MaintenanceDocument;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.State;
import io.rollcall.server.platform.http.reply.ProblemCode;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Repeats a maintenance request while the node waits, and while no node answers. */
record RepeatedRequest(NodeClient node, Console console, MaintenanceReport report) {
    private static final Duration DEFAULT_LIMIT = Duration.ofMinutes(10);

    /** The limit until the first answer. It outlasts a restart, but a wrong URL does not block a script for long. */
    private static final Duration FIRST_ANSWER_LIMIT = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    JsonNode preview(RequestPath query) {
        return send(query.withFlag("dry-run", true));
    }

    /**
     * Returns the final answer, or the last one at the time-out. Its field {@code changed} covers all requests.
     *
     * @param repetition replaces {@code first} once a node has accepted that
     * @param wait null for the default
     */
    JsonNode await(RequestPath first, RequestPath repetition, @Nullable Duration wait) {
        RequestPath query = first;
        long start = console.nanos().getAsLong();
        Duration limit = Objects.requireNonNullElse(wait, FIRST_ANSWER_LIMIT);
        // The first short requests show progress early. A slow link needs the longer ones.
        long seconds = 1;
        boolean hasChanged = false;
        while (true) {
            long sentAt = console.nanos().getAsLong();
            long left = Math.max(1, limit.minus(console.since(start)).toSeconds());
            try {
                JsonNode answer = send(query.with("wait", Math.min(seconds, left) + "s"));
                MaintenanceDocument state = node.as(MaintenanceDocument.class, answer);
                limit = wait != null
                        ? wait
                        : Duration.ofSeconds(Math.max(DEFAULT_LIMIT.toSeconds(), 2 * state.delaySeconds()));
                hasChanged |= state.changed();
                if (!state.has(State.WAITING) || console.since(start).compareTo(limit) >= 0) {
                    // A node of release 8 does not say, so it may have changed something.
                    return ((ObjectNode) answer).put("changed", hasChanged || !answer.has("changed"));
                }
                query = repetition;
                seconds = Math.min(2 * seconds, MaintenanceReport.INTERVAL.toSeconds());
                report.printProgress(state, console.since(start), limit);
            } catch (CommandFailedException failed) {
                boolean isBusy = failed.problem() == ProblemCode.OVERLOADED;
                if (failed.exitCode() == CommandFailedException.REFUSED
                        || !(isBusy || failed.problem() == ProblemCode.OTHER)) {
                    throw failed;
                }
                if (isBusy && wait == null && limit.equals(FIRST_ANSWER_LIMIT)) {
                    limit = DEFAULT_LIMIT;
                }
                if (console.since(start).compareTo(limit) >= 0) {
                    throw failed.withMessage(
                            "no node has responded in time, so it is not safe to continue: " + failed.getMessage());
                }
                seconds = 1;
                report.printNoAnswer(failed.getMessage(), console.since(start), limit);
            }
            if (console.since(sentAt).compareTo(PAUSE) < 0) {
                console.sleep(PAUSE);
            }
        }
    }

    private JsonNode send(RequestPath request) {
        return node.postForState(request.text());
    }
}
