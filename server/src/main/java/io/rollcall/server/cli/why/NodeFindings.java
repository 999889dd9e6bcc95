package io.rollcall.server.cli.why;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.InstanceFacts;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.protocol.v1.document.ClusterDocument;
import io.rollcall.server.protocol.v1.document.HistoryDocument;
import io.rollcall.server.protocol.v1.document.ProtectionDocument;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one node knows of an instance.
 *
 * @param facts empty if the node does not list it
 * @param unknown says that the node does not list it, with a name that was probably meant; empty if it does
 * @param history what it remembers; null if it cannot say
 * @param story what it knows now, in sentences
 */
record NodeFindings(
        String node,
        Optional<InstanceFacts> facts,
        String unknown,
        @Nullable HistoryDocument history,
        List<String> story) {
    static NodeFindings ask(InstanceClient instance, Instant now) {
        NodeClient node = instance.node();
        ClusterDocument cluster = node.get("cluster", ClusterDocument.class);
        Optional<InstanceFacts> facts =
                instance.isKnown() ? Optional.of(InstanceFacts.ask(instance)) : Optional.empty();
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
                PrintedText.printable(cluster.node()),
                facts,
                unknown,
                history,
                story.stream().map(PrintedText::printable).toList());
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
