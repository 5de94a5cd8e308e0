package io.arewealive.core.packages.host;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.agents.WatchdogDevice;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.guard.ShellFinder;
import io.arewealive.core.process.guard.StopSupervisor;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the watchdog armed while a package that requires it may be running. A separate shell process feeds the
 * watchdog, so that the host is not reset if this process exits and the {@link StopSupervisor} stops the packages in
 * time. Thread-safe.
 */
public final class Watchdog implements AutoCloseable {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Pattern RECORD = Pattern.compile(" *(\\d{1,18}) (.*\n)");
    private static final String DEADLINE = ".deadline";
    private static final long INTERVAL_MILLIS = 200;
    private static final long POLL_MILLIS = 5;
    private static final Duration SHELL_TIMEOUT = Duration.ofSeconds(5);

    private final Threads threads;
    private final NodeExec exec;
    private final WatchdogDevice device;
    private final Path directory;
    private final Map<Long, Supplier<Duration>> runs = new HashMap<>();
    private Optional<Process> shell = Optional.empty();
    private Optional<Thread> thread = Optional.empty();
    private boolean isClosed;

    /**
     * Creates an instance without arming the watchdog.
     *
     * @param directory the stop supervisor's directory
     */
    public Watchdog(Threads threads, NodeExec exec, WatchdogDevice device, Path directory) {
        this.threads = threads;
        this.exec = exec;
        this.device = device;
        this.directory = directory;
    }

    public Duration resetTime() {
        return device.resetTime();
    }

    /**
     * Returns why the watchdog cannot be armed; empty if it can. Tests the device unless it is already armed for a run.
     */
    public synchronized Optional<String> refusal() throws InterruptedException {
        try {
            if (runs.isEmpty()) {
                awaitShell();
                forgetPreviousRuns();
                device.prepare(exec);
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(describe(String.valueOf(e.getMessage())));
        }
    }

    private String describe(String why) {
        return "the watchdog " + device.path() + " cannot be armed: " + why;
    }

    private void awaitShell() throws InterruptedException {
        if (shell.isPresent() && !shell.get().waitFor(SHELL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            shell.get().destroyForcibly();
        }
        shell = Optional.empty();
    }

    /**
     * Deletes the deadline files of earlier runs.
     *
     * <p>Throws an exception if the watchdog is about to reset the host because a previous server process has not
     * stopped its packages. The exception keeps this process from opening the watchdog device. Opening the device would
     * prevent the reset, on which other nodes rely.
     */
    private void forgetPreviousRuns() throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Files.createDirectories(directory), "*" + DEADLINE)) {
            for (Path file : files) {
                Matcher stored = RECORD.matcher(new String(Files.readAllBytes(file), US_ASCII));
                if (stored.matches()
                        && stored.group(2).equals(Files.readString(BOOT_ID))
                        && !Files.exists(file.resolveSibling(
                                String.valueOf(file.getFileName()).replace(DEADLINE, ".stopped")))
                        && StopSupervisor.uptime()
                                < Long.parseLong(stored.group(1)) + resetTime().toMillis() / 10) {
                    throw new IOException(
                            "it is about to reset this host, because the previous server process has not stopped its packages");
                }
                Files.delete(file);
            }
        }
    }

    /**
     * Arms the watchdog for a run that is registered with the stop supervisor. Call {@link #release} even after a
     * failure.
     *
     * @param allowed returns the time within which the run must be stopped; zero leaves the deadline unchanged
     */
    public synchronized void arm(long run, Supplier<Duration> allowed) throws IOException, InterruptedException {
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        runs.put(run, allowed);
        if (!extend(run, allowed)) {
            throw new IOException("this node no longer holds the package");
        }
        if (thread.isEmpty()) {
            thread = Optional.of(threads.restarting("awa-watchdog-" + threads.node(), this::keep));
            thread.get().start();
        }
        Process feeder = shell();
        long sinceNanos = threads.nowNanos();
        while (feeder.getInputStream().available() == 0) {
            if (!feeder.isAlive() || threads.nowNanos() - sinceNanos > SHELL_TIMEOUT.toNanos()) {
                throw new IOException(describe("it cannot be opened; stop the program that uses it"));
            }
            wait(POLL_MILLIS);
        }
    }

    /** Updates a run's deadline once. Does nothing if the watchdog is not {@linkplain #arm armed} for the run. */
    public synchronized void postpone(long run, Supplier<Duration> allowed) throws IOException {
        boolean unused = runs.containsKey(run) && extend(run, allowed);
    }

    /**
     * Writes a run's deadline, and returns false if no time is allowed. The file is overwritten in place, which also
     * works on a full disk. The clock is read before the supplier is called, so that a process pause cannot postpone
     * the deadline.
     */
    private boolean extend(long run, Supplier<Duration> allowed) throws IOException {
        long now = StopSupervisor.uptime();
        Duration time = allowed.get();
        if (!time.isZero()) {
            Files.writeString(
                    directory.resolve(run + DEADLINE),
                    String.format(Locale.ROOT, "%18d %s", now + time.toMillis() / 10, Files.readString(BOOT_ID)),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
        }
        return !time.isZero();
    }

    private Process shell() throws IOException {
        if (shell.filter(Process::isAlive).isEmpty()) {
            shell = Optional.of(ShellFinder.ofDefaultPath()
                    .start(
                            "awa-watchdog of " + threads.node(),
                            Watchdog.class,
                            "watchdog.sh",
                            directory.toString(),
                            ProcessBuilder.Redirect.PIPE,
                            Map.of("DEVICE", device.path().toString())));
        }
        return shell.orElseThrow();
    }

    private synchronized void keep() {
        try {
            while (!isClosed) {
                for (var each : runs.entrySet()) {
                    try {
                        Process unusedShell = shell();
                        boolean unused = extend(each.getKey(), each.getValue());
                    } catch (IOException e) {
                        threads.failed("feeding the watchdog", e);
                    }
                }
                wait(INTERVAL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Forgets a run that is stopped. Releasing the last run disarms the watchdog. */
    public synchronized void release(long run) {
        try {
            if (runs.remove(run) != null) {
                Files.deleteIfExists(directory.resolve(run + DEADLINE));
                if (runs.isEmpty()) {
                    shell().getOutputStream().close();
                }
            }
        } catch (IOException e) {
            threads.failed("disarming the watchdog", e);
        }
    }

    /** Leaves the remaining runs to the feeding shell, as if this process had exited. */
    @Override
    public void close() {
        Optional<Thread> running;
        synchronized (this) {
            isClosed = true;
            notifyAll();
            running = thread;
            try {
                if (shell.isPresent()) {
                    shell.get().getOutputStream().close();
                }
            } catch (IOException e) {
                // The shell has already exited.
            }
        }
        running.ifPresent(each -> Threads.join(each, SHELL_TIMEOUT));
    }
}
