package io.rollcall.server.platform.http.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class RequestLanesTest {
    private static final URI BUSY = URI.create("http://a/told");

    private final List<Runnable> threads = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private final RequestLanes lanes = new RequestLanes(threads::add);

    private Runnable add(URI url, String name) {
        FutureTask<?> request = new FutureTask<>(() -> sent.add(name));
        lanes.add(url, request);
        return request;
    }

    @Test
    void requests_beyond_the_limit_wait_and_delay_no_other_url() {
        Runnable first = add(BUSY, "first");
        for (int i = 1; i < RequestLanes.THREADS_PER_URL; i++) {
            add(BUSY, "hanging");
        }
        Runnable late = add(BUSY, "late");
        add(BUSY, "waiting");
        add(URI.create("http://a/batch"), "batch");

        assertThat(lanes.withdraw(BUSY, first)).isFalse();
        assertThat(lanes.withdraw(BUSY, late)).isTrue();
        threads.get(RequestLanes.THREADS_PER_URL).run();
        threads.get(0).run();

        assertThat(sent).containsExactly("batch", "first", "waiting");
    }
}
