package io.arewealive.standalone.system;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to systemd that the server is ready and alive. Does nothing unless the server runs in a unit with
 * {@code Type=notify}. The notifier runs {@code systemd-notify}, because Java has no Unix datagram sockets. Not
 * thread-safe.
 */
public final class SystemdNotifier {

    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final boolean isEnabled;
    private final boolean hasWatchdog;

    /** Creates the notifier of a process with these environment variables. */
    public SystemdNotifier(Map<String, String> environment) {
        this.isEnabled = environment.containsKey("NOTIFY_SOCKET");
        this.hasWatchdog = isEnabled && environment.containsKey("WATCHDOG_USEC");
    }

    /** Returns whether systemd waits for {@link #ready}. */
    public boolean isEnabled() {
        return isEnabled;
    }

    /** Reports that startup is complete. */
    public void ready() {
        if (isEnabled) {
            send("READY=1");
        }
    }

    /**
     * Resets the systemd watchdog, which restarts the server if this method is not called within {@code WatchdogSec}.
     */
    public void alive() {
        if (hasWatchdog) {
            send("WATCHDOG=1");
        }
    }

    private static void send(String message) {
        try {
            Process process =
                    new ProcessBuilder("systemd-notify", message).inheritIO().start();
            try {
                if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                    LOG.warn("systemd-notify {} failed; check that the unit has NotifyAccess=all", message);
                }
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            LOG.warn("systemd-notify cannot be run, so systemd will restart this server: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
