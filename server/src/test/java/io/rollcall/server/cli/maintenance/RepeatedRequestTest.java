package io.rollcall.server.cli.maintenance;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.http.Fault;
import com.github.tomakehurst.wiremock.stubbing.Scenario;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.PatientMock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command against scripted answers. Only its pauses move its clock. */
class RepeatedRequestTest {
    private static final ResponseDefinitionBuilder DONE = answer(200, "'state':'DONE','message':'safe'");
    private static final ResponseDefinitionBuilder DELAY = answer(
            429,
            "'state':'WAITING','message':'waiting for caches','secondsLeft':52,'delaySeconds':900,'warnings':['odd']");
    private static final ResponseDefinitionBuilder STARTING = answer(503, "'code':'NOT_READY','detail':'it starts'");

    @AutoClose
    private final PatientMock mock = new PatientMock();

    private final AtomicLong nanos = new AtomicLong();
    private int secondsPerPause = 1;

    private static ResponseDefinitionBuilder answer(int status, String fields) {
        return WireMock.jsonResponse("{" + fields.replace('\'', '"') + "}", status);
    }

    /** The last answer repeats. */
    private void script(ResponseDefinitionBuilder... answers) {
        for (int i = 0; i < answers.length; i++) {
            var stub = WireMock.post(anyUrl())
                    .inScenario("answers")
                    .whenScenarioStateIs(i == 0 ? Scenario.STARTED : "" + i);
            mock.stubFor((i + 1 < answers.length ? stub.willSetStateTo("" + (i + 1)) : stub).willReturn(answers[i]));
        }
    }

    private CommandRun run(String line) {
        return CommandRun.onClock(
                nanos::get,
                pause -> nanos.addAndGet(pause.toNanos() * secondsPerPause),
                ("maintenance " + line + " --at " + mock.baseUrl()).split(" ", -1));
    }

    @Test
    void the_command_outlasts_a_restart_of_its_only_node() {
        script(STARTING, DELAY, WireMock.aResponse().withFault(Fault.CONNECTION_RESET_BY_PEER), STARTING, DELAY, DONE);

        CommandRun run = run("on shop --json").expect(0);

        assertThat(run.json().path("state").asText()).isEqualTo("DONE");
        assertThat(run.err()).contains("waiting for a node: ", "it starts");
        assertThat(mock.getAllServeEvents())
                .as("newest first")
                .extracting(event -> event.getRequest().getUrl().contains("resume=true"))
                .containsExactly(true, true, true, true, false, false);
    }

    @Test
    void an_unchanged_wait_gets_a_line_every_ten_seconds_and_ends_with_1() {
        script(DELAY);

        assertThat(run("on shop --wait 15s").expect(1).err().lines())
                .containsExactly(
                        "rollcall: odd",
                        "  0 s  waiting for caches (52 s left)",
                        " 10 s  waiting for caches (52 s left)",
                        "rollcall: --wait has passed, and it is not safe to continue: waiting for caches. Repeat the command to wait longer");
    }

    @Test
    void the_result_is_changed_if_any_request_has_changed_something() {
        script(
                answer(429, "'state':'WAITING','changed':true,'message':''"),
                answer(200, "'state':'DONE','changed':false,'message':''"));

        assertThat(run("on shop --json").json().path("changed").asBoolean()).isTrue();
        assertThat(run("on shop --json").json().path("changed").asBoolean()).isFalse();
    }

    @Test
    void the_command_waits_for_ten_minutes_for_room_at_a_busy_node() {
        secondsPerPause = 60;
        script(answer(503, "'code':'OVERLOADED','detail':'many wait'"));

        run("on shop").expect(2);

        assertThat(Duration.ofNanos(nanos.get())).hasMinutes(10);
    }

    @Test
    void a_long_delay_lengthens_the_default_wait() {
        secondsPerPause = 300;
        script(DELAY);

        run("on shop").expect(1);

        assertThat(Duration.ofNanos(nanos.get())).hasMinutes(30);
    }

    @Test
    void a_node_that_never_answers_ends_the_command_with_2_after_a_minute() {
        secondsPerPause = 20;
        script(STARTING);

        assertThat(run("off shop").expect(2).err()).contains("no node has responded in time");
        assertThat(Duration.ofNanos(nanos.get())).hasMinutes(1);
    }

    @ParameterizedTest
    @CsvSource({
        "400, BAD_REQUEST, 2, the cause",
        "403, NOT_ALLOWED, 1, the cause",
        "404, NO_SUCH_INSTANCE, 1, the cause",
        "409, LAST_INSTANCE, 1, the cause",
        "507, DISK_FULL, 1, the cause",
        "404, NO_SUCH_PATH, 2, 'is it a Rollcall node'"
    })
    void a_refusal_ends_the_command_at_once(int status, String code, int exitCode, String says) {
        script(answer(status, "'code':'" + code + "','detail':'the cause'"), DONE);

        run("on shop").expectFailure(exitCode, says);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'status':'ok'", "'state':'NEWER','message':''", "'state':'PREVIEW','message':''"})
    void the_status_200_alone_is_no_success(String fields) {
        script(answer(200, fields));

        assertThat(run("on shop --wait 1s").code()).isNotZero();
    }
}
