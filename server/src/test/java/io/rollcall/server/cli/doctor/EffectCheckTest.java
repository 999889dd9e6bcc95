package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;

import io.rollcall.server.node.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EffectCheckTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "access.anonymous=all|there is no access.file",
                "tls.required=false|there is no tls.key-file",
                "tls.trusted-file=x|there are no peers",
                "eureka-peers-delay=1s|there are no eureka-peers",
                "raft.election-timeout=1s|there are no raft.members",
            })
    void a_setting_without_the_one_that_it_needs_is_found(String setting, String because) {
        assertProblem(
                new EffectCheck(config(setting)),
                setting.replaceFirst("=.*", "") + " has no effect, because " + because,
                "remove: --" + setting.replace('=', ' '));
    }

    @Test
    void persistent_entries_of_a_cluster_need_members() {
        String[] cluster = {"peers=http://b:8761", "cluster-secret-file=x", "raft.cluster=east", "name=a"};
        assertProblem(
                new EffectCheck(config(cluster)), "only if there are raft.members", "remove: --raft.cluster east");
        assertNoProblem(
                new EffectCheck(config(cluster[0], cluster[1], cluster[2], cluster[3], "raft.members=a@127.0.0.1:1")));
        assertNoProblem(new EffectCheck(config("raft.cluster=east")));
    }

    @ParameterizedTest
    @CsvSource({
        "data-dir=data",
        "proxies.restart-grace=5m",
        "health.enabled=false",
        "health.ephemeral=false",
        "health.allow=10.0.0.0/8"
    })
    void the_settings_of_the_last_list_and_of_connects_apply_to_a_cluster_without_members(String setting) {
        assertNoProblem(new EffectCheck(config("peers=http://b:8761", "cluster-secret-file=x", setting)));
    }

    @Test
    void the_line_to_change_has_the_form_of_its_source(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), "health:\n  enabled: false\n  parallel: 5\n");

        assertProblem(
                new EffectCheck(Features.resolve(Optional.of(file), Map.of(), Map.of())),
                "health.parallel has no effect, because health.enabled is false",
                "remove: health.parallel: 5   (file " + file + ")");
        assertProblem(
                new EffectCheck(Features.resolve(Optional.empty(), Map.of("ROLLCALL_TLS_REQUIRED", "false"), Map.of())),
                "tls.required has no effect",
                "remove: ROLLCALL_TLS_REQUIRED=false");
    }
}
