package io.rollcall.raft.transport;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.raft.disk.ObstacleException;
import io.rollcall.raft.model.PeerSecurity.MutualTls;

/** The certificates of this member, and the authority of the others. New files are used by new connections. */
public record MemberTls(IdentityFiles identity, TrustedFile trusted) {
    public static MemberTls open(MutualTls tls) throws ObstacleException {
        try {
            return new MemberTls(
                    IdentityFiles.open(tls.privateKey(), tls.certificates()), TrustedFile.open(tls.trusted()));
        } catch (UnusableFileException unusable) {
            String key = unusable.file().equals(tls.privateKey())
                    ? "raft.tls-key-file"
                    : unusable.file().equals(tls.certificates())
                            ? "raft.tls-certificates-file"
                            : "raft.tls-trusted-file";
            throw new ObstacleException(key + ": " + unusable.getMessage(), unusable);
        }
    }

    /** Looks at the files. Blocks. */
    public void refresh() {
        identity.refresh();
        trusted.refresh();
    }
}
