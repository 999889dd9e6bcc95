package io.rollcall.server.cli.why;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.registry.history.InstanceHistory;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What several nodes list of an application, and which of its instances came and went lately.
 *
 * @param nodes at least one
 * @param failures why others could not be asked
 */
record ApplicationReport(String app, List<Findings> nodes, List<String> failures) implements WhyCommand.Report {
    /**
     * What one node knows.
     *
     * @param history missing if the node cannot say
     * @param story what it lists now, in sentences
     */
    record Findings(String node, int instances, JsonNode history, List<String> story) {
        static Findings ask(NodeClient node, String app, Instant now) {
            String path = "applications/" + NodeClient.path(app);
            Optional<JsonNode> listed = node.find("GET", path).map(found -> found.path("instances"));
            JsonNode history = NodeFindings.history(node, path);
            List<String> story = new ArrayList<>();
            story.add(listed.map(Findings::count)
                    .orElseGet(() -> history.path("events").isEmpty()
                            ? "Check the name: "
                                    + new KnownNames(node)
                                            .unknownApplication(app)
                                            .getMessage()
                                            .replaceFirst("[^?]$", "$0.")
                            : "No instance is listed."));
            story.addAll(InstanceStory.ofMemory(history, now));
            String name = PrintedText.printable(
                    node.ask("GET", "cluster").path("node").asText());
            return new Findings(name, listed.map(JsonNode::size).orElse(0), history, story);
        }

        private static String count(JsonNode instances) {
            int up = 0;
            int held = 0;
            for (JsonNode instance : instances) {
                up += instance.path("status").asText().equals("UP") ? 1 : 0;
                held += instance.path("held").asBoolean() ? 1 : 0;
            }
            return "Instances: " + instances.size() + " listed, " + up + " of them up"
                    + (held == 0 ? "." : ", " + held + " held although the lease has expired.");
        }
    }

    private List<PastEvent> past() {
        List<PastEvent> all =
                PastEvent.merged(nodes.stream().map(Findings::history).toList());
        return all.subList(Math.max(0, all.size() - InstanceHistory.MOST_PER_APPLICATION), all.size());
    }

    @Override
    public boolean isListed() {
        return nodes.stream().anyMatch(node -> node.instances() > 0);
    }

    @Override
    public void print(PrintWriter out) {
        for (Findings node : nodes) {
            out.println(PrintedText.printable(app) + " at node " + node.node() + " now:");
            node.story().forEach(line -> out.println("- " + line));
        }
        List<PastEvent> past = past();
        if (!past.isEmpty()) {
            out.println("What came and went lately:");
            past.forEach(event -> out.println("- " + event.lineWithId()));
            out.println("All about one instance: rollcall why " + PrintedText.argument(app) + " ID");
        }
        failures.forEach(failure -> out.println("Not asked: " + failure));
    }

    @Override
    public ObjectNode json() {
        ObjectNode document = new ObjectMapper().createObjectNode().put("app", app);
        var findings = document.putArray("nodes");
        for (Findings node : nodes) {
            var story = findings.addObject()
                    .put("node", node.node())
                    .put("instances", node.instances())
                    .putArray("story");
            node.story().forEach(story::add);
        }
        var events = document.putArray("events");
        past().forEach(event -> event.write(events.addObject().put("id", event.id())));
        failures.forEach(document.putArray("notAsked")::add);
        return document;
    }
}
