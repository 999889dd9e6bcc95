package io.rollcall.replication.replica.state;

/** The sender of a change. */
public enum RequestOrigin {
    /** The instance itself, or another client on its behalf. Other nodes do not know the change yet. */
    CLIENT,
    /** A Eureka server that forwards a client's request. It sends the request to the other nodes itself. */
    EUREKA_PEER
}
