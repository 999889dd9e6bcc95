package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Stops a node that has unanswered requests. */
final class NodeStop {
    /** More than the two waits after which a {@link HttpServer} without requests stops. */
    private static final int WAITS = 4;

    private NodeStop() {}

    /** Begins the stop, and fails unless the node closes its port and then keeps waiting. */
    static Future<?> beginAndExpectToWait(LocalNode node) {
        int port = node.port();
        FutureTask<?> ended = new FutureTask<>(node::close, true);
        Thread stopping = new Thread(ended);
        stopping.start();
        Eventually.asserted(() -> assertThatIOException().isThrownBy(() -> new HttpConnection(port).close()));
        long before = waits(stopping);
        Eventually.until(() -> ended.isDone() || waits(stopping) >= before + WAITS);
        assertThat(ended).isNotDone();
        return ended;
    }

    private static long waits(Thread thread) {
        ThreadInfo running = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        return running == null ? 0 : running.getWaitedCount();
    }
}
