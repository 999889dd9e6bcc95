package io.rollcall.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.testkit.TestProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that is asked to stop while it starts ends like one that runs. */
@Tag("system")
class StoppedWhileStartingTest {
    /** A process that is asked to stop before the node says how. */
    static final class Starting {
        private Starting() {}

        public static void main(String[] arguments) throws InterruptedException {
            CountDownLatch stopping = new CountDownLatch(1);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                stopping.countDown();
                NodeProcess.awaitExit();
            }));
            new Thread(() -> System.exit(143)).start();
            stopping.await();
            NodeProcess.closeAtExit(() -> System.out.println("the node closes"));
        }
    }

    @Test
    void the_node_closes_and_the_process_ends_with_code_0() {
        try (TestProcess process =
                TestProcess.java(List.of("-cp", System.getProperty("java.class.path"), Starting.class.getName()))) {
            assertThat(process.awaitEnd(Duration.ofMinutes(1))).isZero();
            assertThat(process.output()).contains("the node closes");
        }
    }
}
