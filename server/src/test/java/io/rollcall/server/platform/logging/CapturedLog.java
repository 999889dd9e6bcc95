package io.rollcall.server.platform.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/** Collects what a logger writes, from the level debug on, until it is closed. Thread-safe. */
public final class CapturedLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final Logger logger;

    public CapturedLog(String loggerName) {
        logger = (Logger) LoggerFactory.getLogger(loggerName);
        forgetRepeatedLines(logger.getLoggerContext());
        start();
        logger.addAppender(this);
        logger.setLevel(Level.DEBUG);
    }

    /** All tests of a JVM share that filter, so the warnings of earlier tests could use up its limit. */
    private static void forgetRepeatedLines(LoggerContext context) {
        context.getTurboFilterList()
                .replaceAll(filter -> filter instanceof RepeatedLines
                        ? new RepeatedLines(System::nanoTime, context.getLogger(RepeatedLines.class))
                        : filter);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(event.getLevel() + " " + event.getFormattedMessage());
    }

    /** The lines so far, each as level and message. A test may remove lines. */
    public Queue<String> lines() {
        return lines;
    }

    public List<String> linesWith(String words) {
        return lines.stream().filter(line -> line.contains(words)).toList();
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        logger.setLevel(null);
    }
}
