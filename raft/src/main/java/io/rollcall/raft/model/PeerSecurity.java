package io.rollcall.raft.model;

import java.nio.file.Path;

/**
 * How members authenticate each other. Without authentication, anyone who can connect to the engine's port can write to
 * the log.
 */
public sealed interface PeerSecurity {
    PeerSecurity LOOPBACK_ONLY = new LoopbackOnly();
    PeerSecurity INSECURE = new Insecure();

    /** No authentication. Allowed only if all members have loopback addresses. */
    record LoopbackOnly() implements PeerSecurity {}

    /** No authentication, whatever the addresses of the members. The operator must protect the network. */
    record Insecure() implements PeerSecurity {}

    /**
     * TLS 1.3 with certificates on both sides, all in PEM.
     *
     * @param privateKey in PEM, without a password
     * @param certificates this member's own first; it must contain the member's host
     * @param trusted authorities that sign the members' certificates
     */
    record MutualTls(Path privateKey, Path certificates, Path trusted) implements PeerSecurity {}
}
