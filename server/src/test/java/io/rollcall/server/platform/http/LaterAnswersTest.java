package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests resources whose answer is complete only after the method has returned. */
@Tag("system")
class LaterAnswersTest {
    private static final int QUEUE = 10;

    private final AtomicReference<SlowResource> made = new AtomicReference<>();

    @AutoClose
    private final LocalNode node = new LocalNode(
            later -> {
                made.set(new SlowResource(later));
                return List.of(slow());
            },
            "shutdown.grace=5m",
            "workers=1",
            "limits.queue=" + QUEUE);

    private SlowResource slow() {
        return Objects.requireNonNull(made.get());
    }

    private CompletableFuture<HttpAnswer> ask(String method, String path) {
        return node.sendInBackground(method, path, method.equals("POST") ? "body" : "");
    }

    private void awaitAsked(int count) {
        Eventually.until(() -> slow().asked() == count && !slow().isCalled());
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD", "PUT", "DELETE", "POST"})
    void an_answer_that_another_thread_completes_is_written_by_the_pool_for_late_answers(String method) {
        CompletableFuture<HttpAnswer> asked = ask(method, "/slow/one");
        awaitAsked(1);
        assertThat(asked).isNotDone();

        slow().outcome("one").complete("words");

        HttpAnswer answer = asked.join();
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).isEqualTo("text/plain");
        if (!method.equals("HEAD")) {
            String[] words = answer.text().split(" ", -1);
            assertThat(words[0]).isEqualTo("words");
            assertThat(words[1]).matches(method.equals("DELETE") ? ".*" : "answer-worker-\\d+");
            assertThat(words[2]).matches("answer-worker-\\d+");
            assertThat(words[3]).isEqualTo(method.equals("POST") ? "body" : method.equals("PUT") ? "PUT" : "");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "PUT", "DELETE", "POST"})
    void a_complete_answer_is_written_by_the_thread_that_called_the_resource(String method) {
        slow().outcome("one").complete("words");

        String[] words = node.send(method, "/slow/one", method.equals("POST") ? new byte[] {'b'} : new byte[0])
                .text()
                .split(" ", -1);

        assertThat(words[0]).isEqualTo("words");
        assertThat(words[1]).isEqualTo(words[2]).doesNotStartWith("answer");
        // Short operations are answered on the thread that read them.
        switch (method) {
            case "GET" -> assertThat(words[1]).startsWith("read-worker-");
            case "POST" -> assertThat(words[1]).startsWith("worker-");
            default -> assertThat(words[1]).startsWith("Grizzly");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "PUT", "DELETE", "POST"})
    void a_failed_stage_is_answered_like_a_thrown_exception(String method) {
        slow().outcome("now").completeExceptionally(new InvalidInstanceException("what is wrong"));
        ask(method, "/slow/now").join().expectProblem(400, "what is wrong");

        CompletableFuture<HttpAnswer> later = ask(method, "/slow/later");
        awaitAsked(2);
        slow().outcome("later").completeExceptionally(new InvalidInstanceException("what is wrong"));
        later.join().expectProblem(400, "what is wrong");
    }

    @Test
    void an_unexpected_exception_is_answered_with_a_problem() {
        CompletableFuture<HttpAnswer> put = ask("PUT", "/slow/one");
        CompletableFuture<HttpAnswer> post = ask("POST", "/slow/two");
        awaitAsked(2);
        for (String name : List.of("one", "two")) {
            slow().outcome(name).completeExceptionally(new IllegalStateException("a fault, as the test wants it"));
        }

        for (CompletableFuture<HttpAnswer> asked : List.of(put, post)) {
            HttpAnswer answer = asked.join().expect(500);
            assertThat(answer.mediaType()).isEqualTo("application/problem+json");
            assertThat(answer.text()).contains("Internal error").doesNotContain("as the test wants it");
        }
    }

