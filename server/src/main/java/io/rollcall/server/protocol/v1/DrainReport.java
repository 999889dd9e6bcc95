package io.rollcall.server.protocol.v1;

import io.rollcall.replication.wire.PeerAnswer.Watching;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.registry.watch.DeliveryTracker;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** The answer to a drain request: the clients of each node, and how many still lack the change. */
final class DrainReport {
    private DrainReport() {}

    static Response response(DeliveryTracker.Report report) {
        List<Watching> answers =
                report.nodes().values().stream().flatMap(Optional::stream).toList();
        return JsonResponse.of(json -> {
            json.writeBooleanField("complete", report.complete());
            json.writeNumberField("watchers", sum(answers, Watching::watchers));
            json.writeNumberField("behind", sum(answers, Watching::behind));
            json.writeNumberField("pollers", sum(answers, Watching::pollers));
            json.writeNumberField(
                    "slowestPollMillis",
                    answers.stream()
                            .mapToLong(one -> one.slowestPoll().toMillis())
                            .max()
                            .orElse(0));
            JsonResponse.writeObjects(json, "nodes", report.nodes().entrySet(), node -> {
                Optional<Watching> said = node.getValue();
                json.writeStringField("name", node.getKey());
                json.writeStringField(
                        "state", said.map(one -> one.state().name()).orElse("UNANSWERED"));
                json.writeNumberField("watchers", said.map(Watching::watchers).orElse(0));
                json.writeNumberField("behind", said.map(Watching::behind).orElse(0));
                json.writeNumberField("pollers", said.map(Watching::pollers).orElse(0));
            });
        });
    }

    private static int sum(List<Watching> answers, ToIntFunction<Watching> number) {
        return answers.stream().mapToInt(number).sum();
    }
}
