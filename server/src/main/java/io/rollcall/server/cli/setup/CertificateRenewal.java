package io.rollcall.server.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * New keys and certificates for nodes, signed by the authorities of {@link Setup#create}.
 *
 * @param folder the one that {@link Setup#create} has written
 * @param renewed the nodes that get certificates
 * @param all all nodes from then on
 */
public record CertificateRenewal(Path folder, SetupPlan before, SetupPlan renewed, SetupPlan all) {
    /**
     * Reads the plan of a folder, and changes it.
     *
     * @param changed nodes that have other hosts than before, or are new; if there are none, all nodes are renewed
     */
    public static CertificateRenewal plan(Path folder, List<String> changed) {
        SetupPlan before = SetupPlan.read(folder);
        SetupPlan renewed = changed.isEmpty() ? before : before.parseChanges(changed);
        return new CertificateRenewal(folder, before, renewed, before.with(renewed.nodes()));
    }

    /** Returns the nodes that are new to a cluster, and so need more than certificates, unless they have folders. */
    public Optional<Addition> addition() {
        Addition addition = new Addition(folder, before, all);
        boolean isNeeded = !addition.added().isEmpty()
                && addition.added().stream().noneMatch(node -> Files.exists(folder.resolve(node.name())));
        return isNeeded && Authorities.areForCluster(folder) ? Optional.of(addition) : Optional.empty();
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
