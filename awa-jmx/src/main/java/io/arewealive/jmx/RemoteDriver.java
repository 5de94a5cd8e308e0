package io.arewealive.jmx;

import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus;
import io.arewealive.internal.DriverRun;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Row;
import io.arewealive.spi.Attendance;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.management.openmbean.CompositeData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a hook ({@link Driver}) outside the AWA server's process. The hook is started when the server becomes the leader, and stopped when
 * the server loses the leadership.
 *
 * <pre>{@code
 * try (var driver = RemoteDriver.open(() -> new RemoteServer("127.0.0.1:7891", "operator", password), "proxy", "master", new Proxy())) {
 *     Thread.currentThread().join();
 * }
 * }</pre>
 *
 * <p>If the server exits, hangs or becomes unreachable, the hook is stopped before another node may take over. The stop happens immediately
 * if the connection breaks, and otherwise when the server's leadership is no longer guaranteed. Other nodes allow {@link Driver#timeout}
 * for the hook to stop.
 *
 * <p>The connection is re-established automatically. This class is thread-safe. It uses daemon threads whose names begin with
 * {@code awa-remote-driver-NAME}.
 */
public final class RemoteDriver implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RemoteDriver.class);
    private static final String TYPE = "Failover";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long WAIT_MILLIS = 500;
    private static final long INITIAL_PAUSE_MILLIS = 100;
    private static final long MAX_PAUSE_MILLIS = 5_000;

    private final Supplier<RemoteServer> server;
    private final String name;
    private final String leadership;
    private final DriverRun run;
    private final Duration stopTimeout;
    private final Thread pollingThread;
    private final Thread watchdogThread;

    /**
     * Guards {@link #link}. Connecting and disconnecting can take seconds, so they must not hold this object's monitor,
     * which the watchdog needs to stop the driver in time.
     */
    private final Object linkLock = new Object();

    private Optional<Link> link = Optional.empty();
    private boolean isLeader;
    private long expiresNanos;
    private boolean closed;

    private RemoteDriver(Supplier<RemoteServer> server, String name, String leadership, Driver driver) {
        this.server = server;
        this.name = name;
        this.leadership = leadership;
        this.run = new DriverRun(
                name, leadership, "remote", driver, work -> daemon(work, "driver"), Instant::now, pause -> false);
        this.stopTimeout = driver.timeout();
        this.pollingThread = daemon(this::poll, "asks");
        this.watchdogThread = daemon(this::enforceExpiry, "watches");
    }

    /**
     * Starts following a leadership. The driver receives the current state as soon as the server responds, and remains
     * stopped until then.
     *
     * @param server the address and credentials of the server; requested again before each connection
     * @param name the name of the driver, unique on the server
     * @param leadership the leadership to follow
     */
    public static RemoteDriver open(Supplier<RemoteServer> server, String name, String leadership, Driver driver) {
        var remote = new RemoteDriver(server, name, leadership, driver);
        remote.pollingThread.start();
        remote.watchdogThread.start();
        return remote;
    }

    private Thread daemon(Runnable work, String what) {
        var thread = new Thread(() -> runWithRestarts(work), "awa-remote-driver-" + name + "-" + what);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Runs a loop, and restarts it after an unexpected exception. The loops must keep running, because nothing else
     * would stop the driver when the leadership is lost.
     */
    private void runWithRestarts(Runnable work) {
        boolean failed = true;
        while (failed) {
            try {
                work.run();
                failed = false;
            } catch (RuntimeException | Error e) {
                LOG.error("driver {}: unexpected exception; the driver starts following its leadership again", name, e);
                LockSupport.parkNanos(Duration.ofMillis(INITIAL_PAUSE_MILLIS).toNanos());
            }
        }
    }

    /** Returns the status of the driver. */
    public DriverStatus status() {
        return run.status();
    }

    private void poll() {
        long pause = INITIAL_PAUSE_MILLIS;
        boolean isFailureLogged = false;
        try {
            while (!isClosed()) {
                long sent = System.nanoTime();
                try {
                    handleResponse(sent, attend());
                    pause = INITIAL_PAUSE_MILLIS;
                    isFailureLogged = false;
                } catch (RuntimeException e) { // the server cannot be reached, or its response cannot be read
                    handleFailure(e);
                    if (!isFailureLogged && !isClosed()) {
                        isFailureLogged = true;
                        LOG.warn(
                                "driver {} cannot reach its server, and will be stopped before its leadership can"
                                        + " expire; retrying: {}",
                                name,
                                e.toString());
                    }
                    Thread.sleep(pause);
                    pause = Math.min(2 * pause, MAX_PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Attendance attend() {
        DriverStatus driverStatus = run.status();
        Object answer = link().invoke(
                        TYPE,
                        "attend",
                        Duration.ofMillis(WAIT_MILLIS),
                        name,
                        leadership,
                        Words.of(driverStatus.state()),
                        driverStatus.token().orElse(0),
                        driverStatus.problem().orElse(""),
                        stopTimeout.toMillis(),
                        WAIT_MILLIS);
        return Row.of((CompositeData) answer).read(Attendance.COLUMNS);
    }

    private Link link() {
        synchronized (linkLock) {
            if (link.isEmpty()) {
                link = Optional.of(Link.open(List.of(server), BeanSearch.ONLY_NODE, TIMEOUT));
            }
            return link.get();
        }
    }

    private void disconnect() {
        synchronized (linkLock) {
            link.ifPresent(Link::close);
            link = Optional.empty();
        }
    }

    /**
     * Passes the leadership state from a response to the driver, and updates the time until which the leadership is
     * guaranteed. The server states the guarantee as a duration from the moment when it responded. That moment is
     * unknown here, so this method assumes the earliest one: when the request was sent, plus the server's waiting time.
     */
    private synchronized void handleResponse(long sent, Attendance answer) {
        expiresNanos = sent + answer.waited().plus(answer.valid()).toNanos();
        isLeader = answer.takeover().isPresent() && System.nanoTime() - expiresNanos < 0;
        run.isOn(answer.node());
        run.tell(isLeader ? answer.takeover() : Optional.empty());
        notifyAll();
    }

    /**
     * Closes the connection after a failed request. If the connection broke, the server may have exited, so the driver
     * is stopped immediately. After a timeout, the driver keeps running until the leadership is no longer guaranteed.
     */
    private void handleFailure(RuntimeException why) {
        boolean slow = why.getCause() instanceof TimeoutException;
        if (!slow) {
            synchronized (this) {
                isLeader = false;
                run.tell(Optional.empty());
            }
        }
        disconnect();
    }

    /**
     * Runs the watchdog loop, which stops the driver as soon as the leadership is no longer guaranteed, regardless of
     * the state of the connection.
     */
    private synchronized void enforceExpiry() {
        try {
            while (!closed) {
                long left = expiresNanos - System.nanoTime();
                if (!isLeader) {
                    wait();
                } else if (left > 0) {
                    wait(Math.max(1, left / 1_000_000));
                } else {
                    isLeader = false;
                    LOG.warn("driver {} is stopped, because its server has not responded in time", name);
                    run.tell(Optional.empty());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /**
     * Stops the driver, waits a limited time for it to stop, and unregisters it from the server. The wait allows for
     * the stop call, and also for a start call that is still in progress. Idempotent.
     */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            notifyAll();
        }
        run.close();
        pollingThread.interrupt();
        try {
            // Wait for the polling thread to exit. Otherwise it could close the connection during the "dismiss" call
            // below.
            pollingThread.join(TIMEOUT.toMillis());
            Object unused = link().invoke(TYPE, "dismiss", Duration.ZERO, name);
        } catch (RemoteAwaException e) {
            LOG.debug("driver {} could not be unregistered from its server", name, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        disconnect();
        try {
            watchdogThread.join(TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
