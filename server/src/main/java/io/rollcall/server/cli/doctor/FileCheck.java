package io.rollcall.server.cli.doctor;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Node;
import io.rollcall.server.node.RaftConfig;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.protocol.peers.ClusterSecret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the files that settings name, as a starting node does, and checks who else can read those with secrets. */
record FileCheck(Config config) implements Check {
    private static final List<Key<Optional<Path>>> SECRET = List.of(
            Keys.CLUSTER_SECRET_FILE,
            Keys.ACCESS_FILE,
            Keys.TLS_KEY_FILE,
            Keys.RAFT_KEY_FILE,
            Keys.EUREKA_PEERS_CREDENTIALS);

    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        open(found, () -> config.get(Keys.CLUSTER_SECRET_FILE).ifPresent(ClusterSecret::read));
        open(found, () -> config.get(Keys.ACCESS_FILE).ifPresent(file -> checkAccessFile(file, found)));
        open(found, () -> TlsFiles.open(config));
        open(found, this::openRaftFiles);
        open(found, () -> TlsFiles.trusted(config, Keys.RAFT_TRUSTED_FILE));
        open(found, () -> TlsFiles.trusted(config, Keys.EUREKA_PEERS_CERTIFICATES));
        open(
                found,
                () -> config.get(Keys.EUREKA_PEERS_CREDENTIALS)
                        .ifPresent(file -> CredentialsFile.read(Keys.EUREKA_PEERS_CREDENTIALS.name(), file)));
        open(found, () -> checkDataDirectory(found));
        SECRET.forEach(key -> config.get(key).ifPresent(file -> checkReaders(key, file, found)));
        return found.isEmpty() ? List.of(Finding.ok("The files that settings name can be used.")) : found;
    }

    private static void open(List<Finding> found, Runnable reading) {
        try {
            reading.run();
        } catch (InvalidConfigException unusable) {
            found.add(Finding.problem(String.valueOf(unusable.getMessage())));
        }
    }

    private void checkAccessFile(Path file, List<Finding> found) {
        AccessFile read = AccessFile.read(file);
        read.unknownSources(file, AccessControl.sources(config)).forEach(line -> found.add(Finding.problem(line)));
        read.warnings(file).forEach(line -> found.add(Finding.note(line)));
    }

    private void openRaftFiles() {
        Optional<Path> key = config.get(Keys.RAFT_KEY_FILE);
        Optional<Path> certificates = config.get(Keys.RAFT_CERTIFICATES_FILE);
        if (key.isPresent() && certificates.isPresent()) {
            try {
                IdentityFiles.open(key.get(), certificates.get());
            } catch (UnusableFileException unusable) {
                throw new InvalidConfigException(Keys.RAFT_KEY_FILE.name() + " and "
                        + Keys.RAFT_CERTIFICATES_FILE.name() + ": " + unusable.getMessage());
            }
        }
    }

    private void checkDataDirectory(List<Finding> found) {
        Node.checkStorage(config);
        boolean hasStore = RaftConfig.settings(config).isPresent();
        if (!hasStore && !config.get(Keys.REMEMBER)) {
            return;
        }
        Path given = config.get(Keys.DATA_DIR).toAbsolutePath();
        Path existing = given;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            found.add(Finding.problem(
                    (hasStore ? "Persistent entries" : "The saved registry") + " cannot be stored in " + given
                            + ", because "
                            + (Files.isDirectory(existing)
                                    ? "user " + System.getProperty("user.name") + " may not write to " + existing
                                    : existing + " is no directory")
                            + ".",
                    new ConfigLine(config).with(Keys.DATA_DIR, "/var/lib/rollcall")));
        }
    }

    private static void checkReaders(Key<?> key, Path file, List<Finding> found) {
        if (PrivateFile.isOpenToAll(file)) {
            found.add(Finding.problem(
                    "Every user of this machine can read the secrets in " + file + " (" + key.name() + ").",
                    "chmod 600 " + file));
        }
    }
}
