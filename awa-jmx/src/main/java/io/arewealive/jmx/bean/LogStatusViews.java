package io.arewealive.jmx.bean;

import io.arewealive.jmx.shape.LogPicture;
import io.arewealive.log.Log;
import java.util.function.Supplier;

/**
 * Supplies the current status of the log. The derived views of the log members are cached until a new member list is
 * published. Thread-safe, never blocks.
 */
final class LogStatusViews implements Supplier<LogPicture> {

    private final Log log;
    private volatile LogPicture last;

    LogStatusViews(Log log) {
        this.log = log;
        this.last = LogPicture.of(log.status());
    }

    @Override
    public LogPicture get() {
        LogPicture now = last.with(log.status());
        last = now;
        return now;
    }
}
