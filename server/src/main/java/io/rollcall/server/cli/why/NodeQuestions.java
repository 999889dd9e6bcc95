package io.rollcall.server.cli.why;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.ClusterDocument;
import io.rollcall.server.protocol.v1.document.HistoryDocument;
import io.rollcall.server.protocol.v1.document.ProtectionDocument;
import io.rollcall.server.protocol.v1.why.InstanceFacts;
import io.rollcall.server.protocol.v1.why.InstanceStory;
import io.rollcall.server.protocol.v1.why.NodeFindings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks one node what it knows of an instance. */
final class NodeQuestions {
    private NodeQuestions() {}

    static NodeFindings findings(InstanceClient instance, Instant now) {
        NodeClient node = instance.node();
        ClusterDocument cluster = node.get("cluster", ClusterDocument.class);
        Optional<InstanceFacts> facts = instance.isKnown() ? Optional.of(instance.facts()) : Optional.empty();
        HistoryDocument history = history(node, instance.path());
        List<String> story = new ArrayList<>(
                facts.isPresent()
                        ? InstanceStory.ofKnown(
                                instance.key(), facts.get(), node.get("protection", ProtectionDocument.class), now)
                        : InstanceStory.ofMissing(cluster));
        story.addAll(InstanceStory.ofMemory(history, now));
        String unknown = facts.isPresent()
                ? ""
                : new KnownNames(node).unknownInstance(instance.key()).getMessage();
        return new NodeFindings(
                Words.printable(cluster.node()),
                facts,
                unknown,
                history,
                story.stream().map(Words::printable).toList());
    }

    /** Asks for the history below a path. Returns null for nodes of earlier releases. */
    static @Nullable HistoryDocument history(NodeClient node, String path) {
        try {
            return node.get(path + "/history", HistoryDocument.class);
        } catch (CommandFailedException failed) {
            if (failed.exitCode() == CommandFailedException.REFUSED) {
                throw failed;
            }
            return null;
        }
    }
}
