package io.rollcall.server.diagnosis.why;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.compose.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains in sentences what one node knows of an instance now. */
public final class InstanceStory {
    private InstanceStory() {}

    /**
     * Explains why the node lists the instance, and until when.
     *
     * @param protection what self-preservation holds
     */
    public static List<String> ofKnown(
            InstanceKey key,
            InstanceFacts facts,
            ProtectionDocument protection,
            @Nullable HistoryDocument history,
            Instant now) {
        List<String> story = new ArrayList<>();
        String registered = "registered " + facts.registeredWhen(history, now);
        Optional<String> origin = Borrowed.origin(facts.listed());
        if (Origin.isPod(facts.listed().metadata())) {
            return List.of("It " + Origin.POD_ADVICE + ".");
        }
        if (origin.isPresent()) {
            return List.of("It was " + registered + " in " + origin.get() + ", and can be changed only there.");
        }
        if (facts.listed().isPersistent()) {
            story.add("It is a persistent entry, " + registered + ". It stays until it is deregistered.");
            facts.check()
                    .ifPresent(says ->
                            story.add((facts.checkCannotRun() ? "Its health check " : "Health check: ") + says + "."));
        } else if (facts.listed().remembered()) {
            story.add("It is " + facts.whyRemembered() + ".");
        } else if (facts.listed().held()) {
            story.add(HoldWords.of(facts.listed())
                    .map(words -> "It " + words + ".")
                    .orElseGet(() -> ofHeld(key, facts, protection)));
            if (facts.listed().skipped()) {
                boolean isProbed =
                        HoldReason.UNREACHABLE.name().equals(facts.listed().holdReason());
                story.add("Callers get it as UNKNOWN until it sends a heartbeat or registers"
                        + (isProbed ? ", or its port accepts." : "."));
            }
            Optional.ofNullable(facts.document().stillOffered()).ifPresent(story::add);
        } else if (facts.vouchedBy().isPresent()) {
            story.add("It was " + registered + ". Node " + facts.vouchedBy().get() + " keeps its lease, and listed it "
                    + Words.time(facts.listed().sinceRenewal()) + " ago.");
        } else {
            story.add("It was " + registered + ", and sent a heartbeat "
                    + Words.time(facts.listed().sinceRenewal()) + " ago. Without another one, it expires in "
                    + Words.time(facts.listed().leaseLeft()) + ".");
        }
        if (facts.isFromNacos()) {
            story.add(
                    "A Nacos client registered it."
                            + (facts.listed().isPersistent()
                                    ? ""
                                    : " The lease is renewed by the client's heartbeats, or while its gRPC connection is open."));
        }
        if (facts.listed().onlyThroughEureka()) {
            story.add("It sends its heartbeats to a Eureka server, which passes them on.");
        }
        return Collections.unmodifiableList(story);
    }

    private static String ofHeld(InstanceKey key, InstanceFacts facts, ProtectionDocument protection) {
        var name = new ProtectionDocument.Held(key.app(), key.id());
        String kept =
                "lease has expired. It is still " + (facts.document().hiddenBy() == null ? "listed: " : "stored: ");
        Optional<String> silence = protection.silentNodes().stream()
                .filter(silent -> silent.held().contains(name))
                .map(ProtectionDocument.SilentNode::reason)
                .findFirst();
        if (facts.vouchedBy().isPresent()) {
            return "Its " + kept
                    + silence.orElse("it is held by node " + facts.vouchedBy().get()) + ".";
        }
        String otherwise =
                protection.held().contains(name) ? HoldWords.SILENT_ROUTE : "self-preservation held it a moment ago";
        return "It has sent no heartbeat for " + Words.time(facts.listed().sinceRenewal()) + ", and its " + kept
                + silence.orElse(Objects.toString(protection.reason(), otherwise)) + ".";
    }

    /** Explains why a node may lack an instance that others list. */
    public static List<String> ofMissing(ClusterDocument cluster) {
        List<String> story = new ArrayList<>();
        story.add("It is not listed.");
        for (ClusterDocument.Node node : cluster.nodes()) {
            if (node.hidden() > 0) {
                story.add("Node " + node.name() + " is silent or has stopped, and " + node.hidden()
                        + " of its instances are hidden. This may be one of them.");
            }
        }
        for (ClusterReport.Missing missing : cluster.mesh().missing()) {
            story.add("The link to " + missing.what()
                    + " is missing, so an instance that registered there may be unknown here. Look at "
                    + missing.hint() + ".");
        }
        return story;
    }

    /** Returns a sentence if the node has no events of the instance. */
    public static List<String> ofMemory(@Nullable HistoryDocument history, Instant now) {
        if (history == null) {
            return List.of("This node gave no history: its release is too old, or it has just stopped.");
        }
        return history.events().isEmpty()
                ? List.of("This node has recorded no event of it. The node started "
                        + Words.time(Duration.between(Instant.parse(history.since()), now))
                        + " ago.")
                : List.of();
    }
}
