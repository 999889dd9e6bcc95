package io.rollcall.server.node;

import io.rollcall.raft.model.PeerSecurity;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import java.nio.file.Path;
import java.util.Optional;

/** Creates the settings of the Raft store from the configuration. Pure functions. */
public final class RaftConfig {
    private static final int KEPT_LOG_ENTRIES = 1_000;

    private RaftConfig() {}

    /**
     * Returns the settings; empty if the node has peers but no raft.members.
     *
     * @throws InvalidConfigException if the settings do not fit together
     */
    public static Optional<RaftSettings> settings(Config config) {
        if (config.get(Keys.RAFT_MEMBERS).isEmpty() && !config.get(Keys.PEERS).isEmpty()) {
            return Optional.empty();
        }
        RaftSettings settings = store(config);
        try {
            return Optional.of(
                    config.get(Keys.RAFT_BIND).map(settings::listeningOn).orElse(settings));
        } catch (IllegalArgumentException wrong) {
            throw new InvalidConfigException(config.named(Keys.RAFT_BIND) + ": " + wrong.getMessage());
        }
    }

    private static RaftSettings store(Config config) {
        try {
            return new RaftSettings(
                    config.get(Keys.NAME),
                    config.get(Keys.RAFT_CLUSTER),
                    // Nodes on the same machine do not share a directory.
                    config.get(Keys.DATA_DIR).resolve(config.get(Keys.NAME)),
                    config.get(Keys.RAFT_MEMBERS),
                    security(config),
                    config.get(Keys.RAFT_ELECTION),
                    new RaftSettings.Limits(
                            config.get(Keys.RAFT_LEAST_DISK) * 1_048_576L,
                            config.get(Keys.LIMIT_INSTANCES),
                            config.get(Keys.RAFT_SNAPSHOT_ENTRIES),
                            KEPT_LOG_ENTRIES),
                    null,
                    // Tokens and client certificates need the access file too.
                    config.get(Keys.ACCESS_FILE).isPresent()
                            || config.get(Keys.TLS_KEY_FILE).isPresent());
        } catch (IllegalArgumentException wrong) {
            throw new InvalidConfigException(config.named(Keys.RAFT_MEMBERS) + ": " + wrong.getMessage());
        }
    }

    private static PeerSecurity security(Config config) {
        Optional<Path> key = config.get(Keys.RAFT_KEY_FILE);
        Optional<Path> certificates = config.get(Keys.RAFT_CERTIFICATES_FILE);
        Optional<Path> trusted = config.get(Keys.RAFT_TRUSTED_FILE);
        if (key.isPresent() && certificates.isPresent() && trusted.isPresent()) {
            return new PeerSecurity.MutualTls(key.get(), certificates.get(), trusted.get());
        }
        if (key.isPresent() || certificates.isPresent() || trusted.isPresent()) {
            throw new InvalidConfigException("raft.tls-key-file, raft.tls-certificates-file and raft.tls-trusted-file"
                    + " go together; give all three, or none");
        }
        if (config.get(Keys.INSECURE)) {
            return PeerSecurity.INSECURE;
        }
        boolean needsLogins = config.get(Keys.ACCESS_FILE).isPresent()
                && !config.get(Keys.ACCESS_ANONYMOUS).equals("all");
        if (needsLogins && config.get(Keys.RAFT_MEMBERS).size() > 1) {
            throw new InvalidConfigException(config.named(Keys.RAFT_MEMBERS)
                    + ": each user of this machine could change persistent entries through the Raft port, without credentials. Set raft.tls-key-file, raft.tls-certificates-file and raft.tls-trusted-file, whose files"
                    + " 'rollcall init' writes, or permit it with --insecure");
        }
        return PeerSecurity.LOOPBACK_ONLY;
    }
}
