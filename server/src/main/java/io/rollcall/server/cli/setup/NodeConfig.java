package io.rollcall.server.cli.setup;

import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Names of the files in the folder of a node, and the configuration that refers to them. */
final class NodeConfig {
    static final String FILE = "rollcall.yaml";
    static final String ACCESS = "access";
    static final String KEY = "key.pem";
    static final String CERTIFICATE = "certificate.pem";
    static final String TRUSTED = "trusted.pem";
    static final String CLUSTER_SECRET = "cluster-secret";
    static final String RAFT_KEY = "raft-key.pem";
    static final String RAFT_CERTIFICATE = "raft-certificate.pem";
    static final String RAFT_TRUSTED = "raft-trusted.pem";

    /** The keys that {@link #yaml} chooses for each node. */
    static final Set<Key<?>> OWN_KEYS = Set.of(
            Keys.NAME,
            Keys.BIND,
            Keys.PORT,
            Keys.ACCESS_FILE,
            Keys.TLS_KEY_FILE,
            Keys.TLS_CERTIFICATES_FILE,
            Keys.TLS_TRUSTED_FILE,
            Keys.PEERS,
            Keys.CLUSTER_SECRET_FILE,
            Keys.RAFT_MEMBERS,
            Keys.RAFT_BIND,
            Keys.RAFT_KEY_FILE,
            Keys.RAFT_CERTIFICATES_FILE,
            Keys.RAFT_TRUSTED_FILE);

    private NodeConfig() {}

    static String yaml(PlannedNode node, SetupPlan plan) {
        return yaml(node, plan, plan.each(PlannedNode::raftMember), List.of(line(Keys.ACCESS_STRICT_VIPS, "true")));
    }

    /** @param others the lines of all keys except {@link #OWN_KEYS} */
    static String yaml(PlannedNode node, SetupPlan plan, String members, List<String> others) {
        List<String> lines = new ArrayList<>();
        // A node may be called null, which YAML reads as no value.
        lines.add(line(Keys.NAME, "\"" + node.name() + "\""));
        lines.add(line(Keys.BIND, node.bind()));
        lines.add(line(Keys.PORT, Integer.toString(node.port())));
        lines.add(line(Keys.DATA_DIR, Keys.DATA_DIR_BESIDE_FILE));
        lines.add(line(Keys.ACCESS_FILE, ACCESS));

        lines.add(line(Keys.TLS_KEY_FILE, KEY));
        lines.add(line(Keys.TLS_CERTIFICATES_FILE, CERTIFICATE));
        if (plan.isCluster()) {
            lines.addAll(clusterLines(node, plan, members));
        }
        lines.addAll(others);
        return "# Start the node in this directory: the paths are relative to it.\n" + String.join("\n", lines) + "\n";
    }

    /** The lines that a single node lacks. */
    static List<String> clusterLines(PlannedNode node, SetupPlan plan, String members) {
        List<String> lines = new ArrayList<>();
        lines.add(line(Keys.TLS_TRUSTED_FILE, TRUSTED));
        lines.add(line(Keys.PEERS, plan.each(PlannedNode::url)));
        lines.add(line(Keys.CLUSTER_SECRET_FILE, CLUSTER_SECRET));
        lines.add(line(Keys.RAFT_MEMBERS, members));
        // On many machines the node's own name leads to a loopback address.
        lines.add(line(Keys.RAFT_BIND, node.bind()));
        lines.add(line(Keys.RAFT_KEY_FILE, RAFT_KEY));
        lines.add(line(Keys.RAFT_CERTIFICATES_FILE, RAFT_CERTIFICATE));
        lines.add(line(Keys.RAFT_TRUSTED_FILE, RAFT_TRUSTED));
        return lines;
    }

    private static String line(Key<?> key, String value) {
        return key.name() + ": " + value;
    }
}
