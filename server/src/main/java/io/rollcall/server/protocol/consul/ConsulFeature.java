package io.rollcall.server.protocol.consul;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import java.util.ArrayList;
import java.util.List;

/** A read-only catalog in the format of Consul, on the node's main port. */
public record ConsulFeature() implements Feature {

    private static final Key<Boolean> ENABLED = Key.flag(
                    "consul.enabled",
                    false,
                    "Whether the node serves a read-only Consul catalog. See docs/dns-and-catalog.md.")
            .shared();

    @Override
    public List<Key<?>> keys() {
        return List.of(ENABLED);
    }

    @Override
    public boolean isOn(Config config) {
        return config.get(ENABLED);
    }

    @Override
    public List<Finding> examine(Config config) {
        List<Finding> found = new ArrayList<>();
        found.add(Finding.note("Traefik and fabio take their routes from metadata, so whoever may register in a"
                + " namespace that they read can set any of their routes."));
        if (config.get(Keys.LIMIT_WATCHERS) == 0) {
            found.add(Finding.problem(
                    "limits.watchers is 0, so the Consul catalog responds to each blocking query with 503.",
                    "limits.watchers: " + Keys.LIMIT_WATCHERS.fallback()));
        }
        return found;
    }

    @Override
    public Part open(NodeContext node) {
        return CatalogServer.of(node);
    }
}
