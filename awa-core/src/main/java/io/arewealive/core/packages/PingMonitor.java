package io.arewealive.core.packages;

import io.arewealive.core.packages.records.HostFacts.Link;
import io.arewealive.core.packages.rules.CallResult;
import java.net.InetAddress;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;

/** Checks once a second whether a package's ping address responds. Used only by the controller thread. */
final class PingMonitor implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int UNKNOWN_AFTER = 2;
    private static final int DOWN_AFTER = 5;

    private final SerialCalls calls;
    private final AtomicInteger misses = new AtomicInteger(UNKNOWN_AFTER);
    private volatile boolean isCalling;
    private OptionalLong sentNanos = OptionalLong.empty();

    PingMonitor(SerialCalls calls) {
        this.calls = calls;
    }

    /**
     * Sends a ping if one is due, and returns the link state. After a few missed pings, the state is unknown. After
     * further missed pings, the state is down. The intermediate state keeps a package from moving to a node that is
     * about to report a lost link too.
     */
    Link read(InetAddress address, Link ofInterfaces, long nanos) {
        if (!isCalling && (sentNanos.isEmpty() || nanos - sentNanos.getAsLong() >= INTERVAL.toNanos())) {
            isCalling = true;
            sentNanos = OptionalLong.of(nanos);
            calls.submit(
                    () -> address.isReachable((int) INTERVAL.toMillis())
                            ? CallResult.OK
                            : CallResult.failed("no answer"),
                    result -> {
                        misses.updateAndGet(count -> result.equals(CallResult.OK) ? 0 : count + 1);
                        isCalling = false;
                    });
        }
        int missed = misses.get();
        if (ofInterfaces == Link.DOWN || missed >= DOWN_AFTER) {
            return Link.DOWN;
        }
        return missed < UNKNOWN_AFTER ? Link.UP : Link.UNKNOWN;
    }

    @Override
    public void close() {
        calls.close();
    }
}
