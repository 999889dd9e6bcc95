package io.rollcall.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the class names of shaded copies of Netty, and of its transports for other operating systems. The starter's
 * {@code EventLoopsIT} tests real threads.
 */
class EventLoopsTest {
    @Test
    void each_transport_of_netty_is_a_loop_also_in_a_shaded_copy() {
        assertThat(List.of(
                        "io.netty.channel.nio.NioEventLoop",
                        "io.netty.channel.kqueue.KQueueEventLoop",
                        "io.netty.incubator.channel.uring.IOUringEventLoop",
                        "io.netty.channel.ManualIoEventLoop",
                        "io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoop",
                        "io.grpc.netty.shaded.io.netty.channel.SingleThreadIoEventLoop"))
                .allMatch(EventLoops::isLoop);
    }

    @Test
    void an_executor_without_connections_is_no_loop() {
        assertThat(List.of(
                        "io.netty.channel.DefaultEventLoop",
                        "io.netty.util.concurrent.DefaultEventExecutor",
                        "kotlinx.coroutines.BlockingEventLoop"))
                .noneMatch(EventLoops::isLoop);
    }
}
