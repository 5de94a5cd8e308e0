package io.arewealive.jmx;

import io.arewealive.command.CommandId;
import java.time.Duration;
import java.util.UUID;
import javax.management.ReflectionException;

/** Creates command ids. An id contains the server's current log index, which is cached for 100 ms. Thread-safe. */
final class RemoteIds {

    private static final long MAX_AGE_NANOS = Duration.ofMillis(100).toNanos();

    /**
     * The additional timeout for requesting an id. A server that has just started may wait this long for its cluster.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private volatile LogPosition lastPosition = new LogPosition(0, System.nanoTime() - MAX_AGE_NANOS);

    /** The server's log index, and the time at which this client requested the index. */
    private record LogPosition(long logIndex, long requestedNanos) {}

    CommandId next(Link link) {
        LogPosition last = lastPosition;
        long now = System.nanoTime();
        if (now - last.requestedNanos() < MAX_AGE_NANOS) {
            return CommandId.madeAt(last.logIndex());
        }
        try {
            var made = CommandId.parse((String) link.invoke(RemoteNodeTable.TYPE, "newCommandId", TIMEOUT));
            lastPosition = new LogPosition(made.logIndex().orElse(0), now);
            return made;
        } catch (IllegalStateException e) {
            if (e.getCause() instanceof ReflectionException) {
                return new CommandId(UUID.randomUUID()); // an older server creates no ids and accepts any id
            }
            throw e;
        }
    }
}
