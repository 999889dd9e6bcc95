package io.rollcall.raft;

import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The certificates that a member uses now. They differ from its files while those are unusable.
 *
 * @param chain this member's own certificate first
 * @param authorities the CAs that it accepts from other members
 */
public record MemberCertificates(List<X509Certificate> chain, List<X509Certificate> authorities) {
    public static final MemberCertificates NONE = new MemberCertificates(List.of(), List.of());

    public MemberCertificates {
        chain = List.copyOf(chain);
        authorities = List.copyOf(authorities);
    }
}
