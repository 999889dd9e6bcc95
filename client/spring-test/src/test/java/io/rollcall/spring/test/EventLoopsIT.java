package io.rollcall.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.DefaultEventExecutorGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutorGroup;
import io.rollcall.client.internal.EventLoops;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/**
 * Tests which real threads skip the wait of a first look-up. Spring Boot 3 has Netty 4.1, and Spring Boot 4 has Netty
 * 4.2.
 */
@Tag("system")
class EventLoopsIT {
    private static boolean skipsWait(Executor thread) {
        return CompletableFuture.supplyAsync(EventLoops::includesCurrentThread, thread)
                .join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_io_loop_skips_the_wait(boolean isNative) {
        LoopResources loops = LoopResources.create("loop", 1, true);
        try {
            assertThat(skipsWait(loops.onServer(isNative))).isTrue();
        } finally {
            loops.dispose();
        }
    }

    @Test
    void the_workers_of_netty_wait() {
        EventExecutorGroup workers = new DefaultEventExecutorGroup(1);
        try {
            assertThat(skipsWait(workers)).isFalse();
            assertThat(skipsWait(task ->
                            new DefaultThreadFactory("worker").newThread(task).start()))
                    .isFalse();
        } finally {
            var unused = workers.shutdownGracefully();
        }
    }

    @Test
    void the_schedulers_of_reactor_wait() {
        assertThat(skipsWait(Schedulers.parallel()::schedule)).isFalse();
        assertThat(skipsWait(Schedulers.boundedElastic()::schedule)).isFalse();
    }
}
