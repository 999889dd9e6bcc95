package io.rollcall.raft;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Records what this module logs until it is closed, also for other tests that run at the same time. Thread-safe. */
public final class RaftLogLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger log = (Logger) LoggerFactory.getLogger("io.rollcall.raft");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    public RaftLogLines() {
        start();
        log.addAppender(this);
    }

    /** Each has the level, the message, and the message of its exception if it has one. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    protected void append(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        lines.add(event.getLevel() + " " + event.getFormattedMessage()
                + (thrown == null ? "" : " with " + thrown.getMessage()));
    }

    @Override
    public void close() {
        log.detachAppender(this);
    }
}
