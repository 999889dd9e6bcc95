package io.rollcall.server.registry.health;

import io.rollcall.client.model.InstanceKey;
import java.util.Collection;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Selects the node that is responsible for an entry, by rendezvous hashing (Thaler and Ravishankar 1998): the node with
 * the highest combined hash. Nodes that know the same members agree without communication. If a node joins or leaves,
 * only its own share moves.
 */
final class Rendezvous {
    private Rendezvous() {}

    /** Returns the responsible node, independent of the order of {@code nodes}; null if there are none. */
    static @Nullable String responsible(Collection<String> nodes, long entry) {
        Comparator<String> byScore = Comparator.comparing(node -> mix(hash(node) ^ entry), Long::compareUnsigned);
        return nodes.stream().max(byScore.thenComparing(String::compareTo)).orElse(null);
    }

    static long hash(InstanceKey key) {
        return mix(hash(key.app()) + 0x9E3779B97F4A7C15L) + hash(key.id());
    }

    /** FNV-1a, then mixed, because its high bits depend too little on the last characters. */
    private static long hash(String text) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
        }
        return mix(hash);
    }

    /** The finalizer of SplittableRandom (Stafford's variant 13). */
    private static long mix(long bits) {
        long z = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
