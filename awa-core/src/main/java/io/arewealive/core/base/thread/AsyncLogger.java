package io.arewealive.core.base.thread;

import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Logs through SLF4J without blocking the threads of a node. Those threads hand their lines to a separate thread,
 * because the log destination can block, for example a terminal after Ctrl-S. Application threads write directly.
 */
public final class AsyncLogger {

    /** Control characters, including those that change the text direction. */
    private static final Pattern CONTROLS =
            Pattern.compile("[[\\p{Cc}&&[^\\t]]\\u2028\\u2029\\u202a-\\u202e\\u2066-\\u2069]");

    private final Logger logger;

    private AsyncLogger(Logger logger) {
        this.logger = logger;
    }

    /** Returns the logger of a class. */
    public static AsyncLogger of(Class<?> type) {
        return new AsyncLogger(LoggerFactory.getLogger(type));
    }

    /** Returns the logger with this name. */
    public static AsyncLogger named(String name) {
        return new AsyncLogger(LoggerFactory.getLogger(name));
    }

    /** Logs details for troubleshooting. */
    public void debug(String text, @Nullable Object... values) {
        if (logger.isDebugEnabled()) {
            write(logger::debug, text, values);
        }
    }

    /** Logs a change of state. */
    public void info(String text, @Nullable Object... values) {
        if (logger.isInfoEnabled()) {
            write(logger::info, text, values);
        }
    }

    /** Logs that something was lost or rejected. */
    public void warn(String text, @Nullable Object... values) {
        if (logger.isWarnEnabled()) {
            write(logger::warn, text, values);
        }
    }

    /** Logs a problem that requires action by an operator. */
    public void error(String text, @Nullable Object... values) {
        if (logger.isErrorEnabled()) {
            write(logger::error, text, values);
        }
    }

    /**
     * Escapes line breaks and terminal control characters, so that text from other processes cannot forge log records.
     */
    static String onOneLine(String text) {
        return CONTROLS.matcher(text)
                .replaceAll(found -> String.format(
                        Locale.ROOT, "\\\\u%04x", (int) found.group().charAt(0)));
    }

    /** Formats the text immediately, because the values may change before it is written. */
    private static void write(BiConsumer<String, Throwable> level, String text, @Nullable Object... values) {
        FormattingTuple line = MessageFormatter.arrayFormat(text, values);
        String record = onOneLine(line.getMessage());
        Runnable writing = () -> level.accept(record, line.getThrowable());
        if (Thread.currentThread() instanceof NodeThread own) {
            own.owner().writeLogLine(writing);
        } else {
            writing.run();
        }
    }
}
