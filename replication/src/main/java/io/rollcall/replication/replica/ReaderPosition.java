package io.rollcall.replication.replica;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The progress of a reader that has received everything that a node showed at one moment. From it, any node can
 * determine what the reader lacks. Nodes are identified by a hash of their name and incarnation, to keep this value
 * short. Immutable.
 *
 * @param node the node that the reader received the instances from
 * @param unnamed number of changes without a write that this node had made by then
 * @param writers the node's progress with each writer
 * @param silent homes that had hidden instances; other nodes may show these instances
 * @param retired a hash of the retired incarnations, of the drained hosts, and of the node if it listed
 *     remembered instances
 */
public record ReaderPosition(
        long node, long unnamed, SortedMap<Long, Reach> writers, SortedSet<Long> silent, long retired) {
    public ReaderPosition {
        writers = Collections.unmodifiableSortedMap(new TreeMap<>(writers));
        silent = Collections.unmodifiableSortedSet(new TreeSet<>(silent));
    }

    /**
     * All writes up to {@code all} were merged, and single ones up to {@code most}: records may arrive out of order.
     */
    public record Reach(long all, long most) {
        public static final Reach NONE = new Reach(0, 0);

        public Reach {
            if (all < 0 || most < all) {
                throw new IllegalArgumentException("reached " + all + ", and " + most + " at most");
            }
        }
    }

    public Reach of(long writer) {
        return writers.getOrDefault(writer, Reach.NONE);
    }

    /** Returns the progress of a reader that has received an unknown part of the changes from here to {@code next}. */
    public ReaderPosition onTheWayTo(ReaderPosition next) {
        TreeMap<Long, Reach> between = new TreeMap<>(writers);
        next.writers.forEach((writer, reach) -> {
            Reach before = of(writer);
            between.put(writer, new Reach(before.all, Math.max(before.most, reach.most)));
        });
        TreeSet<Long> either = new TreeSet<>(silent);
        either.addAll(next.silent);
        return new ReaderPosition(node, unnamed, between, either, retired);
    }
}
