package io.rollcall.server.conformance.readers.sequences;

/** The number of nodes and the namespaces or regions that a seeded sequence uses. */
public enum Topology {
    CLUSTER("3 public"),
    BORROWING("3 dev"),
    REGIONS("3 regions"),
    ONE_NODE("1 public dev");

    private final String head;

    Topology(String head) {
        this.head = head;
    }

    /** Returns the topology for a seed. Consecutive seeds cycle through all, unless {@code -Dtopology} names one. */
    public static Topology of(long seed) {
        String given = System.getProperty("topology");
        return given == null ? values()[Math.floorMod(seed, values().length)] : valueOf(given);
    }

    Sequence emptySequence() {
        return Sequence.parse(head);
    }
}
