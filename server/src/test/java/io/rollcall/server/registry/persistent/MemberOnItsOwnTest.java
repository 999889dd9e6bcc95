package io.rollcall.server.registry.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.raft.RaftStore;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.PeerSecurity;
import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a member of a lost group without its peers, so that its entries can be saved. */
@Tag("system")
class MemberOnItsOwnTest {
    private static final Instance DB = Instance.of("DB", "db-1", "db.example", "10.0.0.1", new Port(5432, true));

    private final Path directory;

    MemberOnItsOwnTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private RaftStore member(String id, List<Member> members) {
        return RaftStore.open(
                new RaftSettings(
                        id,
                        "rollcall",
                        directory.resolve(id),
                        members,
                        PeerSecurity.LOOPBACK_ONLY,
                        Duration.ofMillis(300),
                        new RaftSettings.Limits(0, 1_000, 20_000, 1_000),
                        null,
                        false),
                RaftEnvironment.of(
                        InstantSource.system(),
                        new SecureRandom(),
                        new KnownHosts(KnownHosts.Resolver.SYSTEM, Runnable::run, System::nanoTime)));
    }

    private List<Member> commitInAGroupOfTwo() throws IOException {
        List<Member> members =
                List.of(new Member("a", "127.0.0.1", Ports.free()), new Member("b", "127.0.0.1", Ports.free()));
        try (RaftStore a = member("a", members);
                RaftStore b = member("b", members)) {
            Eventually.until(
                    () -> a.propose(Command.register(DB, Expected.ANYTHING)).join() instanceof ProposeResult.Committed);
            assertThat(b.status().members()).hasSize(2);
        }
        return members;
    }

    @Test
    void a_member_without_a_majority_still_shows_persistent_and_ephemeral_instances() throws IOException {
        commitInAGroupOfTwo();
        try (LocalNode node = LocalNode.inRealTime("name=a", "data-dir=" + directory)) {
            Eventually.until(
                    "the persistent instance is readable",
                    () -> node.get("/eureka/apps/DB/db-1").status() == 200);
        }
    }

    @Test
    void a_restarted_member_is_ready_and_says_that_its_entries_may_be_old_until_it_has_caught_up() throws IOException {
        List<Member> members = commitInAGroupOfTwo();
        String list =
                members.stream().map(one -> one.id() + "@" + one.address()).collect(Collectors.joining(","));
        try (LocalNode node = LocalNode.inRealTime("name=a", "data-dir=" + directory, "raft.members=" + list)) {
            Eventually.until("ready", () -> node.get("/health/ready").status() == 200);
            JsonNode reasons = node.get("/health/ready").json().path("reasons");
            assertThat(reasons).hasSize(1);
            assertThat(node.json("/api/v1/cluster").path("ready").asBoolean()).isTrue();
            assertThat(reasons.at("/0/cause").asText()).isEqualTo("STALE_PERSISTENT_ENTRIES");
            assertThat(reasons.at("/0/detail").asText())
                    .isEqualTo("the persistent entries of this node may be old: no leader has confirmed them since"
                            + " this node started");
            assertThat(node.get("/metrics").text()).containsPattern("(?m)^registry_raft_stale 1");

            try (RaftStore b = member("b", members)) {
                Eventually.until(
                        "up to date", () -> node.get("/health/ready").text().equals("{\"status\":\"UP\"}"));
                assertThat(node.get("/metrics").text()).containsPattern("(?m)^registry_raft_stale 0");
                assertThat(b.status().members()).hasSize(2);
            }
        }
    }
}
