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

    /**
     * Returns the instance marked as a copy. All export processes use the same mark, so their copies are equal and
     * Nacos lists them only once.
     */
    public static NacosInstance copyOf(NacosInstance original, boolean ephemeral) {
        Map<String, String> metadata = new TreeMap<>(original.metadata());
        metadata.put(KEY, "true");
        // Earlier releases that read Nacos as a remote recognize a copy only by ORIGIN. KEY is needed too, because a
        // node's Nacos port drops ORIGIN.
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
