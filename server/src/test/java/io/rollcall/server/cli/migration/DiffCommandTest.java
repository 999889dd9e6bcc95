package io.rollcall.server.cli.migration;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static io.rollcall.server.cli.migration.Listings.shown;
import static io.rollcall.server.cli.migration.Listings.up;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Output and exit codes of {@code rollcall diff}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DiffCommandTest {
    @AutoClose
    private final LocalNode ours = new LocalNode();

    @AutoClose
    private final ListingServer theirs = new ListingServer();

    /** Events of a watch, one for each second. */
    private final Queue<Runnable> seconds = new ArrayDeque<>();

    private long nanos;

    @BeforeAll
    void start() {
        ours.register(up("ORDERS", "o-1"));
    }

    @BeforeEach
    void reset() {
        nanos = 0;
        seconds.clear();

        theirs.lists(up("ORDERS", "o-1"));
    }

    private void theirsIsBusy() {
        theirs.answers("/eureka/apps", aResponse().withStatus(503));
    }

    private CommandRun diff(String... options) {
        return CommandRun.of(List.of("diff", ours.url(), theirs.url()), options);
    }

    @Test
    void a_registry_without_namespaces_is_read_whole_with_a_note() {
        CommandRun run = diff("--namespace", "dev");

        assertThat(run.out()).contains("/ns/dev/eureka/ has 0 instances", "ORDERS/o-1: only at the second");
        assertThat(run.err()).hasLineCount(1).contains("has no namespaces, so all of it is read");
    }

    private CommandRun watch(String length, String timeout) {
        String command =
                "diff %s %s --watch --for %s --timeout %s".formatted(ours.url(), theirs.url(), length, timeout);
        return CommandRun.onClock(() -> nanos, this::pause, command.split(" ", -1));
    }

    private void pause(Duration pause) {
        nanos += pause.toNanos();
        if (!seconds.isEmpty()) {
            seconds.remove().run();
        }
    }

    @Test
    void equal_registries_of_both_kinds_give_exit_code_0() {
        CommandRun run = diff().expect(0);

        assertThat(run.out())
                .hasLineCount(3)
                .contains("first:  " + ours.url() + "/eureka/ has 1 instance of 1 application")
                .contains("second: " + theirs.url() + " has 1 instance of 1 application")
                .contains("No difference.");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void a_watch_ends_although_an_excepted_application_differs() {
        theirs.lists(up("ORDERS", "o-1"), up("EUREKA-SERVER", "old-1"));
        diff("--except", "stock").expect(1);

        CommandRun run = diff("--except", "stock, eureka-server", "--watch", "--for", "0s");

        assertThat(run.expect(0).out()).contains("No difference.");
        assertThat(run.err()).containsOnlyOnce("neither registry has the application 'stock'");
    }

    @Test
    void each_difference_is_printed_on_a_line_and_the_exit_code_is_1() {
        theirs.lists(Listings.json(
                shown(up("ORDERS", "o-1").instance().withMetadata(Map.of("colour", "blue"))), up("STOCK", "s-1")));

        CommandRun run = diff().expect(1);

        assertThat(run.out().lines().skip(2))
                .containsExactly(
                        "ORDERS/o-1: metadata.colour: none at the first, blue at the second",
                        "STOCK/s-1: only at the second (UP)",
                        "2 differences in 2 instances: 0 only at the first, 1 only at the second.");
    }

    @Test
    void json_is_valid_in_a_terminal_that_supports_only_ascii() {
        theirs.lists(Listings.json(up("ORDERS", "o-1"), up("ORDERS", "für-alle")));

        CommandRun run = diff("--json");

        assertThat(run.out()).matches("\\p{ASCII}+");
        assertThat(run.json().at("/differences/0/id").textValue()).isEqualTo("für-alle");
    }

    @Test
    void json_contains_all_differences() {
        theirs.lists(up("STOCK", "s-1"));

        CommandRun run = diff("--json");

        JsonNode json = run.json();
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).hasLineCount(1);
        assertThat(json.at("/equal").booleanValue()).isFalse();
        assertThat(json.at("/second/url").textValue()).isEqualTo(theirs.url());
        assertThat(json.at("/differences/1").toString())
                .isEqualTo(
                        "{\"app\":\"STOCK\",\"id\":\"s-1\",\"field\":\"instance\",\"first\":null,\"second\":\"UP\"}");
    }

    @Test
    void the_text_form_is_limited_and_has_no_control_characters() {
        theirs.lists(Listings.json(IntStream.range(0, 1_200)
                        .mapToObj(i -> up("STOCK", "s-" + i))
                        .toArray(io.rollcall.client.model.RegisteredInstance[]::new))
                .replace("s-7\"", "s-7\\u001b[31m\""));

        CommandRun run = diff();

        assertThat(run.out())
                .contains("... and 201 differences more; --json lists all")
                .contains("s-7?[31m");
        assertThat(run.out().lines()).hasSize(1_004);
    }

    @Test
    void an_unreadable_registry_gives_exit_code_2_and_one_line() {
        theirsIsBusy();

        diff().expectFailure(2, "rollcall: " + theirs.url() + " is unavailable");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "diff URL|SECOND",
                "diff URL my_host:8761|the URL of SECOND",
                "diff URL URL --for 5s|--for goes with --watch only",
                "diff URL URL --watch --for long|for: 'long' (from flag --for) is not allowed",
                "diff URL URL --port 1|--port"
            })
    void an_invalid_argument_gives_exit_code_2_and_one_line(String arguments, String words) {
        CommandRun.of(arguments.replace("URL", ours.url()).split(" ", -1)).expectFailure(2, words);
    }

    @Test
    void a_watch_ends_with_0_once_both_were_equal_for_the_given_time() {
        String different = Listings.json(up("ORDERS", "o-1"), up("STOCK", "s-1"));
        String equal = Listings.json(up("ORDERS", "o-1"));
        theirs.lists(different);
        seconds.addAll(List.of(
                () -> {},
                () -> theirs.lists(equal),
                () -> theirs.lists(different),
                () -> theirs.lists(equal),
                () -> {},
                () -> {}));

        CommandRun run = watch("3s", "5m").expect(0);

        assertThat(nanos).isEqualTo(Duration.ofSeconds(7).toNanos());
        assertThat(run.err().lines())
                .containsExactly(
                        "after 0 s: 1 difference in 1 instance: 0 only at the first, 1 only at the second.",
                        "after 2 s: No difference.",
                        "after 3 s: 1 difference in 1 instance: 0 only at the first, 1 only at the second.",
                        "after 4 s: No difference.");
        assertThat(run.out()).hasLineCount(3).endsWith("No difference." + System.lineSeparator());
    }

    @Test
    void a_watch_continues_while_a_registry_restarts() {
        seconds.addAll(List.of(this::theirsIsBusy, () -> theirs.lists(up("ORDERS", "o-1")), () -> {}));

        CommandRun run = watch("2s", "5m").expect(0);
        assertThat(nanos).isEqualTo(Duration.ofSeconds(4).toNanos());
        assertThat(run.err()).contains("after 1 s: " + theirs.url() + " is unavailable (503)");
    }

    @Test
    void a_watch_that_times_out_lists_the_differences_and_ends_with_1() {
        theirs.lists(up("STOCK", "s-1"));

        CommandRun run = watch("2s", "5s").expect(1);
        assertThat(nanos).isEqualTo(Duration.ofSeconds(5).toNanos());
        assertThat(run.out()).contains("STOCK/s-1: only at the second (UP)");
        assertThat(run.err()).contains("given up after 5 s: still different");
    }

    @Test
    void a_watch_that_times_out_without_one_registry_ends_with_2() {
        theirsIsBusy();

        CommandRun run = watch("2s", "5s").expect(2);
        assertThat(run.err()).contains("given up after 5 s: " + theirs.url() + " is unavailable");
    }

    @Test
    void a_watch_with_zero_duration_ends_at_the_first_equal_comparison() {
        watch("0s", "5s").expect(0);
        assertThat(nanos).isZero();
    }
}
