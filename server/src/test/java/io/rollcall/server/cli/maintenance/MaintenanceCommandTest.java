package io.rollcall.server.cli.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class MaintenanceCommandTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    @BeforeEach
    void startBoth() {
        start("1");
        start("2");
    }

    /** Uses entries, because no lease may end while the clock runs ahead of the command. */
    private void start(String id) {
        run("register shop --id %1$s --host web-%1$s --ip 10.0.0.%1$s --port 80 --persistent".formatted(id))
                .expect(0);
    }

    private CommandRun run(String line) {
        return CommandRun.at(node, line.split(" ", -1));
    }

    /** The command's clock moves only in its pauses, so a slow machine causes no time-out. */
    private CommandRun maintenance(String line) {
        AtomicLong nanos = new AtomicLong();
        String[] words = ("maintenance " + line + " --at " + node.url()).split(" ", -1);
        var run = CompletableFuture.supplyAsync(
                () -> CommandRun.onClock(nanos::get, pause -> nanos.addAndGet(pause.toNanos()), words));
        Eventually.until(() -> {
            node.pass(Duration.ofMillis(500));
            return run.isDone();
        });
        return run.join();
    }

    @Test
    void a_canary_waits_for_the_delay_and_the_restart_and_gets_its_weight() {
        assertThat(maintenance("on shop --host web-1 --delay 3s").expect(0).out())
                .contains("out of service", "To end the maintenance: rollcall maintenance off shop --host web-1 --at ");
        assertThat(maintenance("on shop --host web-1 --delay 4s --json")
                        .json()
                        .path("delaySeconds")
                        .asInt())
                .isEqualTo(4);
        assertThat(maintenance("off shop --host web-1 --wait 1s").expect(1).err())
                .contains("SHOP 1 is an entry without a health check; register it again");
        maintenance("on shop --host web-2").expectFailure(1, "--take-last");

        node.pass(Duration.ofSeconds(1));
        run("cancel shop 1").expect(0);
        start("1");
        assertThat(maintenance("off shop --host web-1 --weight 0.1 --stable 3s --wait 30s")
                        .expect(0)
                        .err())
                .contains("stay ready for 3 s", " s left");

        assertThat(run("ls shop").out()).containsPattern("1 +up +10.0.0.1:80 +0.1");
        run("set shop --where host=web-1 --weight none").expect(0);
        assertThat(run("ls shop").out()).doesNotContain("WEIGHT", "maintenance");
    }

    @Test
    void an_override_that_keeps_the_instance_out_gives_the_exit_code_3() {
        maintenance("on shop 1 --delay 0s").expect(0);
        run("drain shop 1").expect(0);

        CommandRun off = maintenance("off shop 1 --no-restart --json").expect(3);

        assertThat(off.json().path("state").asText()).isEqualTo("INCOMPLETE");
        assertThat(off.err()).contains("SHOP", "override");
    }

    @Test
    void a_dry_run_and_wrong_arguments_store_no_rule() {
        assertThat(maintenance("on shop --dry-run").expect(0).out()).contains("needs --take-last", "Dry run");
        run("maintenance").expectFailure(2, "on, off or ls");
        maintenance("on").expectFailure(2, "select the instances");
        maintenance("on shop --host=").expectFailure(2, "host");
        maintenance("on shop --where color").expectFailure(2, "color");
        maintenance("on shop 1 --ignore-node z").expectFailure(2, "z");
        maintenance("on shop 1 --delay soon").expectFailure(2, "--delay");

        assertThat(run("maintenance ls").out()).startsWith("No maintenance rule");
    }

    @Test
    void the_other_commands_name_the_rule() {
        assertThat(maintenance("on shop 1 --reason disk&fan --delay 0s")
                        .expect(0)
                        .out())
                .contains("rollcall maintenance off shop 1 '--reason=disk&fan'");

        for (String line : List.of(
                "ls",
                "ls shop",
                "ls --host web-1",
                "get shop 1",
                "why shop",
                "why shop 1",
                "doctor",
                "undrain shop 1",
                "override shop 1 up")) {
            CommandRun run = run(line).expect(0);
            assertThat(run.out() + run.err()).as(line).contains("maintenance of SHOP 1", "(disk&fan)");
        }
        assertThat(run("ls --host web-2").err() + run("get shop 2").out()).doesNotContain("maintenance");
    }

    @Test
    void a_rule_without_instances_is_listed_until_it_is_ended_by_force() {
        maintenance("on shop --where color=green --expect 3 --reason maintenance --for 30d --delay 0s")
                .expect(0);

        assertThat(run("maintenance ls").out())
                .containsPattern("SHOP --where color=green +0 +3 +2026-03-01\\S+ +2026-03-31.* maintenance");
        assertThat(run("ls shop").out()).contains("rollcall maintenance off SHOP --where color=green");
        assertThat(run("maintenance ls --namespace dev --json").json().path("rules"))
                .isEmpty();

        maintenance("off shop --where color=green --reason maintenance --force").expect(0);
        assertThat(run("maintenance ls --json").json().path("rules")).isEmpty();
    }

    @Test
    void the_json_says_whether_the_command_has_changed_anything() {
        String on = "on shop 1 --delay 0s --reason a";
        String off = "off shop 1 --no-restart --reason ab";

        assertThat(Stream.of(on, on, on + "b --take-over", off, off, off + " --weight 2", off + " --weight 2"))
                .extracting(line -> maintenance(line + " --json")
                        .expect(0)
                        .json()
                        .path("changed")
                        .asBoolean())
                .containsExactly(true, false, true, true, false, true, false);
    }

    @Test
    void suggestions_name_the_namespace_although_a_variable_names_another() {
        maintenance("on shop 1 --delay 0s").expect(0);
        Map<String, String> variables = Map.of("ROLLCALL_NAMESPACE", "dev", "ROLLCALL_AT", node.url());

        CommandRun.of(variables, "maintenance", "off", "shop", "1")
                .expectFailure(1, "run rollcall maintenance off SHOP 1 --namespace public");
        assertThat(maintenance("on shop 1 --delay 0s --namespace public").out()).contains(" --namespace public");
    }

    @Test
    void a_selector_without_a_match_names_its_metadata_keys() {
        maintenance("on shop --where status=up").expectFailure(1, "looks for status in the metadata");
    }

    @Test
    void the_help_of_the_group_lists_all_exit_codes() {
        assertThat(CommandRun.of("maintenance", "--help").out())
                .contains("the wait is unfinished", "has begun or ended");
    }
}
