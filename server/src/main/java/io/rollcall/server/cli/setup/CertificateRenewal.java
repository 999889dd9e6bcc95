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

    List<String> newNames() {
        return renewed.nodes().stream()
                .map(PlannedNode::name)
                .filter(name -> !before.has(name))
                .toList();
    }

    /**
     * Plans the directories of the new nodes. These nodes get only certificates if one has a directory already, or if the
     * CA of a cluster's Raft port is missing.
     */
    Optional<Addition> addition() {
        boolean lacksRaftAuthority = !Authorities.areForCluster(folder);
        if (newNames().isEmpty()
                || newNames().stream().map(folder::resolve).anyMatch(Files::exists)
                || (lacksRaftAuthority && before.isCluster())) {
            return Optional.empty();
        }
        // The same command may change the hosts of an existing node.
        SetupPlan existing = new SetupPlan(all.nodes().subList(0, before.nodes().size()));
        return Optional.of(new Addition(folder, existing, all, lacksRaftAuthority));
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
