package io.rollcall.server.cli.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * New keys and certificates for nodes, signed by the authorities of {@link Setup#create}.
 *
 * @param folder the one that {@link Setup#create} has written
 * @param renewed the nodes that get certificates
 * @param all all nodes from then on
 */
public record CertificateRenewal(Path folder, SetupPlan renewed, SetupPlan all) {
    /**
     * Reads the plan of a folder, and changes it.
     *
     * @param changed nodes that have other hosts than before; if there are none, all nodes are renewed
     */
    public static CertificateRenewal plan(Path folder, List<String> changed) {
        SetupPlan before = SetupPlan.read(folder);
        SetupPlan renewed = changed.isEmpty() ? before : before.parseChanges(changed);
        for (PlannedNode node : renewed.nodes()) {
            if (before.nodes().stream().map(PlannedNode::name).noneMatch(node.name()::equals)) {
                throw new IllegalArgumentException(
                        folder + " has no node " + node.name() + "; check the name, or add a node with --add");
            }
        }
        return new CertificateRenewal(folder, renewed, before.with(renewed.nodes()));
    }

    /** Writes and publishes the files of all renewed nodes. */
    public void write(NewFolder target) throws IOException {
        Authorities authorities = Authorities.read(Keytool.ofThisJava(target.work()), folder);
        for (PlannedNode node : renewed.nodes()) {
            authorities.certify(node, target);
        }
        target.publish();
        all.record(folder);
    }
}
