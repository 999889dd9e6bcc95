package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.protocol.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapCheckTest {
    private static HeapCheck check(String cluster) {
        return new HeapCheck(List.of(NodeReports.of(cluster, "{}")));
    }

    private static HeapCheck check(int liveMib, int maxMib) {
        return check("{\"node\":\"a\",\"heap\":{\"liveBytes\":%d,\"maxBytes\":%d}}"
                .formatted((long) liveMib << 20, (long) maxMib << 20));
    }

    @Test
    void a_heap_that_stays_full_is_found_with_a_larger_one() {
        assertProblem(
                check(450, 512),
                "The heap of node a stays full after garbage collections: 450 of 512 MiB.",
                "ROLLCALL_JAVA_OPTS=-Xmx1024m   (node a; or lower its cache-mib)");
    }

    private static HeapCheck budget(String share, int usedMib) {
        return check(
                "{\"node\":\"a\",\"heap\":{\"maxBytes\":%d,\"shares\":{\"%s\":{\"usedBytes\":%d,\"capacityBytes\":%d}}}}"
                        .formatted(256 << 20, share, usedMib << 20, 100 << 20));
    }

    @Test
    void a_budget_is_found_before_it_is_used_up() {
        assertThat(budget("registry", 79).run())
                .contains(Finding.ok("Node a uses 79 of the 100 MiB that its heap budget has for instances."));
        assertThat(budget("connections", 81).run())
                .contains(Finding.problem(
                        "Node a uses 81 of the 100 MiB that its heap budget has for connections. Beyond that, it refuses new ones.",
                        "ROLLCALL_JAVA_OPTS=-Xmx512m   (node a)"));
    }

    @Test
    void a_heap_with_room_is_shown_and_one_of_an_earlier_release_is_left_out() {
        assertThat(check(100, 512).run())
                .containsExactly(Finding.ok("The heap of node a has room: 100 of 512 MiB are in use."));
        assertThat(check("{\"node\":\"a\"}").run()).isEmpty();
    }
}
