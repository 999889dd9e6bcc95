package io.rollcall.server.protocol.v1;

import io.rollcall.replication.wire.PeerAnswer.Watching;
import io.rollcall.server.protocol.v1.document.Documents;
import io.rollcall.server.protocol.v1.document.DrainDocument;
import io.rollcall.server.registry.watch.DeliveryTracker;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;

/** Sums up what the nodes say about a drain. */
final class DrainReport {
    private DrainReport() {}

    static Response response(DeliveryTracker.Report report) {
        List<Watching> answers =
                report.nodes().values().stream().flatMap(Optional::stream).toList();
        return Documents.response(new DrainDocument(
                report.complete(),
                answers.stream().mapToInt(Watching::watchers).sum(),
                answers.stream().mapToInt(Watching::behind).sum(),
                answers.stream().mapToInt(Watching::pollers).sum(),
                answers.stream()
                        .mapToLong(one -> one.slowestPoll().toMillis())
                        .max()
                        .orElse(0),
                report.nodes().entrySet().stream()
                        .map(node -> node(node.getKey(), node.getValue()))
                        .toList()));
    }

    private static DrainDocument.Node node(String name, Optional<Watching> answer) {
        return answer.map(said -> new DrainDocument.Node(
                        name, said.state().name(), said.watchers(), said.behind(), said.pollers()))
                .orElseGet(() -> new DrainDocument.Node(name, "UNANSWERED", 0, 0, 0));
    }
}
