package io.rollcall.server.diagnosis.findings;

import static io.rollcall.server.diagnosis.findings.Sentences.instances;
import static io.rollcall.server.platform.logging.Words.ended;

import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.diagnosis.why.HoldWords;
import io.rollcall.server.feature.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Judges the instances that a node lists although they do not renew. */
public final class HoldRules {
    private HoldRules() {}

    static List<Finding> of(String node, ProtectionDocument protection) {
        List<Finding> found = new ArrayList<>();
        if (protection.active() || !protection.held().isEmpty()) {
            found.add(selfPreservation(
                    node, protection.held().size(), Objects.toString(protection.reason(), HoldWords.SILENT_ROUTE)));
        }
        for (ProtectionDocument.SilentNode silent : protection.silentNodes()) {
            found.add(silentNode(node, silent.node(), silent.held().size(), silent.until(), silent.reason()));
        }
        return found;
    }

    public static Finding selfPreservation(String node, int held, String reason) {
        return Finding.problem(
                ended("Self-preservation at node " + node + " holds " + instances(held) + " without heartbeats: "
                        + reason),
                advice("the network of their clients"));
    }

    /**
     * Reports that one node holds the instances of a silent or stopped node. The text names both, because either may be at fault.
     * The time is in ISO 8601.
     */
    public static Finding silentNode(String holder, String node, int held, String until, String reason) {
        return Finding.problem(
                ended("Node " + holder + " holds " + instances(held) + " of node " + node + " until " + until + ": "
                        + reason),
                advice(
                        holder.equals(node)
                                ? "the network of their clients"
                                : "the network of their clients, whether node " + node + " runs, and the links to it"));
    }

    /** Instances that have crashed look the same as those behind a network fault, so the advice names both. */
    private static String advice(String suspects) {
        return "See whether the instances still run; rollcall ls APP marks them as held. If they have crashed, start them, or remove them with rollcall evict. If they run, check "
                + suspects + ".";
    }
}
