package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script that replaces the pods. A script replaces kubectl, and notes what happens to two pods. */
class RolloutTest {
    /** An evicted pod is still ready at first, then gone, then new, and then ready. */
    private static final String KUBECTL = """
            case "$*" in
              *poddisruptionbudget*) ;;
              *statefulset*) echo 2 ;;
              create*)
                pod=$(basename "$(dirname "$3")")
                if [ -f refusal ]; then cat refusal >&2; rm refusal; echo "refused $pod" >>events; exit 1; fi
                grep -q "\\"name\\": \\"$pod\\"" && echo "evicted $pod" >>events
                printf 'old True\\n\\nnew False\\nnew True\\n' >"$pod" ;;
              *)
                [ -f "$5" ] || { echo old True; exit; }
                head -1 "$5"
                [ "$(head -1 "$5")" != 'new True' ] || echo "ready $5" >>events
                tail -n +2 "$5" >rest; mv rest "$5" ;;
            esac
            """;

    @TempDir
    Path folder = Path.of(".");

    private void install(String name, String script) throws IOException {
        assertThat(Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    private int rollOut(String firstRefusal, int limitSeconds) throws IOException {
        install("kubectl", KUBECTL);
        install("sleep", "");
        Files.writeString(folder.resolve("refusal"), firstRefusal);
        ProcessBuilder script = new ProcessBuilder(
                "bash", Manifests.FOLDER.resolve("rollout").toAbsolutePath().toString(), "registry", "" + limitSeconds);
        script.directory(folder.toFile()).redirectErrorStream(true);
        script.environment().merge("PATH", folder.toString(), (path, own) -> own + ":" + path);
        try (TestProcess run = TestProcess.start(script, line -> {})) {
            return run.awaitEnd(Eventually.PATIENCE);
        }
    }

    @Test
    void a_pod_stops_when_the_budget_permits_it_and_the_one_before_is_ready() throws IOException {
        assertThat(rollOut("Cannot evict pod as it would violate the pod's disruption budget.", 600))
                .isZero();

        assertThat(Files.readAllLines(folder.resolve("events")))
                .containsExactly(
                        "refused rollcall-0",
                        "evicted rollcall-0",
                        "ready rollcall-0",
                        "evicted rollcall-1",
                        "ready rollcall-1");
    }

    @Test
    void any_other_refusal_ends_the_rollout() throws IOException {
        assertThat(rollOut("Error from server (Forbidden)", 600)).isOne();

        assertThat(Files.readAllLines(folder.resolve("events"))).containsExactly("refused rollcall-0");
    }

    @Test
    void the_time_limit_ends_a_rollout_that_the_budget_blocks() throws IOException {
        assertThat(rollOut("It would violate the pod's disruption budget.", 0)).isOne();
        assertThat(Files.readAllLines(folder.resolve("events"))).containsExactly("refused rollcall-0");
    }

    @Test
    void updates_and_evictions_replace_one_pod_at_a_time() {
        Manifests manifests = new Manifests();

        assertThat(manifests.statefulSet().at("/updateStrategy/type").asText()).isEqualTo("RollingUpdate");
        assertThat(manifests.statefulSet().path("minReadySeconds").asInt()).isPositive();
        assertThat(manifests
                        .all("PodDisruptionBudget")
                        .get(0)
                        .at("/spec/maxUnavailable")
                        .asInt())
                .isOne();
    }
}
