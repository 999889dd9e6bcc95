package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the page about backups, as printed except for hosts and folders. */
@Tag("system")
class BackupGuideTest {
    private static final Guide GUIDE = new Guide("docs/backup.md");
    private static final String ENTRY = "/api/v1/instances/DB/db-1";

    @TempDir
    Path folder = Path.of(".");

    private LocalNode node(String data, String cluster) {
        return LocalNode.inRealTime("name=a", "data-dir=" + folder.resolve(data), "raft.cluster=" + cluster);
    }

    /** Runs the lines of a block, and returns the output of the last one. */
    private String run(String block, String url, String... more) {
        String out = "";
        for (String line : GUIDE.block(block).lines()) {
            String placed = line.replace("http://10.0.0.5:8761", url)
                    .replace("entries.gz", folder.resolve("entries.gz").toString())
                    .replace("rollcall-data", folder.resolve("rollcall-data").toString());
            assertThat(placed).startsWith("rollcall ");
            String arguments = String.join(" ", placed.substring("rollcall ".length()), String.join(" ", more));
            CommandRun run = CommandRun.of(arguments.strip().split(" ", -1));
            assertThat(run.code()).as("%s: %s", placed, run.err()).isZero();
            out = run.out();
        }
        return out;
    }

    @Test
    void the_commands_of_the_page_work_one_after_the_other() {
        try (LocalNode node = node("rollcall-data", "rollcall")) {
            node.putJson(
                            ENTRY + "?ephemeral=false",
                            InstanceBody.up("DB", "db-1").json())
                    .expect(200);
            assertThat(run("save", node.url())).contains("Saved 1 entry");
        }
        try (LocalNode other = node("other", "rollcall")) {
            assertThat(run("restore", other.url())).contains("Restored 1 entry.");
            other.get(ENTRY + "?consistent=true").expect(200);
            assertThat(run("namespace", other.url())).contains("1 entry of the namespace public", "1 the same");
        }
        String cluster = Pattern.compile("raft.cluster: (\\S+)")
                .matcher(run("recover", "", "--yes"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        try (LocalNode recovered = node("rollcall-data", cluster)) {
            Eventually.until(() -> recovered.get(ENTRY + "?consistent=true").status() == 200);
        }
        assertThat(GUIDE.names()).isEqualTo(List.of("save", "restore", "namespace", "recover"));
    }
}
