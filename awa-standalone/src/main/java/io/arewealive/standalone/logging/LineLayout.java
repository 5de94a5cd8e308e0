package io.arewealive.standalone.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.core.LayoutBase;
import java.time.Instant;

/**
 * Formats an event as one line with the time in UTC, the level and the message. An exception follows with the top frame
 * of its stack trace. Logback's pattern layout could do the same, but parsing a pattern takes a twentieth of the
 * startup time.
 */
final class LineLayout extends LayoutBase<ILoggingEvent> {

    private static final int SECOND = 1_000;
    private static final int LEVEL_WIDTH = 6;

    @Override
    public String doLayout(ILoggingEvent event) {
        var line = new StringBuilder(128);
        appendTime(line, event.getTimeStamp());
        String level = event.getLevel().toString();
        line.append(' ').append(level).append(" ".repeat(LEVEL_WIDTH - level.length()));
        line.append(event.getFormattedMessage()).append(System.lineSeparator());
        IThrowableProxy thrown = event.getThrowableProxy();
        if (thrown != null) {
            appendThrown(line, thrown);
        }
        return line.toString();
    }

    private static void appendTime(StringBuilder line, long millis) {
        long fraction = Math.floorMod(millis, SECOND);
        line.append(Instant.ofEpochMilli(millis - fraction));
        line.setLength(line.length() - 1);
        line.append('.').append(Long.toString(SECOND + fraction), 1, 4).append('Z');
    }

    private static void appendThrown(StringBuilder line, IThrowableProxy thrown) {
        line.append(thrown.getClassName());
        if (thrown.getMessage() != null) {
            line.append(": ").append(thrown.getMessage());
        }
        line.append(System.lineSeparator());
        StackTraceElementProxy[] frames = thrown.getStackTraceElementProxyArray();
        if (frames != null && frames.length > 0) {
            line.append('\t').append(frames[0].getSTEAsString()).append(System.lineSeparator());
        }
    }
}
