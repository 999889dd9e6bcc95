package io.rollcall.server.cli.why;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.InstanceFacts;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one node knows of an instance.
 *
 * @param facts empty if the node does not list it
 * @param unknown says that the node does not list it, with a name that was probably meant; empty if it does
 * @param history what it remembers; missing if it cannot say
 * @param story what it knows now, in sentences
 */
record NodeFindings(String node, Optional<InstanceFacts> facts, String unknown, JsonNode history, List<String> story) {
    static NodeFindings ask(InstanceClient instance, Instant now) {
        NodeClient node = instance.node();
        JsonNode cluster = node.ask("GET", "cluster");
        Optional<InstanceFacts> facts =
                instance.isKnown() ? Optional.of(InstanceFacts.ask(instance)) : Optional.empty();
        JsonNode history = history(node, instance.path());
        List<String> story = new ArrayList<>(
                facts.isPresent()
                        ? InstanceStory.ofKnown(instance.key(), facts.get(), node.ask("GET", "protection"), now)
                        : InstanceStory.ofMissing(cluster));
        story.addAll(InstanceStory.ofMemory(history, now));
        String unknown = facts.isPresent()
                ? ""
                : new KnownNames(node).unknownInstance(instance.key()).getMessage();
        return new NodeFindings(
                PrintedText.printable(cluster.path("node").asText()),
                facts,
                unknown,
                history,
                story.stream().map(PrintedText::printable).toList());
    }

    /** Asks for the history below a path. It is missing at nodes of earlier releases. */
    static JsonNode history(NodeClient node, String path) {
        try {
            return node.ask("GET", path + "/history");
        } catch (CommandFailedException failed) {
            if (failed.exitCode() == CommandFailedException.REFUSED) {
                throw failed;
            }
            return MissingNode.getInstance();
        }
    }
}
