package io.rollcall.server.cli.setup;

import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.GeneratedSecret;
import io.rollcall.server.platform.access.Identity;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Writes the folders of secured nodes. */
public record Setup(SecureRandom random) {
    /** Folder with the files for clients. They are not secret. */
    public static final String CLIENTS = "clients";

    public static final String TRUST_STORE = "trusted.p12";

    private static final int CLUSTER_SECRET_BYTES = 32;
    private static final int NUMBER_BYTES = 4;

    /** The secrets of the first two names in the access file. They are stored nowhere. */
    public record Secrets(String clients, String admin) {
        public static final String CLIENTS_NAME = "clients";
        public static final String ADMIN_NAME = "ops";
    }

    /** Writes and publishes all that the nodes and their clients need. */
    public Secrets create(SetupPlan plan, NewFolder folder) throws IOException {
        folder.write(".gitignore", "# This directory contains private keys and secrets.\n*\n");
        Authorities authorities =
                Authorities.create(Keytool.ofThisJava(folder.work()), authorityNumber(), plan.isCluster());
        authorities.save(folder);
        authorities.writeTrusted(folder);
        folder.write(SetupPlan.FILE, plan.text());
        Secrets secrets = new Secrets(GeneratedSecret.generate(random), GeneratedSecret.generate(random));
        AccessFile access = AccessFile.EMPTY
                .with(entry(Secrets.CLIENTS_NAME, "register=*", secrets.clients))
                .with(entry(Secrets.ADMIN_NAME, "admin", secrets.admin));
        String clusterSecret = clusterSecret();
        for (PlannedNode node : plan.nodes()) {
            authorities.certify(node, folder);
            folder.write(node.file(NodeConfig.FILE), NodeConfig.yaml(node, plan));
            access.write(folder.work().resolve(node.file(NodeConfig.ACCESS)));
            if (plan.isCluster()) {
                folder.write(node.file(NodeConfig.CLUSTER_SECRET), clusterSecret);
            }
        }
        folder.publish();
        return secrets;
    }

    private static AccessFile.Entry entry(String name, String role, String secret) {
        return new AccessFile.Entry(Identity.parse(name, role), GeneratedSecret.of(secret));
    }

    String authorityNumber() {
        return hex(NUMBER_BYTES);
    }

    /** Returns the text of a file with a new cluster secret. */
    String clusterSecret() {
        return hex(CLUSTER_SECRET_BYTES) + "\n";
    }

    private String hex(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
