package io.rollcall.replication.replica.request;

/** The result of comparing an instance of a Eureka server with the replica. */
public enum EurekaComparison {
    /** The replica has no record of it, or an older one. */
    LACKED_HERE,
    /** Its client cancelled it here. */
    CANCELLED_HERE,
    /** It is live here with another status or a later timestamp. */
    OTHER_HERE,
    /** No action is needed. */
    AGREED
}
