package io.rollcall.server.platform.access;

/** The right that a request needs, which its route declares, and the right that the access file gives to a name. */
public enum Role {
    /** No right: health probes. */
    ANYONE,
    /** To read and watch everything. */
    READ,
    /** To change the instances of some applications. */
    REGISTER,
    /** To change the instances of all applications, and to release self-preservation. */
    OPERATE,
    /** To replicate as a Eureka server. */
    EUREKA,
    /** To change the Raft group. */
    ADMIN,
    /** To be a node of this cluster, which proves the cluster secret with each message. */
    PEER
}
