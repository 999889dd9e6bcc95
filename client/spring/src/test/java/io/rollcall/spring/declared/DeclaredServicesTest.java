package io.rollcall.spring.declared;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

class DeclaredServicesTest {
    private final List<String> followed = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> answer = new CompletableFuture<>();

    private DeclaredServices declared(Duration wait, Declarations... sources) {
        return new DeclaredServices(
                List.of(sources),
                name -> {
                    followed.add(name);
                    return answer.copy();
                },
                wait);
    }

    @Test
    void the_start_asks_for_all_names_and_then_waits_once() {
        DeclaredServices declared =
                declared(Duration.ofDays(1), () -> Flux.range(0, 300).map(number -> "s" + number));
        Thread start = new Thread(declared::start);
        start.start();

        Eventually.until(() -> start.getState() == Thread.State.TIMED_WAITING);
        assertThat(followed).hasSize(300);

        answer.complete(null);
        Eventually.until(() -> !start.isAlive());
    }

    @Test
    void an_outage_and_sources_that_fail_or_hang_do_not_stop_the_start() {
        Declarations broken = () -> {
            throw new IllegalStateException("planted");
        };

        declared(Duration.ofMillis(1), broken, Flux::never, () -> Flux.just("orders", " "))
                .start();

        assertThat(followed).containsExactly("orders");
    }

    @Test
    void a_refresh_reads_nothing_while_beans_are_still_created() {
        declared(Duration.ZERO, () -> Flux.just("orders")).refresh();

        assertThat(followed).isEmpty();
    }
}
