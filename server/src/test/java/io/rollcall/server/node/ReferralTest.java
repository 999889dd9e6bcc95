package io.rollcall.server.node;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.server.protocol.v1.WatchReader;
import io.rollcall.server.registry.persistent.MemoryStore.Fault;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A member that lacks its persistent entries, beside a peer. */
@Tag("system")
class ReferralTest {
    private static final List<String> LISTS = List.of(
            "/eureka/apps",
            "/eureka/apps/delta",
            "/eureka/apps/SHOP",
            "/api/v1/applications",
            "/api/v1/watch",
            "/v1/health/service/db",
            "/api/v1/instances/DB/db-1");

    @AutoClose
    private final VirtualCluster cluster;

    private final VirtualTime time;

    ReferralTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 2)
                .set("consul.enabled=true", "nacos.port=0", "sync.timeout=5s", "proxies.restart-grace=0s");
        time = cluster.time;
    }

    private LocalNode start(String name, Fault fault) {
        return cluster.member(name).startWithOwnStore(fault);
    }

    private LocalNode startHealthy() {
        LocalNode a = start("a", Fault.NONE);
        time.passUntil(a.node::mayBeRead);
        a.persist(LocalNode.instance("DB", "db-1"));
        a.register("SHOP", "shop-1");
        return a;
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "JOINING", "DIVERGED"})
    void it_refuses_lists_from_its_start_while_a_ready_peer_has_the_entries(Fault fault) {
        LocalNode a = startHealthy();
        LocalNode b = start("b", fault);

        for (int i = 0; i < 200; i++) {
            assertThat(b.node.mayBeRead()).isFalse();
            time.pass(Duration.ofMillis(50));
        }
        LISTS.forEach(path -> b.getJson(path).expectProblem(503, "lacks its persistent entries", "ask another"));

        a.close();
        time.pass(ofSeconds(1));
        assertThat(b.json("/eureka/apps").findValuesAsText("instanceId")).containsExactly("shop-1");
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "JOINING", "DIVERGED"})
    void it_exports_its_own_entries_only_if_it_has_diverged(Fault fault) {
        startHealthy();
        LocalNode b = start("b", fault);
        time.pass(ofSeconds(10));

        b.get("/api/v1/raft/entries").expect(fault == Fault.DIVERGED ? 200 : 503);
        b.get("/api/v1/raft/entries?consistent=true").expect(503);
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_QUORUM", "JOINING", "FAILED"})
    void a_member_that_has_never_joined_replaces_no_backup(Fault fault, @TempDir Path folder) throws IOException {
        Path backup = Files.writeString(folder.resolve("entries.gz"), "the last backup");
        LocalNode b = start("b", fault);
        time.pass(Duration.ofMinutes(2));
        b.getJson("/eureka/apps").expect(200);

        CommandRun run = CommandRun.at(b, "snapshot", "save", backup.toString(), "--stale", "--force");

        assertThat(run.err()).contains("has not got the persistent entries of its group");
        assertThat(backup).hasContent("the last backup");
    }

    @Test
    void it_takes_writes_and_renewals_and_answers_diagnoses() {
        LocalNode a = startHealthy();
        LocalNode b = start("b", Fault.FAILED);
        time.passUntil(b.node::isSynchronized);
        HttpTarget nacos = HttpTarget.at(b.node.part(NacosPart.class).port());
        String instance = "/nacos/v1/ns/instance?serviceName=pay&ip=10.0.0.1&port=1";

        b.post("/eureka/apps/SHOP", InstanceBody.of(LocalNode.instance("SHOP", "shop-2")))
                .expect(204);
        b.put("/eureka/apps/SHOP/shop-1").expect(200);
        nacos.post(instance, "").expect(200);
        nacos.delete(instance).expect(200);
        time.pass(ofSeconds(1));

        nacos.get("/nacos/v1/ns/instance/list?serviceName=db").expect(503);
        assertThat(a.json("/eureka/apps").findValuesAsText("instanceId"))
                .containsExactlyInAnyOrder("db-1", "shop-1", "shop-2");
        Stream.of("cluster", "raft", "instances/SHOP/shop-1", "instances/DB/db-1/history")
                .forEach(path -> b.getJson("/api/v1/" + path).expect(200));
    }

    @Test
    void a_member_that_fails_later_sends_its_watchers_away_and_answers_again_once_it_has_the_entries() {
        startHealthy();
        LocalNode b = start("b", Fault.NONE);
        time.passUntil(b.node::mayBeRead);
        try (WatchReader watcher = new WatchReader(b.port(), "", "")) {
            Eventually.until(() -> watcher.shown().size() == 1);

            b.store.simulate(Fault.FAILED);
            time.pass(ofSeconds(1));

            Eventually.until(watcher::hasEnded);
        }
        b.store.simulate(Fault.NONE);
        b.getJson("/eureka/apps").expect(200);
    }

    @Test
    void a_member_without_log_and_leader_is_ready_only_while_no_peer_has_an_entry() {
        LocalNode a = start("a", Fault.NONE);
        LocalNode b = start("b", Fault.NO_QUORUM);
        time.pass(ofSeconds(10));
        b.get("/health/ready").expect(200);
        b.getJson("/eureka/apps").expect(200);

        a.persist(LocalNode.instance("DB", "db-1"));
        time.pass(ofSeconds(1));

        assertThat(b.get("/health/ready").expect(503).text()).contains("another node has them");
        b.getJson("/eureka/apps").expectProblem(503, "lacks its persistent entries");
    }

    @Test
    void a_member_without_log_and_peer_refuses_lists_that_could_borrow_a_database() {
        cluster.set("fallback=public=west");
        LocalNode b = start("b", Fault.NO_QUORUM);
        time.pass(Duration.ofMinutes(5));

        b.getJson("/eureka/apps").expectProblem(503, "lacks its persistent entries");
        assertThat(b.get("/health/ready").expect(503).text()).contains("a fallback could replace a database");

        start("a", Fault.NONE);
        time.passUntil(b.node::mayBeRead);
    }

    @Test
    void members_that_all_lack_the_entries_answer_with_what_they_have() {
        List<LocalNode> both = List.of(start("a", Fault.FAILED), start("b", Fault.FAILED));

        time.pass(ofSeconds(10));

        both.forEach(node -> node.getJson("/eureka/apps").expect(200));
    }
}
