package io.rollcall.server.protocol.nacos.mapping;

import io.rollcall.client.model.Destination;
import java.util.Map;
import java.util.TreeMap;

/** The metadata that marks an instance at a Nacos server as a copy from {@code rollcall export}. */
public final class CopyMark {
    public static final String KEY = "rollcall.copy";

    private CopyMark() {}

    public static boolean isIn(Map<String, String> metadata) {
        return metadata.containsKey(KEY);
    }

    /** The mark does not name the process. Nacos lists equal instances once, so two commands add no duplicates. */
    public static NacosInstance copyOf(NacosInstance original, boolean ephemeral) {
        Map<String, String> metadata = new TreeMap<>(original.metadata());
        metadata.put(KEY, "true");
        // Remotes of earlier releases skip only this mark. It cannot be the only one, because a node's Nacos port drops
        // it.
        metadata.put(Destination.ORIGIN, "export");
        return new NacosInstance(
                original.ip(),
                original.port(),
                original.cluster(),
                original.weight(),
                original.healthy(),
                original.enabled(),
                ephemeral,
                metadata);
    }
}
