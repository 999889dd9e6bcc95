package io.rollcall.server.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsCheckTest {
    private static final String OLD_SECRET = "o".repeat(32);
    private static final String NEW_SECRET = "n".repeat(32);

    private final Path folder;

    SettingsCheckTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private AccessList list(String node) throws IOException {
        return new AccessList(Files.createDirectory(folder.resolve(node)));
    }

    private LocalNode start(String name, AccessList list, String secrets) throws IOException {
        return list.node(
                "name=" + name, "cluster-secret-file=" + Files.writeString(folder.resolve(name + ".secret"), secrets));
    }

    private static String doctor(LocalNode... nodes) {
        String urls = Stream.of(nodes)
                .map(node -> node.url().replace("//", "//ops:" + AccessList.secret("ops") + "@"))
                .collect(Collectors.joining(","));
        return CommandRun.of("doctor", "--at", urls).out();
    }

    @Test
    void a_name_that_was_removed_at_one_node_is_found_also_while_the_cluster_secret_changes() throws IOException {
        AccessList listA = list("a").add("ops", "admin").add("former", "admin");
        AccessList listB = list("b").add("former", "admin").add("ops", "admin");
        try (LocalNode a = start("a", listA, OLD_SECRET);
                LocalNode b = start("b", listB, NEW_SECRET + "\n" + OLD_SECRET)) {
            assertThat(doctor(a, b)).doesNotContain("access file");

            listA.remove("former");
            a.pass(Duration.ofSeconds(3));

            assertThat(doctor(a, b)).contains("problem The access files of nodes a and b differ");
        }
    }

    @Test
    void different_cluster_secrets_are_not_taken_for_different_files() throws IOException {
        try (LocalNode a = start("a", list("a").add("ops", "admin"), OLD_SECRET);
                LocalNode b = start("b", list("b").add("ops", "admin"), NEW_SECRET)) {
            assertThat(doctor(a, b)).contains("node b").doesNotContain("access file");
        }
    }

    @Test
    void a_node_without_an_access_file_is_found() throws IOException {
        try (LocalNode open = new LocalNode("name=a");
                LocalNode secured = start("b", list("b").add("ops", "admin"), OLD_SECRET)) {
            assertThat(doctor(open, secured)).contains("problem Node b has an access file, and node a has none");
        }
    }
}
