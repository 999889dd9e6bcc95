package io.rollcall.server.conformance.readers.sequences;

import java.util.List;

/** The number of nodes and the namespaces or regions that a seeded sequence uses. */
public enum Topology {
    CLUSTER("3 public"),
    BORROWING("3 dev"),
    REGIONS("3 regions"),
    ONE_NODE("1 public dev"),
    JOINED("3 regions joined");

    private final String head;

    Topology(String head) {
        this.head = head;
    }

    /** Returns the topology for a seed. Consecutive seeds cycle through all but {@link #JOINED}, unless {@code -Dtopology} names one. */
    public static Topology of(long seed) {
        String given = System.getProperty("topology");
        List<Topology> cycle = List.of(CLUSTER, BORROWING, REGIONS, ONE_NODE);
        return given == null ? cycle.get(Math.floorMod(seed, cycle.size())) : valueOf(given);
    }

    Sequence emptySequence() {
        return Sequence.parse(head);
    }
}
