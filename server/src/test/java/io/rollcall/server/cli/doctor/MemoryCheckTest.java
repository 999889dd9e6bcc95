package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;

import org.junit.jupiter.api.Test;

class MemoryCheckTest {
    private static final long MIB = 1 << 20;

    @Test
    void a_heap_that_leaves_no_memory_is_found() {
        assertProblem(
                new MemoryCheck(config(), 900 * MIB, 1_024 * MIB),
                "The heap may grow to 900 MiB of 1024 MiB",
                "ROLLCALL_JAVA_OPTS=-XX:MaxRAMPercentage=60");
        assertNoProblem(new MemoryCheck(config(), 600 * MIB, 1_024 * MIB));
    }

    @Test
    void a_cache_larger_than_half_of_the_heap_is_found() {
        assertProblem(
                new MemoryCheck(config("cache-mib=400"), 600 * MIB, 1_024 * MIB),
                "cache-mib is 400, more than half of the heap of 600 MiB",
                "--cache-mib 0");
    }
}
