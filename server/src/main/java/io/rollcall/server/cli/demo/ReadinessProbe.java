package io.rollcall.server.cli.demo;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

public final class ReadinessProbe {
    private static final Duration PATIENCE = Duration.ofMillis(500);
    private static final long PAUSE_MILLIS = 200;
    private static final int MOST_QUESTIONS = 500;

    private final HttpClient http = HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(PATIENCE)
            .build();

    /** Asks a node until it is ready. Gives up after 100 s to 350 s, or when {@code ended} reaches zero. */
    public boolean await(String page, CountDownLatch ended) throws InterruptedException {
        HttpRequest question = HttpRequest.newBuilder(URI.create(page + "health/ready"))
                .timeout(PATIENCE)
                .build();
        for (int asked = 0; asked < MOST_QUESTIONS; asked++) {
            if (isReady(question)) {
                return true;
            }
            if (ended.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                return false;
            }
        }
        return false;
    }

    private boolean isReady(HttpRequest question) throws InterruptedException {
        try {
            return http.send(question, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }
}
