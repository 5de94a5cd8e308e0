package io.arewealive.internal;

import io.arewealive.failover.Attendance;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.Failover;
import io.arewealive.part.Registration;
import java.time.Duration;

/**
 * Implements the deprecated methods of {@link Failover} by calling their renamed replacements, so that AWA's own
 * implementations define only the replacements. The deprecated methods stay abstract in {@link Failover}, because users
 * implement them.
 */
public interface CurrentFailover extends Failover {
    @Override
    Registration addHook(String name, String leadership, Driver hook);

    @Override
    Attendance pollRemoteHook(DriverStatus status, Duration stop, Duration wait) throws InterruptedException;

    @Override
    void removeRemoteHook(String hook);

    @Override
    @Deprecated
    default Registration addDriver(String name, String leadership, Driver driver) {
        return addHook(name, leadership, driver);
    }

    @Override
    @Deprecated
    default Attendance attend(DriverStatus status, Duration stop, Duration wait) throws InterruptedException {
        return pollRemoteHook(status, stop, wait);
    }

    @Override
    @Deprecated
    default void dismiss(String driver) {
        removeRemoteHook(driver);
    }
}
