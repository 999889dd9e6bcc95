package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import jakarta.ws.rs.HEAD;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A client that sends invalid chunks gets 400, and the log gets no stack trace. */
@ParameterizedClass(name = "fast lane: {0}")
@ValueSource(booleans = {true, false})
class BrokenChunksTest {
    private static final String HEAD = RawRequest.of("POST", "/eureka/apps/ORDERS")
            .header("Content-Type", "application/json")
            .header("Transfer-Encoding", "chunked")
            .toString();

    private final LocalNode node;
    private final Queue<String> traces = new ConcurrentLinkedQueue<>();
    private final Logger ours = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    private final java.util.logging.Logger grizzly = java.util.logging.Logger.getLogger("org.glassfish.grizzly");

    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getThrowableProxy() != null) {
                traces.add(event.getFormattedMessage());
            }
        }
    };

    private final Handler handler = new StreamHandler() {
        @Override
        public synchronized void publish(LogRecord logged) {
            if (logged.getThrown() != null) {
                traces.add(logged.getMessage());
            }
        }
    };

    BrokenChunksTest(boolean lane) {
        node = LocalNode.of(Map.of(), lane);
    }

    @BeforeEach
    void listen() {
        appender.start();
        ours.addAppender(appender);
        grizzly.addHandler(handler);
    }

    @AfterEach
    void close() {
        grizzly.removeHandler(handler);
        ours.detachAppender(appender);
        node.close();
    }

    @Test
    void broken_chunks_are_answered_400_without_a_stack_trace() throws IOException {
        for (List<String> pieces : List.of(
                List.of(HEAD + "zz\r\n"),
                List.of(HEAD, "zz\r\n"),
                List.of(HEAD + "2\r\n{ \r\nzz\r\n"),
                List.of(HEAD + "2\r\n{ \r\n", "zz\r\n"),
                List.of(HEAD + "2\r\n{ }", "\r\n"))) {
            try (HttpConnection connection = new HttpConnection(node.port())) {
                for (String piece : pieces) {
                    connection.send(piece);
                }
                connection.read().expectProblem(400, "the chunks of the body");
                assertThat(connection.rest()).isEmpty();
            }
        }
        // close() returns after the threads that answer these requests have ended.
        node.close();
        assertThat(traces).isEmpty();
    }
}
