package io.arewealive.core.packages;

import io.arewealive.core.packages.agents.WatchdogDevice;
import io.arewealive.core.packages.host.Watchdog;
import java.nio.file.Path;
import java.time.Duration;

/** A model of the {@link Watchdog} with a hardware device, which resets its host as late as it may. */
final class SimWatchdog {
    static final WatchdogDevice DEVICE = new WatchdogDevice(Path.of("watchdog"), Duration.ofSeconds(2));

    private final SimHost host;
    private boolean isArmed;
    private long deadline;

    SimWatchdog(SimHost host) {
        this.host = host;
    }

    void arm() {
        isArmed = true;
    }

    boolean isArmed() {
        return isArmed;
    }

    void permit(Duration time) {
        deadline = host.cluster.now + time.toNanos();
    }

    void stopEnded(boolean isStopped) {
        isArmed &= !isStopped;
    }

    void tick() {
        if (isArmed && host.cluster.now >= deadline + 2 * DEVICE.timeout().toNanos()) {
            host.log("is reset by its watchdog");
            host.powerOff();
        }
    }
}
