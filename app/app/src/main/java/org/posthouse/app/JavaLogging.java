package org.posthouse.app;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;

/// Brings what libraries log by the JDK's own means into the one log, in its format and by its levels.
public final class JavaLogging extends Handler {
    private final SimpleFormatter messages = new SimpleFormatter();

    private JavaLogging() {}

    /// From now on.
    public static void join() {
        LogManager.getLogManager().reset();
        LogManager.getLogManager().getLogger("").addHandler(new JavaLogging());
    }

    @Override
    public void publish(LogRecord entry) {
        LoggerFactory.getLogger(String.valueOf(entry.getLoggerName()))
                .atLevel(level(entry.getLevel()))
                .setCause(entry.getThrown())
                .log(messages.formatMessage(entry));
    }

    private static org.slf4j.event.Level level(Level level) {
        return level.intValue() >= Level.SEVERE.intValue()
                ? org.slf4j.event.Level.ERROR
                : level.intValue() >= Level.WARNING.intValue()
                        ? org.slf4j.event.Level.WARN
                        : level.intValue() >= Level.INFO.intValue()
                                ? org.slf4j.event.Level.INFO
                                : org.slf4j.event.Level.DEBUG;
    }

    @Override
    public void flush() {
        // The log flushes itself.
    }

    @Override
    public void close() {
        // Nothing is held.
    }
}
