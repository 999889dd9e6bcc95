package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.rollcall.client.wire.Sha256;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RaftMembers;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.server.registry.restart.SavedLists;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the current jar can start on the data files that each earlier release wrote. */
@Tag("system")
class ReleasedDataIT {
    @TempDir
    Path folder = Path.of(".");

    /** Returns the instances of a Eureka list by id, reduced to the fields that must survive a restart. */
    private static Map<String, JsonNode> instances(JsonNode list) {
        Map<String, JsonNode> instances = new TreeMap<>();
        for (JsonNode instance : list.findParents("instanceId")) {
            instances.put(
                    instance.path("instanceId").asText(),
                    ((ObjectNode) instance)
                            .retain("app", "hostName", "ipAddr", "port", "status", "overriddenStatus", "metadata"));
        }
        return instances;
    }

    private void assertLists(RollcallProcess node, String namespace) throws IOException {
        Map<String, JsonNode> recorded = instances(
                new ObjectMapper().readTree(folder.resolve(namespace + ".json").toFile()));
        assertThat(recorded).isNotEmpty();
        Eventually.asserted(() -> assertThat(instances(node.json("/ns/" + namespace + "/eureka/apps")))
                .isEqualTo(recorded));
    }

    private boolean has(String file) {
        return Files.exists(folder.resolve(file));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CURRENT")
    void a_node_lists_what_the_release_listed_and_restores_its_backup(RollcallJar release) throws IOException {
        release.unpackData(folder);
        assertThat(has("data/a+list")).isEqualTo(release.compareTo(RollcallJar.FOURTH) >= 0);
        assertThat(List.of(has("data/a+hosts"), has("data/a+addresses"))).containsOnly(release.number() >= 7);
        assertThat(List.of(has("data/a+ports"), has("data/a+holds"), has("data/a+maintenance")))
                .containsOnly(release.number() >= 8);
        assertThat(has("data/a+pollers")).isEqualTo(release.number() >= 9);
        try (RollcallProcess node = new RollcallProcess("name=a", "data-dir=data", "health.enabled=false")) {
            useOptionalFiles(node);
            node.in(folder).started();

            assertLists(node, "public");
            if (has("dev.json")) {
                assertLists(node, "dev");
            }
            if (release.number() >= 7) {
                assertHasRecordsDrainsAndAddresses(node);
            }
            if (release.number() >= 8) {
                // The problems depend on the age of the rules, and release 8 lacks one field.
                JsonNode rules = node.json("/api/v1/maintenance").path("rules");
                rules.findValues("rule").forEach(rule -> ((ObjectNode) rule).remove("hasLogin"));
                assertThat(rules)
                        .isEqualTo(JsonText.read(Files.readString(folder.resolve("maintenance.json")))
                                .path("rules"));
            }
            assertThat(node.output()).doesNotContain("a+ports", "a+holds");
            assertThat(has("data/a+holds")).isFalse();
            JsonNode amazon = node.json("/eureka/apps/GO/amazon").path("instance");
            assertThat(amazon.at("/dataCenterInfo/@class").asText()).isEqualTo("com.netflix.appinfo.AmazonInfo");
            assertThat(amazon.path("vipAddress").asText()).isEqualTo("GO");
            if (has("entries.gz")) {
                assertRestores(node);
            }
            new LedgerEntry("later", 1).awaitPut(node);
        }
    }

    /** The first release read the name 0123 as 83, and the group 007 as 7. */
    @Test
    void the_data_of_a_misread_name_opens_with_the_name_written_out() throws IOException {
        RollcallJar.FIRST.unpackData(folder);

        try (RollcallProcess node =
                new RollcallProcess("name=83", "raft.cluster=7", "data-dir=" + folder.resolve("misread")).started()) {
            node.awaitStatus(200, "/eureka/apps/DB/kept");
        }
    }

    private void useOptionalFiles(RollcallProcess node) throws IOException {
        if (has("access")) {
            String login = Files.readString(folder.resolve("login")).strip();
            node.with("access.file=access").callAs(new SecuredNode(node.url(), node.client(), login));
        }
        if (has("data/a+list")) {
            SavedLists.adopt(folder.resolve("data/a+list"), node.port());
            node.with("remember=true");
        }
        if (has("data/a+addresses")) {
            renewAddresses(folder.resolve("data/a+addresses"));
            node.withJavaOptions(
                    "-Djdk.net.hosts.file=" + Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n"));
        }
        if (has("data/a+ports")) {
            // The node reads the file, but must not connect to the recorded ports.
            node.with("health.ephemeral=true", "health.allow=loopback:" + node.port());
        }
        if (has("data/a+copy-west")) {
            String url = "http://" + (has("data/a+addresses") ? "west.example:" : "127.0.0.1:") + Ports.refusing()
                    + "/eureka/";
            // A node loads the saved copy of a remote only if its header has the hash of the remote's settings. The
            // header keeps that hash in its port field. Rewrite it, because this test uses another URL.
            SavedLists.adopt(folder.resolve("data/a+copy-west"), Objects.hash(Set.of(url), "public", List.of()));
            node.with("remotes=west=" + url, "fallback=public=west");
        }
    }

    /** Gives each row the present time, because a node ignores addresses after an hour. */
    private static void renewAddresses(Path file) throws IOException {
        String[] parts = Files.readString(file).split("\n", 2);
        assertThat(parts[0]).isEqualTo(Integer.toHexString(parts[1].hashCode()));
        String rows = parts[1].replaceAll(" \\d{13} ", " " + System.currentTimeMillis() + " ");
        Files.writeString(file, Integer.toHexString(rows.hashCode()) + "\n" + rows);
    }

    private void assertHasRecordsDrainsAndAddresses(RollcallProcess node) throws IOException {
        JsonNode drains =
                new ObjectMapper().readTree(folder.resolve("drains.json").toFile());
        assertThat(drains.findValuesAsText("host")).containsExactly("rebooting.example");
        JsonNode recorded = drains.at("/drains/0");
        assertThat(node.json("/api/v1/maintenance").findValues("rule"))
                .filteredOn(rule -> rule.path("host").isTextual())
                .singleElement()
                .satisfies(rule -> recorded.fieldNames()
                        .forEachRemaining(
                                name -> assertThat(rule.get(name)).as(name).isEqualTo(recorded.get(name))));
        Eventually.asserted(() -> assertThat(node.output())
                .contains(
                        "has loaded its saved registry",
                        "does not resolve west.example; this node uses the saved address 127.0.0.1"));
    }

    private void assertRestores(RollcallProcess node) throws IOException {
        for (String entry : List.of("DB/in-snapshot", "DB/checked", "QUEUE/in-log", "GO/amazon")) {
            Eventually.until(entry + " is gone", () -> node.status("DELETE", "/eureka/apps/" + entry, "") == 404);
        }
        CommandRun.of(
                        "snapshot",
                        "restore",
                        folder.resolve("entries.gz").toString(),
                        "--at=http://" + node.address(),
                        "--credentials-file=" + folder.resolve("login"))
                .expect(0);
        assertLists(node, "public");
    }

    private Path savedKeys(String issuer, String keysUrl) {
        byte[] source = (issuer + "\n" + keysUrl + "\n\n\n").getBytes(StandardCharsets.UTF_8);
        return folder.resolve("identity/data/a+keys-"
                + HexFormat.of().formatHex(Sha256.newDigest().digest(source), 0, 16));
    }

    static Stream<RollcallJar> releasesWithIssuers() {
        return Stream.of(RollcallJar.values())
                .filter(release -> release.compareTo(RollcallJar.FIFTH) > 0 && release != RollcallJar.CURRENT);
    }

    @ParameterizedTest
    @MethodSource("releasesWithIssuers")
    void saved_keys_and_logins_work_while_the_provider_is_down(RollcallJar release) throws IOException, ParseException {
        release.unpackData(folder);
        Path files = folder.resolve("identity");
        String token = new ObjectMapper()
                .readTree(files.resolve("token.json").toFile())
                .path("id_token")
                .asText();
        JWTClaimsSet claims = SignedJWT.parse(token).getJWTClaimsSet();
        String keys = "http://127.0.0.1:" + Ports.refusing();
        if (release.number() >= 7) {
            // The file's name depends on the URL of the keys, and the recorded port may be in use.
            Files.move(savedKeys(claims.getIssuer(), ""), savedKeys(claims.getIssuer(), keys));
        }
        // The token and the login were valid for an hour, so the node runs at the time of the recording.
        VirtualTime time =
                new VirtualTime(claims.getExpirationTime().toInstant().minusSeconds(1_800));
        try (VirtualCluster cluster = new VirtualCluster(folder, 2, time, 0, event -> {});
                Stream<Path> logins = Files.list(files.resolve("rollcall/logins"))) {
            LocalNode node = cluster.member("a")
                    .set(
                            "data-dir=" + files.resolve("data"),
                            "access.file=" + files.resolve("access"),
                            "cluster-secret-file=" + files.resolve("secret"),
                            "issuers=company=" + claims.getIssuer() + " audience=rollcall keys=" + keys)
                    .start();
            // Without its peer, the node answers no list for one lease.
            time.pass(Duration.ofSeconds(90));
            time.passUntil("the node answers lists", node.node::mayBeRead);
            // The name of a saved login ends with the node's port.
            Path login = logins.findFirst().orElseThrow();
            Files.move(login, Path.of(login.toString().replaceFirst("\\d+%2F$", node.port() + "%2F")));

            node.get("/eureka/apps").expect(401);
            node.get("/eureka/apps", "Authorization", "Bearer " + token).expect(200);
            CommandRun.of(Map.of("XDG_CONFIG_HOME", files.toString()), "ls", "--at", node.url())
                    .expect(0);
        }
    }

    @Test
    void a_stopped_cluster_of_the_first_release_starts_with_tls_and_sends_its_snapshot_to_a_new_member()
            throws IOException {
        RollcallJar.FIRST.unpackData(folder);
        TestIdentity identity = TestIdentity.create(folder, "member");
        // The secret begins with a byte order mark, which the first release read as part of the secret. The cluster
        // must still start with such a file.
        Path secret = Files.writeString(folder.resolve("secret"), "\uFEFF0123456789abcdef0123456789abcdef\r\n");
        try (ProcessCluster cluster = new ProcessCluster(folder)
                .persistent()
                .with("data-dir=" + folder.resolve("cluster"), "cluster-secret-file=" + secret, "health.enabled=false")
                .with(RaftMembers.tls(identity, identity.certificate()))
                .start()) {
            for (RollcallProcess node : cluster.nodes) {
                assertLists(node, "public");
                Eventually.until("a snapshot", () -> node.status("POST", "/api/v1/raft/snapshot", "") == 200);
            }

            RollcallProcess leader = cluster.awaitLeader();
            RollcallProcess gone = cluster.without(leader).get(0);
            CommandRun.of("raft", "remove", gone.name(), "--at", leader.url()).expect(0);
            gone.close();
            RollcallProcess added = cluster.replace(gone, "d");
            CommandRun.of("raft", "add", cluster.members().member("d"), "--at", leader.url())
                    .expect(0);
            added.awaitReady();

            assertLists(added, "public");
            assertThat(added.raft().path("snapshotIndex").asLong()).isPositive();
            // Kill the leader, so that the next write reaches a majority only if the new member takes part.
            leader.kill();
            new LedgerEntry("later", 1).awaitPut(added);
            assertThat(cluster.output()).doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
        }
    }
}
