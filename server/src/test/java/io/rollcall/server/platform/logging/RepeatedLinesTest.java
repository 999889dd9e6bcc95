package io.rollcall.server.platform.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RepeatedLinesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ListAppender<ILoggingEvent> written = new ListAppender<>();
    private final LoggerContext context = new LoggerContext();
    private final Logger log = context.getLogger("io.rollcall.Example");

    @BeforeEach
    void install() {
        context.addTurboFilter(new RepeatedLines(nanos::get, context.getLogger("io.rollcall.Counts")));
        written.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(written);
    }

    private List<String> lines() {
        List<String> lines =
                written.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        written.list.clear();
        return lines;
    }

    @Test
    void a_repeated_warning_is_written_once_a_minute_with_the_number_of_the_others() {
        for (int second = 0; second < 60; second++) {
            log.warn("{} sent an unreadable message", "b");
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        }
        assertThat(lines()).containsExactly("b sent an unreadable message");

        log.warn("{} sent an unreadable message", "b");
        assertThat(lines())
                .containsExactly("59 more lines like the next one were left out", "b sent an unreadable message");
    }

    @Test
    void different_texts_of_a_statement_are_written_up_to_ten_a_minute() {
        for (int peer = 0; peer < 50; peer++) {
            log.error("peer {} failed", peer);
        }
        assertThat(lines()).hasSize(10).contains("peer 0 failed", "peer 9 failed");
    }

    @Test
    void other_levels_and_statements_are_not_affected() {
        for (int i = 0; i < 20; i++) {
            log.info("registered");
        }
        log.warn("one");
        log.warn("other");
        assertThat(lines()).hasSize(22);
    }
}
