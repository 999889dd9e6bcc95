package io.rollcall.spring;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class ReactiveLookUpsTest {
    private final CompletableFuture<List<String>> list = new CompletableFuture<>();
    private final Flux<String> lookUp = new ReactiveLookUps().of(list::copy, this::answer);

    private void answer() {
        list.complete(List.of("orders"));
    }

    @Test
    void a_look_up_blocks_a_thread_that_creates_a_bean_even_after_startup() {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.registerBean(
                    "subscriber",
                    Object.class,
                    () -> lookUp.map(name -> Thread.currentThread())
                            .next()
                            .toFuture()
                            .getNow(new Thread(() -> {})),
                    bean -> bean.setLazyInit(true));
            context.refresh();

            assertThat(context.getBean("subscriber")).isSameAs(Thread.currentThread());
        }
    }

    @Test
    void a_subscriber_that_blocks_delays_neither_the_client_nor_another_subscriber() {
        CompletableFuture<String> released = new CompletableFuture<>();
        CompletableFuture<String> before = lookUp.next().toFuture();
        lookUp.subscribe(name -> released.join());
        CompletableFuture<String> after = lookUp.next().toFuture();
        assertThat(list).isNotDone();

        answer();

        assertThat(CompletableFuture.allOf(before, after)).succeedsWithin(PATIENCE);
        released.complete("");
    }

    @Test
    void callers_that_fill_the_elastic_pool_of_reactor_get_their_answer() {
        int threads = Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE;
        List<CompletableFuture<String>> calls = Stream.generate(() -> Mono.fromCallable(lookUp::blockLast)
                        .subscribeOn(Schedulers.boundedElastic())
                        .toFuture())
                .limit(threads)
                .toList();
        Eventually.until(() -> list.getNumberOfDependents() == threads);

        answer();

        assertThat(CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new)))
                .succeedsWithin(PATIENCE);
    }
}
