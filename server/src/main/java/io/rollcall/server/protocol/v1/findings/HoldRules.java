package io.rollcall.server.protocol.v1.findings;

import static io.rollcall.server.protocol.v1.findings.Sentences.ended;
import static io.rollcall.server.protocol.v1.findings.Sentences.instances;
import static io.rollcall.server.protocol.v1.findings.Sentences.lookAt;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.protocol.v1.document.ProtectionDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Judges the instances that a node lists although they do not renew. */
public final class HoldRules {
    /** Why a node holds instances while its protection is not active. */
    public static final String SILENT_ROUTE = "the renewals may go to a silent node";

    private HoldRules() {}

    static List<Finding> of(String node, ProtectionDocument protection) {
        List<Finding> found = new ArrayList<>();
        if (protection.active() || !protection.held().isEmpty()) {
            found.add(selfPreservation(
                    node, protection.held().size(), Objects.toString(protection.reason(), SILENT_ROUTE)));
        }
        for (ProtectionDocument.SilentNode silent : protection.silentNodes()) {
            found.add(silentNode(node, silent.node(), silent.held().size(), silent.since(), silent.until()));
        }
        return found;
    }

    public static Finding selfPreservation(String node, int held, String reason) {
        return Finding.problem(
                ended("Self-preservation at node " + node + " holds " + instances(held) + " without renewals: "
                        + reason),
                "Check the network of their clients. rollcall ls APP marks them as held. If they are gone, rollcall evict removes them.");
    }

    /**
     * Reports that one node holds the instances of a silent node. The text names both, because either may be at fault.
     * Times are in ISO 8601.
     */
    public static Finding silentNode(String holder, String node, int held, String since, String until) {
        return Finding.problem(
                "For node " + holder + ", node " + node + " has been silent since " + since + ". Node " + holder
                        + " holds " + instances(held) + " of it until " + until
                        + ", because clients may still use it or wait for it.",
                lookAt("the link between both nodes, and whether node " + node + " runs")
                        + " If the instances are gone, rollcall evict removes them.");
    }
}
