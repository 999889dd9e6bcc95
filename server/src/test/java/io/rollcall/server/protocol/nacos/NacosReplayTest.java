package io.rollcall.server.protocol.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The differential test: a node gets the requests that a real Nacos server has answered, by HTTP and gRPC. */
class NacosReplayTest {
    @AutoClose
    private static final NacosNode NODE = new NacosNode("self-preservation.enabled=false");

    static IntStream seeds() {
        return IntStream.rangeClosed(1, 10);
    }

    @Tag("system")
    @ParameterizedTest
    @MethodSource("seeds")
    void a_seeded_sequence_gets_the_answers_of_nacos(int seed) throws IOException {
        NacosRecording recording = NacosRecording.read("seed-" + seed);
        assertThat(recording.exchanges()).isNotEmpty();
        try (StepRunner node = runner("seed-" + seed)) {
            recording.exchanges().forEach(exchange -> replay(node, exchange));
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_deliberate_difference_occurs_and_has_a_row_in_the_docs(NacosDifference difference) throws IOException {
        List<NacosRecording.Exchange> exchanges =
                NacosRecording.read(difference.name()).exchanges();
        assertThat(exchanges).extracting(NacosRecording.Exchange::step).isEqualTo(difference.steps());
        NacosRecording.Exchange last = exchanges.get(exchanges.size() - 1);
        try (StepRunner node = runner("of-" + difference.name().toLowerCase(Locale.ROOT))) {
            exchanges.subList(0, exchanges.size() - 1).forEach(exchange -> replay(node, exchange));
            JsonNode answer = node.run(last.step());

            assertThat(NacosRecording.matches(last.answer(), answer))
                    .as("%s equals %s", answer, last.answer())
                    .isFalse();
            assertThat(answer.toString()).contains(difference.instead.replace('\'', '"'));
        }
        assertThat(rows()).contains(difference.row);
    }

    @Test
    void the_docs_name_each_field_that_is_not_compared() throws IOException {
        assertThat(rows()).contains(NacosRecording.LEFT_OUT);
    }

    private static String rows() throws IOException {
        return Files.readAllLines(Path.of("../docs/nacos.md")).stream()
                .filter(line -> line.startsWith("|"))
                .collect(Collectors.joining("\n"));
    }

    private static StepRunner runner(String namespace) {
        NODE.awaitConnections(0);
        // The connections of the last sequence must not count as closing together with those of this one.
        NODE.pass(10);
        return new StepRunner(NODE.port(), namespace);
    }

    private static void replay(StepRunner node, NacosRecording.Exchange exchange) {
        Runnable comparison = () -> {
            JsonNode answer = node.run(exchange.step());
            assertThat(NacosRecording.matches(exchange.answer(), answer))
                    .withFailMessage(() -> exchange.step() + "\nNacos:    " + exchange.answer() + "\nRollcall: "
                            + NacosRecording.comparable(answer))
                    .isTrue();
        };
        if (exchange.step().startsWith("pushed")) {
            Eventually.asserted(comparison::run);
        } else {
            comparison.run();
        }
        if (exchange.step().startsWith("close")) {
            // A node waits 5 s for the client to register again.
            NODE.awaitConnections(node.connections());
            for (int second = 0; second < 6; second++) {
                node.takePushes();
                NODE.pass(1);
            }
        }
    }
}
