package io.rollcall.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.InstanceBody;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedOptionsTest {
    @AutoClose
    private static final LocalNode node = new LocalNode();

    private static CommandRun run(String line) {
        return CommandRun.of(line.replace("URL", node.url()).split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--at URL --namespace serve --json ls",
                "--json --at=URL ls --namespace serve",
                "--namespace=serve ls --at URL --json"
            })
    void the_options_work_before_the_command(String line) {
        node.post("/ns/serve/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1").json())
                .expect(204);

        assertThat(run(line).expect(0).json().at("/applications/0/name").asText())
                .isEqualTo("SHOP");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--at URL raft status", "raft --at URL status", "--at URL doctor --json"})
    void they_reach_a_subcommand_and_a_command_with_settings(String line) {
        assertThat(run(line).expect(0).json().isObject()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--credentials-file missing.txt --at URL ls|--credentials-file|missing.txt",
                "--trusted-file missing.pem --at URL ls|--trusted-file|missing.pem",
                "--at URL|--at needs a command|rollcall --help",
                "--at URL lss|unknown command 'lss'|rollcall --help",
                "--at URL config|unknown option '--at'|rollcall config --help"
            })
    void a_mistake_ends_with_2_and_one_line(String line, String what, String where) {
        run(line).expectFailure(2, what, where);
    }

    @Test
    void the_arguments_of_a_program_stay_as_they_are() {
        assertThat(SharedOptions.moveBehindCommand(List.of("--at", "a", "register", "--", "run", "--json", "x")))
                .containsExactly("register", "--at", "a", "--", "run", "--json", "x");
    }

    @Test
    void a_setting_before_a_command_that_reads_none_gets_a_warning() {
        assertThat(run("--port 1 ls --at URL").expect(0).err().strip())
                .isEqualTo("rollcall: --port has no effect before ls; name the node with --at");
        assertThat(run("--port 1 config").expect(0).err()).isEmpty();
    }

    @Test
    void the_value_of_a_setting_may_be_the_name_of_a_command() {
        assertThat(run("--name demo --insecure config").expect(0).out())
                .containsPattern("(?m)^name +demo ")
                .containsPattern("(?m)^insecure +true ");
        run("--access.file access --port none").expectFailure(2, "port: 'none'");
        run("--config config").expectFailure(2, "file config does not exist");
    }
}
