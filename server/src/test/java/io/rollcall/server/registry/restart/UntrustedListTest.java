package io.rollcall.server.registry.restart;

import static io.rollcall.server.registry.restart.LastListTest.listed;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.files.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A last list that lacks instances or changes. */
@Tag("system")
class UntrustedListTest {
    private static final String UNKNOWN_SERVICE = "/v1/health/service/other";

    @AutoClose
    private final VirtualCluster cluster;

    private final VirtualNode member;
    private final Path list;
    private final Path part;

    UntrustedListTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 1).set("consul.enabled=true", "sync.timeout=2s");
        member = cluster.member("a");
        list = folder.resolve("a/a+list");
        part = folder.resolve("a/a+list.part");
        start().register("SHOP", "old");
        cluster.time.pass(ListKeeper.DELAY);
    }

    private LocalNode start() {
        LocalNode node = member.start();
        cluster.time.passUntil(node.node::mayBeRead);
        return node;
    }

    /** Permissions would not stop root. */
    private void blockReplacement() throws IOException {
        Files.createDirectories(part.resolve("obstacle"));
    }

    @ParameterizedTest
    @CsvSource({"1, 503", "88, 503", "90, 200"})
    void a_second_restart_repeats_the_grace_unless_it_was_over(int seconds, int status) throws IOException {
        member.stop();
        Files.delete(list);
        start().register(LocalNode.instance("SHOP", "new").withLease(new LeaseTerms(30, 200)));
        cluster.time.pass(ofSeconds(seconds));
        member.kill();

        LocalNode node = start();

        assertThat(listed(node)).containsExactly("new UP");
        cluster.time.pass(ofSeconds(88));
        node.get(UNKNOWN_SERVICE).expect(status);
        cluster.time.pass(ofSeconds(2));
        node.get(UNKNOWN_SERVICE).expect(200);
    }

    @Test
    void a_start_ignores_a_list_that_it_cannot_write_and_doctor_reports_it() throws IOException {
        member.stop();
        blockReplacement();

        LocalNode node = start();

        assertThat(listed(node)).isEmpty();
        node.get(UNKNOWN_SERVICE).expectProblem(503, "proxies.restart-grace");
        assertThat(CommandRun.at(node, "doctor").expect(1).out())
                .contains("problem Node a warns: cannot write " + list)
                .containsOnlyOnce("cannot write " + list);

        PrivateFile.delete(part);
        cluster.time.pass(ListKeeper.HEARTBEAT);
        assertThat(node.json("/api/v1/cluster").path("warnings")).isEmpty();
    }

    @Test
    void a_failed_write_empties_the_list_so_that_a_start_after_the_repair_ignores_it() throws IOException {
        blockReplacement();
        // More than 1 MiB of appends, so the next write replaces the file.
        for (int i = 0; i < 25; i++) {
            member.local()
                    .register(LocalNode.instance("SHOP", "i" + i).withMoreMetadata(Map.of("data", "x".repeat(50_000))));
        }
        cluster.time.pass(ListKeeper.DELAY);
        member.stop();
        PrivateFile.delete(part);

        assertThat(list).isEmptyFile();
        assertThat(listed(start())).isEmpty();
    }
}
