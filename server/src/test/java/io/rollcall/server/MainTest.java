package io.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class MainTest {
    private static final String PARALLELISM = "java.util.concurrent.ForkJoinPool.common.parallelism";

    private final Properties system = new Properties();

    @Test
    void only_a_small_machine_gets_a_larger_common_pool() {
        Main.enableCommonPool(system, 3);
        assertThat(system).isEmpty();

        Main.enableCommonPool(system, 2);
        assertThat(system).containsEntry(PARALLELISM, "2");
    }

    @Test
    void the_size_that_the_operator_has_set_stays() {
        system.setProperty(PARALLELISM, "8");

        Main.enableCommonPool(system, 1);

        assertThat(system).containsEntry(PARALLELISM, "8");
    }
}
