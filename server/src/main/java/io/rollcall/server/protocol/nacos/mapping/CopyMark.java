package io.rollcall.server.protocol.nacos.mapping;

import io.rollcall.client.model.Destination;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The metadata that marks an instance at a Nacos server as a copy from {@code rollcall export}.
 *
 * <p>An edit in Nacos's console stores all metadata for the address, and the next instance there inherits it. So an
 * ephemeral copy also has a mark in its instance id. Nacos generates the id of a persistent copy itself.
 */
public final class CopyMark {
    public static final String KEY = "rollcall.copy";

    static final String ID_SUFFIX = "#" + KEY;

    /** As the value of {@link #KEY}, lets a later export remove a persistent copy. As the origin, announces a marked id. */
    private static final String FOLLOW = "follow";

    private CopyMark() {}

    public static boolean isIn(Map<String, String> metadata) {
        return metadata.containsKey(KEY);
    }

    /**
     * Returns the instance marked as a copy. All export processes use the same mark, so their copies are equal and
     * Nacos lists them only once.
     */
    public static NacosInstance copyOf(NacosInstance original) {
        Map<String, String> metadata = new TreeMap<>(original.metadata());
        metadata.put(KEY, "true");
        // Earlier releases that read Nacos as a remote recognize a copy only by ORIGIN. KEY is needed too, because a
        // node's Nacos port drops ORIGIN.
        metadata.put(Destination.ORIGIN, "export");
        return original.withMetadata(metadata);
    }

    /** Marks a persistent copy as one that {@code --follow} maintains. */
    public static NacosInstance followed(NacosInstance copy) {
        return asFollow(copy, KEY);
    }

    public static boolean isFollowed(NacosInstance listed) {
        return FOLLOW.equals(listed.metadata().get(KEY));
    }

    public static NacosInstance unmarked(NacosInstance instance) {
        Map<String, String> metadata = new LinkedHashMap<>(instance.metadata());
        metadata.remove(KEY);
        metadata.remove(Destination.ORIGIN);
        return instance.withMetadata(metadata);
    }

    /** Announces the marked id in the origin, because a node's Nacos port drops the id and the origin together. */
    static NacosInstance withMarkedId(NacosInstance copy) {
        return asFollow(copy, Destination.ORIGIN);
    }

    /** Adds the marks if the id is that of a copy, and removes marks that another instance has inherited. */
    static NacosInstance fromServer(NacosInstance listed, String id) {
        if (id.endsWith(ID_SUFFIX)) {
            return copyOf(listed);
        }
        boolean isInherited = listed.ephemeral()
                && isIn(listed.metadata())
                && FOLLOW.equals(listed.metadata().get(Destination.ORIGIN));
        return isInherited ? unmarked(listed) : listed;
    }

    private static NacosInstance asFollow(NacosInstance copy, String key) {
        Map<String, String> metadata = new TreeMap<>(copy.metadata());
        metadata.replace(key, FOLLOW);
        return copy.withMetadata(metadata);
    }
}
