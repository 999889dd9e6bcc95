package io.rollcall.server.cli.why;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Explains in sentences what one node knows of an instance now. */
final class InstanceStory {
    private InstanceStory() {}

    /**
     * Explains why the node lists the instance, and until when.
     *
     * @param protection what self-preservation holds
     */
    static List<String> ofKnown(InstanceKey key, InstanceFacts facts, JsonNode protection, Instant now) {
        List<String> story = new ArrayList<>();
        String registered = "registered " + PrintedText.time(Duration.between(facts.registeredAt(), now)) + " ago";
        if (facts.isPersistent()) {
            story.add("It is a persistent entry, " + registered + ". It stays until somebody removes it.");
            InstanceFacts.text(facts.document().path("check"), "says")
                    .ifPresent(says -> story.add("The registry's health check says: " + says + "."));
        } else if (facts.isHeld()) {
            story.add("It has not renewed for " + PrintedText.time(facts.sinceRenewal())
                    + ", and its lease has expired. It is still listed: " + holder(key, protection) + ".");
        } else if (facts.vouchedBy().isPresent()) {
            story.add("It was " + registered + ". Node " + facts.vouchedBy().get() + " keeps its lease, and listed it "
                    + PrintedText.time(facts.sinceRenewal()) + " ago.");
        } else {
            story.add("It was " + registered + " and renewed " + PrintedText.time(facts.sinceRenewal())
                    + " ago. Without another renewal, it expires in " + PrintedText.time(facts.leaseLeft()) + ".");
        }
        if (facts.listed().path("onlyThroughEureka").asBoolean()) {
            story.add("It renews at a Eureka server, which passes the renewals on.");
        }
        return story;
    }

    /** Returns the reason for which the node holds the instance. */
    private static String holder(InstanceKey key, JsonNode protection) {
        for (JsonNode silent : protection.path("silentNodes")) {
            for (JsonNode held : silent.path("held")) {
                if (held.path("id").asText().equals(key.id())
                        && held.path("app").asText().equals(key.app())) {
                    return silent.path("reason").asText();
                }
            }
        }
        return protection.path("reason").asText("self-preservation held it a moment ago");
    }

    /** Explains why a node may lack an instance that others list. */
    static List<String> ofMissing(JsonNode cluster) {
        List<String> story = new ArrayList<>();
        story.add("It is not listed.");
        for (JsonNode node : cluster.path("nodes")) {
            if (node.path("hidden").asInt() > 0) {
                story.add("Node " + node.path("name").asText() + " is silent, and "
                        + node.path("hidden").asInt() + " of its instances are hidden. This may be one of them.");
            }
        }
        for (JsonNode missing : cluster.at("/mesh/missing")) {
            story.add("The link to " + missing.path("what").asText()
                    + " is missing, so an instance that registered there may be unknown here. Look at "
                    + missing.path("look").asText() + ".");
        }
        return story;
    }

    /** Says if the node remembers nothing. Nothing is to be said otherwise. */
    static List<String> ofMemory(JsonNode history, Instant now) {
        if (history.isMissingNode()) {
            return List.of("This node does not say what happened: its release is too old, or it stopped just now.");
        }
        return history.path("events").isEmpty()
                ? List.of("This node remembers nothing of it. It started "
                        + PrintedText.time(Duration.between(
                                Instant.parse(history.path("since").asText()), now))
                        + " ago.")
                : List.of();
    }
}
