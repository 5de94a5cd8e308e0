package io.arewealive.standalone.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Suppresses JGroups' internal messages below the error level, such as join timeouts and unknown addresses, because AWA
 * reports their consequences itself.
 *
 * <p>The filter recognizes AWA's own messages by their prefix, {@code node=}. It cannot use the logger name, because
 * JGroups also logs under the names of AWA's subclasses.
 */
final class LibraryFilter extends Filter<ILoggingEvent> {

    private static final String OWN_PREFIX = "node=";

    private final Logger channel;

    /**
     * Creates a filter.
     *
     * @param channel the logger of the package that extends JGroups; if it is set to debug, all messages pass, for
     *     troubleshooting
     */
    LibraryFilter(Logger channel) {
        this.channel = channel;
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        boolean library = event.getLoggerName().startsWith(channel.getName())
                || event.getLoggerName().startsWith("org.jgroups");
        boolean ours = event.getMessage() != null && event.getMessage().startsWith(OWN_PREFIX);
        boolean quiet = library
                && !ours
                && !channel.isDebugEnabled()
                && !event.getLevel().isGreaterOrEqual(Level.ERROR);
        return quiet ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
