package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;

import io.rollcall.server.node.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileCheckTest {
    @TempDir
    Path folder = Path.of(".");

    private Path secret(String permissions) throws IOException {
        Path file = Files.writeString(folder.resolve("cluster-secret"), "0123456789abcdef".repeat(2));
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    @Test
    void a_world_readable_secret_is_found() throws IOException {
        Path file = secret("rw-r--r--");
        assertProblem(
                new FileCheck(config("cluster-secret-file=" + file)),
                "Every user of this machine can read the secrets in " + file + " (cluster-secret-file)",
                "chmod 600 " + file);
        secret("rw-r-----");
        assertNoProblem(new FileCheck(config("cluster-secret-file=" + file)));
    }

    @Test
    void a_file_that_does_not_exist_or_has_a_wrong_content_is_found() throws IOException {
        Path missing = folder.resolve("missing");
        assertProblem(
                new FileCheck(config("cluster-secret-file=" + missing)),
                missing + " does not exist",
                "make one with: openssl rand -hex 32 > cluster-secret; chmod 600 cluster-secret");
        Path access = Files.writeString(folder.resolve("access"), "joe boss sha256:" + "ab".repeat(32));
        Files.setPosixFilePermissions(access, PosixFilePermissions.fromString("rw-------"));
        assertProblem(
                new FileCheck(config("access.file=" + access)),
                access + ", line 1: 'boss' is no role",
                "the roles are read, register=PATTERNS, operate, eureka and admin");
    }

    @Test
    void a_file_beside_the_configuration_and_not_in_the_working_directory_is_used() throws IOException {
        secret("rw-------");
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), "cluster-secret-file: cluster-secret\n");

        assertNoProblem(new FileCheck(Features.resolve(Optional.of(file), Map.of(), Map.of())));
    }

    @Test
    void a_data_directory_that_cannot_be_created_is_found() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        assertProblem(
                new FileCheck(config("data-dir=" + file.resolve("data"))),
                file + " is no directory",
                "--data-dir /var/lib/rollcall");
    }

    @Test
    void a_node_without_a_store_needs_the_data_directory_for_its_last_list() throws IOException {
        String data = "data-dir=" + Files.writeString(folder.resolve("file"), "");
        String peers = "peers=http://127.0.0.1:8762";
        String secret = "cluster-secret-file=" + secret("rw-------");

        assertProblem(
                new FileCheck(config(data, peers, secret)),
                "The saved registry cannot be stored",
                "--data-dir /var/lib/rollcall");
        assertNoProblem(new FileCheck(config(data, peers, secret, "remember=false")));
    }

    @Test
    void a_node_that_is_not_among_its_members_is_found() {
        assertProblem(
                new FileCheck(config("name=c", "raft.members=a@127.0.0.1:9761,b@127.0.0.1:9762")),
                "this member, c, is not among the raft members [a, b]",
                "correct the value or file that the line above names");
    }
}