    @Test
    void pipelined_requests_are_answered_in_order() throws IOException {
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.send("PUT /slow/one HTTP/1.1\r\nHost: h\r\n\r\n"
                    + "POST /slow/two HTTP/1.1\r\nHost: h\r\nContent-Length: 1\r\n\r\nb"
                    + "PUT /eureka/apps/A/unknown HTTP/1.1\r\nHost: h\r\n\r\n");
            slow().outcome("two").complete("second");
            slow().outcome("one").complete("first");

            assertThat(connection.read().expect(200).text()).contains("first");
            assertThat(connection.read().expect(200).text()).contains("second");
            connection.read().expect(404);
        }
    }

    @Test
    void waiting_requests_block_no_other_request_and_too_many_are_refused() {
        List<CompletableFuture<HttpAnswer>> asked = new ArrayList<>();
        for (int i = 0; i < QUEUE; i++) {
            asked.add(ask(i % 2 == 0 ? "PUT" : "POST", "/slow/" + i));
        }
        awaitAsked(QUEUE);

        // The only worker is free.
        node.get("/api/v1/version").expect(200);
        for (String method : List.of("PUT", "POST", "GET")) {
            HttpAnswer refused = ask(method, "/slow/more").join();
            refused.expectProblem(503, "too many requests are waiting");
            assertThat(refused.header("Retry-After")).isEqualTo("1");
        }
        assertThat(slow().asked()).isEqualTo(QUEUE);

        for (int i = 0; i < QUEUE; i++) {
            slow().outcome("" + i).complete("words");
        }
        for (CompletableFuture<HttpAnswer> one : asked) {
            one.join().expect(200);
        }
        slow().outcome("more").complete("words");
        node.put("/slow/more").expect(200);
    }

    @Test
    void a_client_that_disconnects_while_it_waits_does_no_harm() throws IOException {
        for (int i = 0; i < 2 * QUEUE; i++) {
            try (HttpConnection connection = new HttpConnection(node.port())) {
                connection.socket().setSoLinger(i % 2 == 0, 0);
                connection.send(
                        i % 3 == 0
                                ? "POST /slow/" + i + " HTTP/1.1\r\nHost: h\r\nContent-Length: 1\r\n\r\nb"
                                : "PUT /slow/" + i + " HTTP/1.1\r\nHost: h\r\n\r\n");
                awaitAsked(i + 1);
            }
            slow().outcome("" + i).complete("words");
            Eventually.until(() -> slow().written.get() == slow().asked());
        }
        // This exceeds the limit of waiting requests, so each earlier request must have released its place.
        assertThat(node.put("/slow/1").text()).startsWith("words");

        // A request that still counted would delay this for the grace period.
        assertTimeout(Eventually.PATIENCE, node::close);
    }

    @Test
    void a_node_waits_for_late_answers_before_it_stops() throws Exception {
        CompletableFuture<HttpAnswer> put = ask("PUT", "/slow/put");
        CompletableFuture<HttpAnswer> post = ask("POST", "/slow/post");
        awaitAsked(2);

        Future<?> ended = NodeStop.beginAndExpectToWait(node);
        slow().outcome("put").complete("words");
        slow().outcome("post").complete("words");

        assertThat(put.join().text()).startsWith("words");
        assertThat(post.join().text()).startsWith("words");
        ended.get();
    }

    @Test
    void an_answer_after_the_time_out_is_discarded() {
        Map.of("put", ask("PUT", "/slow/put/brief"), "post", ask("POST", "/slow/post/brief"))
                .forEach((name, asked) -> {
                    asked.join().expectProblem(503, "no response in time");
                    assertThat(slow().suspended(name).resume("words")).isFalse();
                });
        node.put("/eureka/apps/A/unknown").expect(404);
    }

    @Test
    void long_polls_do_not_use_the_workers_for_late_answers() {
        CountDownLatch done = new CountDownLatch(1);
        slow().occupyWriters(done);
        try {
            node.get("/api/v1/watch", "Accept", "application/json").expect(200);
        } finally {
            done.countDown();
        }
    }

    @Test
    void a_drain_may_last_for_its_maximum_wait_time() {
        CompletableFuture<HttpAnswer> asked = ask("PUT", "/slow/one");
        awaitAsked(1);
        assertThat(slow().patience("one")).isGreaterThan(Duration.ofSeconds(60));
        slow().outcome("one").complete("words");
        asked.join().expect(200);
    }
}
