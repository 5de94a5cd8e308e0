package io.arewealive.jmx.bean;

import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.failover.Failover;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.Shapes;
import io.arewealive.spi.Attendance;
import io.arewealive.spi.RemoteHooks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import javax.management.openmbean.SimpleType;

/**
 * The MBean for hooks that run outside this node's process, such as {@code awa driver}. The code calls a hook a driver.
 * The MBean tells a hook whether this node is the leader, and for how long the leadership is guaranteed.
 */
final class FailoverBean {

    private static final String DRIVER = "driver";

    private FailoverBean() {}

    static OpenBean<List<DriverStatus>> of(Failover failover, Supplier<List<DriverStatus>> drivers) {
        var waiters = new LongPollWaiters();
        return OpenBean.<List<DriverStatus>>describe(
                        "The drivers that follow leaderships on this node, and the"
                                + " operations for drivers in other processes.",
                        drivers)
                .attribute(Field.texts(
                        "driverNames",
                        "Names of the drivers on this node. Their status is in the Cluster MBean.",
                        shown -> shown.stream().map(DriverStatus::name).toList()))
                .attribute(Field.number(
                        "lostLeases",
                        "leases",
                        "Number of leases that this node has failed to renew in time since startup.",
                        shown -> failover.lostLeases()))
                .operation(new Operation(
                        "attend",
                        "Tells a driver in another process whether this node is the leader, and for how"
                                + " long its leadership is guaranteed. The driver must call again before that"
                                + " time expires.",
                        Impact.CHANGES,
                        Shapes.ATTENDANCE.type(),
                        List.of(
                                Parameter.text(DRIVER, "Name of the driver."),
                                Parameter.text("leadership", "Name of the leadership that the driver follows."),
                                Parameter.text("state", "State of the driver: starting, started, stopping or stopped."),
                                Parameter.number(
                                        "token",
                                        "lease number",
                                        "Fencing token that the driver knows; 0 if" + " there is none."),
                                Parameter.text(
                                        "problem",
                                        "Why the last call of the driver failed; empty if it" + " succeeded."),
                                Parameter.number(
                                        "stop",
                                        "milliseconds",
                                        "How long the driver may take to stop; other nodes wait this long before they"
                                                + " take over."),
                                LongPollWaiters.parameter("change")),
                        arguments -> Shapes.ATTENDANCE.row(attend(failover, waiters, arguments))))
                .operation(new Operation(
                        "dismiss",
                        "Unregisters a driver that has stopped everything it had started.",
                        Impact.CHANGES,
                        SimpleType.BOOLEAN,
                        List.of(Parameter.text(DRIVER, "Name of the driver.")),
                        arguments -> {
                            remoteHooks(failover).removeRemoteHook(arguments.text(DRIVER));
                            return true;
                        }))
                .build();
    }

    private static RemoteHooks remoteHooks(Failover failover) {
        if (failover instanceof RemoteHooks hooks) {
            return hooks;
        }
        throw new UnsupportedOperationException("this node does not support hooks in other processes");
    }

    private static Attendance attend(Failover failover, LongPollWaiters waiters, Arguments arguments) {
        long token = arguments.number("token");
        var status = new DriverStatus(
                arguments.text(DRIVER),
                arguments.text("leadership"),
                Words.parse(DriverState.class, "state", arguments.text("state")),
                token == 0 ? OptionalLong.empty() : OptionalLong.of(token),
                Instant.now(),
                Optional.of(arguments.exactText("problem")).filter(problem -> !problem.isEmpty()));
        var wait = LongPollWaiters.read(arguments);
        boolean waits = waiters.tryEnter(wait);
        try {
            return remoteHooks(failover)
                    .pollRemoteHook(status, Duration.ofMillis(arguments.number("stop")), waits ? wait : Duration.ZERO);
        } catch (InterruptedException e) {
            throw LongPollWaiters.interrupted("change", e);
        } finally {
            if (waits) {
                waiters.leave();
            }
        }
    }
}
