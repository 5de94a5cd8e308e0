package io.arewealive.standalone.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures Logback in code, because parsing XML would take as long as the rest of the startup. It logs AWA's own
 * messages, and the warnings of libraries. A file given by {@code -Dlogback.configurationFile} replaces this
 * configuration.
 */
public final class StderrLog extends ContextAwareBase implements Configurator {

    private static final String OWN = "io.arewealive";

    /** JGroups logs its internal messages under the names of subclasses in this package. */
    private static final String CHANNEL = OWN + ".core.network";

    /** For {@link java.util.ServiceLoader}. */
    public StderrLog() {}

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty("logback.configurationFile") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        var layout = new LineLayout();
        layout.setContext(context);
        layout.start();
        var appender = new ErrAppender(layout);
        appender.setName(ErrAppender.NAME);
        appender.setContext(context);
        appender.addFilter(new LibraryFilter(context.getLogger(CHANNEL)));
        appender.start();
        var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        root.addAppender(appender);
        context.getLogger(OWN).setLevel(Level.INFO);
        context.getLogger(CHANNEL).setLevel(Level.WARN);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Sets the log level of AWA: {@code error}, {@code warn}, {@code info} or {@code debug}. */
    public static void level(String word) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            Level level = Level.toLevel(word, Level.INFO);
            context.getLogger(OWN).setLevel(level);
            context.getLogger(CHANNEL).setLevel(level == Level.INFO ? Level.WARN : level);
        }
    }

    /** Passes all subsequent log lines to a writer. Does nothing if a custom logging configuration is in use. */
    static void writeBy(Consumer<String> writer) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(ErrAppender.NAME)
                        instanceof ErrAppender ours) {
            ours.writeBy(writer);
        }
    }

    /** Redirects warnings of libraries that use {@code java.util.logging} to the same log. */
    public static void takeOverJdkLog() {
        LogManager.getLogManager().reset();
        var root = LogManager.getLogManager().getLogger("");
        root.setLevel(java.util.logging.Level.WARNING);
        root.addHandler(new ToSlf4j());
    }

    private static final class ToSlf4j extends Handler {

        @Override
        public void publish(LogRecord record) {
            String name = record.getLoggerName() == null ? "jdk" : record.getLoggerName();
            LoggerFactory.getLogger(name).warn(name + ": " + record.getMessage(), record.getThrown());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
