package io.rollcall.server.conformance.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the docs list exactly the tests of the kit that Eureka fails. */
class ConformanceTableTest {
    private static final Path PAGE = Path.of("..", "docs", "internals", "testing.md");
    private static final List<Class<?>> KIT = List.of(
            ReceivedBatchesTest.class,
            ReplicatedRequestsTest.class,
            SentBatchesTest.class,
            PeerOutcomesTest.class,
            EurekaPeerConflictTest.class,
            FailedItemsTest.class);

    @Test
    void the_table_has_a_row_for_each_test_that_eureka_fails_and_no_other() throws IOException {
        List<String> expected = KIT.stream()
                .flatMap(section -> Stream.of(section.getDeclaredMethods()))
                .filter(test -> test.isAnnotationPresent(EurekaDiffers.class))
                .map(test -> "| " + KitTable.situation(test) + " | "
                        + test.getAnnotation(EurekaDiffers.class).value() + " |")
                .toList();

        Stream<String> rows = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("| situation | Eureka instead |"))
                .skip(2)
                .takeWhile(line -> !line.isEmpty());

        assertThat(rows).isNotEmpty().containsExactlyInAnyOrderElementsOf(expected);
    }
}
