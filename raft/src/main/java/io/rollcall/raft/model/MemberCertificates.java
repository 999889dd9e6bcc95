package io.rollcall.raft.model;

import io.rollcall.client.tls.CertificatesInUse;

/**
 * The certificates that a member uses now.
 *
 * @param authorities the CAs that it accepts from other members
 */
public record MemberCertificates(CertificatesInUse chain, CertificatesInUse authorities) {
    public static final MemberCertificates NONE =
            new MemberCertificates(CertificatesInUse.NONE, CertificatesInUse.NONE);
}
