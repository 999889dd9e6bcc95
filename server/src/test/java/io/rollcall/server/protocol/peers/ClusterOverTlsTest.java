package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that call each other with https. */
class ClusterOverTlsTest {
    private static final String BY_ADDRESS = "https://127.0.0.1:";

    /** Starts now, because the certificates are valid now. */
    private final VirtualTime time = new VirtualTime(Instant.now());

    private final Path folder;
    private final TestAuthority authority;
    private final List<LocalNode> nodes = new ArrayList<>();

    ClusterOverTlsTest(@TempDir Path folder) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder, "authority");
    }

    /** @param peer how each node names its peers, without the port */
    private List<HttpTarget> start(int count, TestIdentity identity, Path trusted, String peer) throws Exception {
        Path secret = RollcallProcess.secretFile(folder);
        List<Integer> ports = Ports.free(count);
        String peers = ports.stream().map(port -> peer + port).collect(Collectors.joining(","));
        List<HttpTarget> targets = new ArrayList<>();
        for (int port : ports) {
            nodes.add(LocalNode.with(
                            "port=" + port,
                            "name=n" + port,
                            "peers=" + peers,
                            "cluster-secret-file=" + secret,
                            "tls.key-file=" + identity.key(),
                            "tls.certificates-file=" + identity.certificate(),
                            "tls.trusted-file=" + trusted)
                    .on(time)
                    .start());
            targets.add(authority.at(port));
        }
        return targets;
    }

    @AfterEach
    void stop() {
        nodes.forEach(LocalNode::close);
    }

    @Test
    void writes_renewals_and_new_certificates_reach_every_node() throws Exception {
        TestIdentity identity = authority.issue("nodes");
        List<HttpTarget> targets = start(3, identity, authority.certificate(), BY_ADDRESS);
        for (HttpTarget target : targets) {
            time.passUntil(
                    "the mesh is whole",
                    () -> target.json("/api/v1/cluster").at("/mesh/whole").asBoolean());
        }
        targets.get(0).post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1")).expect(204);
        for (HttpTarget target : targets) {
            time.passUntil(
                    "the write arrives",
                    () -> target.get("/eureka/apps/SHOP/s-1").status() == 200);
            // The two nodes that are not its home forward the renewal.
            target.put("/eureka/apps/SHOP/s-1").expect(200);
        }
        assertThat(targets.get(0).json("/api/v1/cluster").path("warnings")).isEmpty();

        TestIdentity next = authority.issue("next", "ip:127.0.0.1", 20);
        Files.copy(next.key(), identity.key(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(next.certificate(), identity.certificate(), StandardCopyOption.REPLACE_EXISTING);
        for (HttpTarget target : targets) {
            time.passUntil(
                    "the new certificate is in use",
                    () -> target.json("/api/v1/cluster")
                            .at("/tls/names")
                            .toString()
                            .equals("[\"127.0.0.1\"]"));
            assertThat(target.json("/api/v1/cluster").at("/mesh/whole").asBoolean())
                    .isTrue();
        }
    }

    @Test
    void the_certificate_of_a_peer_found_by_a_dns_name_needs_that_name_but_no_address() throws Exception {
        start(2, authority.issue("nodes", "dns:localhost", 100), authority.certificate(), "dns:localhost:");

        nodes.get(0).register(Instances.registered(Instances.up("SHOP", "s-1")));

        time.passUntil("the write arrives", () -> nodes.get(1).find("SHOP", "s-1") != null);
    }

    @Test
    void a_peer_with_a_certificate_of_a_foreign_authority_is_refused_with_the_cause() throws Exception {
        TestAuthority foreign = TestAuthority.create(folder, "foreign");
        List<HttpTarget> targets = start(2, authority.issue("nodes"), foreign.certificate(), BY_ADDRESS);
        time.passUntil(
                "the cause",
                () -> targets.get(0)
                        .json("/api/v1/cluster")
                        .path("mesh")
                        .toString()
                        .contains("no CA that is trusted here has signed its certificate"));
        time.passUntil(
                "the failed handshakes are counted",
                () -> targets.get(0)
                                .json("/api/v1/cluster")
                                .at("/counters/tlsHandshakesFailed")
                                .asInt()
                        > 0);
    }
}
