package io.rollcall.server.cli.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The authorities of a set of nodes. The Raft port has its own, because whoever has a certificate of that authority can
 * write to the log.
 *
 * @param raft empty for a single node
 */
record Authorities(Authority https, Optional<Authority> raft) {
    static final String FOLDER = "authority";

    private static final String HTTPS_FILE = FOLDER + "/https.p12";
    static final String RAFT_FILE = FOLDER + "/raft.p12";

    /** Commands that run beside a node use these hosts. */
    private static final List<Host> LOCAL =
            Stream.of("localhost", "127.0.0.1", "::1").map(Host::parse).toList();

    /** @param number distinguishes these authorities from others in a list of trusted ones */
    static Authorities create(Keytool keytool, String number, boolean cluster) throws IOException {
        Authorities single =
                new Authorities(Authority.create(keytool, "Rollcall authority " + number), Optional.empty());
        return cluster ? single.withNewRaft(number) : single;
    }

    Authorities withNewRaft(String number) throws IOException {
        return new Authorities(
                https, Optional.of(Authority.create(https.keytool(), "Rollcall Raft authority " + number)));
    }

    /** @param folder the one that {@link #save} wrote to */
    static Authorities read(Keytool keytool, Path folder) throws IOException {
        Path raft = folder.resolve(RAFT_FILE);
        return new Authorities(
                new Authority(keytool, Files.readAllBytes(folder.resolve(HTTPS_FILE))),
                Files.exists(raft) ? Optional.of(new Authority(keytool, Files.readAllBytes(raft))) : Optional.empty());
    }

    static boolean areForCluster(Path folder) {
        return Files.exists(folder.resolve(RAFT_FILE));
    }

    void save(NewFolder folder) throws IOException {
        folder.write(HTTPS_FILE, https.store());
        if (raft.isPresent()) {
            folder.write(RAFT_FILE, raft.get().store());
        }
    }

    /** Writes keys, certificates and trusted certificates of a node. */
    void certify(PlannedNode node, NewFolder folder) throws IOException {
        List<Host> hosts = new ArrayList<>(node.hosts());
        hosts.addAll(LOCAL);
        Authority.Identity identity =
                https.sign(node.name(), hosts.stream().distinct().toList());
        folder.write(node.file(NodeConfig.KEY), identity.key());
        folder.write(node.file(NodeConfig.CERTIFICATE), identity.certificate());
        folder.write(node.file(NodeConfig.TRUSTED), https.certificate());
        certifyMember(node, folder);
    }

    /** Writes the files for the Raft port of a node, if the nodes are a cluster. */
    void certifyMember(PlannedNode node, NewFolder folder) throws IOException {
        if (raft.isPresent()) {
            Authority.Identity member = raft.get().sign(node.name(), node.hosts());
            folder.write(node.file(NodeConfig.RAFT_KEY), member.key());
            folder.write(node.file(NodeConfig.RAFT_CERTIFICATE), member.certificate());
            folder.write(node.file(NodeConfig.RAFT_TRUSTED), raft.get().certificate());
        }
    }

    /** Writes what clients need to trust the nodes. */
    void writeTrusted(NewFolder folder) throws IOException {
        folder.writePublic(Setup.CLIENTS + "/trusted.pem", https.certificate().getBytes(StandardCharsets.UTF_8));
        folder.writePublic(Setup.CLIENTS + "/" + Setup.TRUST_STORE, https.trustStore());
    }
}
