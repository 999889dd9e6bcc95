package io.rollcall.server.platform.config;

import io.rollcall.raft.model.Member;
import io.rollcall.server.platform.network.AllowList;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/** The gaps in the protection of a node that other machines can reach. Only {@code insecure} permits that. */
public final class Exposure {
    private Exposure() {}

    /** Returns one clause for each gap, with the key that closes it. */
    public static List<String> gaps(Config config) {
        List<String> gaps = new ArrayList<>();
        if (config.get(Keys.ACCESS_FILE).isEmpty()) {
            gaps.add("anyone may change the registry (no access.file)");
        } else if (config.get(Keys.ACCESS_ANONYMOUS).equals("all")) {
            gaps.add("clients without credentials may do everything (access.anonymous: all)");
        }
        if (config.get(Keys.TLS_KEY_FILE).isEmpty()) {
            gaps.add("others in the network can read passwords and data (no tls.key-file)");
        } else if (!config.get(Keys.TLS_REQUIRED)) {
            gaps.add("clients may send passwords over plain HTTP (tls.required: false)");
        }
        List<Member> members = config.get(Keys.RAFT_MEMBERS);
        boolean raft = members.size() > 1 && !members.stream().allMatch(Member::isLoopback);
        if (raft && config.get(Keys.RAFT_KEY_FILE).isEmpty()) {
            gaps.add("anyone who reaches the Raft port may write to the log (no raft.tls-key-file)");
        }
        return gaps;
    }

    /** Throws {@link InvalidConfigException} if the node has gaps that {@code insecure} does not permit. */
    static void requirePermitted(Config config, InetAddress bind) {
        List<String> gaps = config.get(Keys.INSECURE) || bind.isLoopbackAddress() ? List.of() : gaps(config);
        if (gaps.isEmpty()) {
            return;
        }
        String reached = "bind: " + config.get(Keys.BIND) + " can be reached by others";
        if (config.get(Keys.ACCESS_FILE).isPresent()
                || config.get(Keys.TLS_KEY_FILE).isPresent()) {
            throw new InvalidConfigException(
                    reached + ", and " + String.join("; ", gaps) + "; close this, or permit it with --insecure");
        }
        String host = bind.isAnyLocalAddress() ? "HOST" : config.get(Keys.BIND);
        throw new InvalidConfigException(reached + "; 'rollcall init a=" + host
                + "' writes certificates and passwords, or --insecure admits all clients");
    }

    /**
     * Returns {@code health.allow}, with its default filled in. That has {@code loopback} only at a lone, open node without
     * signs of a proxy. Each client of a local proxy calls from loopback, and a peer would check its own loopback.
     */
    public static AllowList allowedTargets(Config config) {
        boolean isLocal = config.get(Keys.PEERS).isEmpty()
                && config.get(Keys.ACCESS_FILE).isEmpty()
                && config.get(Keys.CONTEXT_PATH).isEmpty()
                && config.get(Keys.BROWSER_ORIGINS).isEmpty();
        return config.get(Keys.HEALTH_ALLOW)
                .orElseGet(() -> AllowList.parse(isLocal ? "loopback, registrar" : "registrar, operator"));
    }
}
