package io.rollcall.replication.sim.rules;

/** The rules for every run: the invariants of the protocol, and further errors that must never occur. */
public enum Rule {
    /** 1: after the faults, all nodes hold the same live records within two rounds and the time to empty the queues. */
    SAME_RECORDS("1"),
    /** 1: after one lease, all nodes show exactly the instances that renew, with their latest content. */
    SHOWN_AS_SAID("1"),
    /** 2: a cancelled instance whose client is silent is shown nowhere after all nodes have met, and never again. */
    CANCELLED_STAYS_GONE("2"),
    /** 3: a node that answered 200 shows the instance while its lease lasts and the node runs. */
    SHOWN_WHERE_IT_RENEWS("3"),
    /** 4: a silent instance is gone everywhere after its lease, or is held for a limited time after its home has failed. */
    GONE_AFTER_ITS_LEASE("4"),
    /** 4: while a host is silent or calls between nodes fail, all running nodes list the living instances. */
    LISTED_WHILE_SILENT("4"),
    /** 5: a node that covers a write holds it or a newer one, or has collected it. */
    SOUND_VECTORS("5"),
    /** 6: a change is sent to each peer once, by its writer. */
    ONE_MESSAGE_A_CHANGE("6"),
    /** 6: a node has at most one pull in progress. */
    ONE_PULL("6"),
    /** 6: the traffic between nodes does not grow with the number of instances. */
    STEADY_TRAFFIC("6"),
    /** After the retention times of orphans and tombstones, nodes hold only live records. */
    NOTHING_LEFT_BEHIND("-"),
    /**
     * All Rollcall nodes show an instance that renews at an old Eureka server, while at least one of them receives the
     * renewals.
     */
    FRESH_STAYS_SHOWN("-"),
    /** An operator's override or metadata is the same at all nodes. */
    OPERATORS_WORD("-"),
    /** There is no instance for a key that is kept elsewhere, and its note is the same at all nodes. */
    KEPT_ELSEWHERE("-"),
    /** A listener for a node's changes knows all instances that the node shows. */
    FEED_TELLS_ALL("-"),
    /** A node that reports that it is ready shows what the others show. */
    READY_KNOWS("-"),
    /** Of two processes with one name, the later one takes writes. The other takes writes again when it is alone. */
    ONE_OF_A_NAME("-"),
    /** A last list equals the table and the vector at one moment. */
    SAVED_AT_ONE_MOMENT("-"),
    /** Nodes that have met after a restart soon list the same, in any starting order. */
    SAME_LISTS("-"),
    /** No restart removes a living instance that one node has saved. */
    LIVING_STAY("-"),
    /** An instance has the last drain and weight of its own process, through restarts and late writes. */
    SETTINGS_LAST("-"),
    /** After the faults, all nodes have the same holds, and none for an instance that renews. */
    HOLDS_END("-"),
    /** Production code throws no exception. */
    NO_EXCEPTION("-");

    private final String invariant;

    Rule(String invariant) {
        this.invariant = invariant;
    }

    public void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new RuleBroken(this, otherwise);
        }
    }

    /** The number of the invariant in the description of the protocol. */
    public String invariant() {
        return invariant;
    }
}
