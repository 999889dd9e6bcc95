package io.rollcall.server.cli.setup;

import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        return yaml(
                node, plan, plan.each(PlannedNode::raftMember), lines(Map.of(Keys.ACCESS_STRICT_VIPS.name(), "true")));
    }

    /** @param others the lines of all keys except {@link #OWN_KEYS} */
    static String yaml(PlannedNode node, SetupPlan plan, String members, List<String> others) {
        Map<String, String> settings = new LinkedHashMap<>();
        // A node may be called null, which YAML reads as no value.
        settings.put(Keys.NAME.name(), "\"" + node.name() + "\"");
        settings.put(Keys.BIND.name(), node.bind());
        settings.put(Keys.PORT.name(), Integer.toString(node.port()));
        settings.put(Keys.DATA_DIR.name(), Keys.DATA_DIR_BESIDE_FILE);
        settings.put(Keys.ACCESS_FILE.name(), ACCESS);

        settings.put(Keys.TLS_KEY_FILE.name(), KEY);
        settings.put(Keys.TLS_CERTIFICATES_FILE.name(), CERTIFICATE);
        List<String> lines = new ArrayList<>(lines(settings));
        if (plan.isCluster()) {
            lines.addAll(clusterLines(node, plan, members));
        }
        lines.addAll(others);
        return "# Start the node in this directory: the paths are relative to it.\n" + String.join("\n", lines) + "\n";
    }

    /** The lines that a single node lacks. */
    static List<String> clusterLines(PlannedNode node, SetupPlan plan, String members) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(Keys.TLS_TRUSTED_FILE.name(), TRUSTED);
        settings.put(Keys.PEERS.name(), plan.each(PlannedNode::url));
        settings.put(Keys.CLUSTER_SECRET_FILE.name(), CLUSTER_SECRET);
        settings.put(Keys.RAFT_MEMBERS.name(), members);
        // On many machines the node's own name leads to a loopback address.
        settings.put(Keys.RAFT_BIND.name(), node.bind());
        settings.put(Keys.RAFT_KEY_FILE.name(), RAFT_KEY);
        settings.put(Keys.RAFT_CERTIFICATES_FILE.name(), RAFT_CERTIFICATE);
        settings.put(Keys.RAFT_TRUSTED_FILE.name(), RAFT_TRUSTED);
        return lines(settings);
    }

    private static List<String> lines(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + ": " + setting.getValue())
                .toList();
    }
}
