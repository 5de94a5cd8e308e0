package io.arewealive.core.process.guard;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.Backoff;
import io.arewealive.core.base.values.OperatingSystem;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Notifies other nodes when this process has exited, for whatever reason.
 *
 * <p>A helper shell, in its own session, reads from a pipe that closes when this process exits. The shell then checks
 * that the process no longer exists, and sends a secret, the exit proof, to the other nodes. They know the digest of
 * the secret in advance.
 *
 * <p>If there is no shell, or if it is killed too, no notification is sent, and the other nodes wait for their usual
 * timeouts. A shell that has exited is replaced by a new shell with the same secret. Thread-safe.
 */
public final class CrashNotifier implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(CrashNotifier.class);
    private static final int MAX_RECIPIENTS = 16;
    private static final int SECRET_BYTES = 32;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_RESTART_DELAY = Duration.ofMinutes(5);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(1);

    private final String name;
    private final ShellFinder shells;
    private final Duration pollInterval;
    private final String secret;
    private final Thread thread;
    private final Semaphore changed = new Semaphore(0);
    private List<GuardEndpoint> recipients = List.of();
    private boolean closed;
    private boolean hasWarned;
    private volatile Optional<Process> shell = Optional.empty();

    /** Creates a notifier with a new secret. Its shell starts as soon as there are recipients. */
    public CrashNotifier(Threads threads) {
        this(threads, ShellFinder.ofDefaultPath(), POLL_INTERVAL);
    }

    /**
     * Creates a notifier with the given shells and polling interval.
     *
     * @param look how often to check that the shell is running; it is replaced after at least twice this time
     */
    CrashNotifier(Threads threads, ShellFinder shells, Duration look) {
        this.name = threads.node();
        this.shells = shells;
        this.pollInterval = look;
        this.secret = newSecret();
        this.thread = threads.restarting("awa-guard-" + name, this::run);
    }

    /** Returns a new random secret of 256 bits. */
    public static String newSecret() {
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** Returns the digest of the secret, which other nodes must know before this process exits. */
    public String secretDigest() {
        return digestOf(secret);
    }

    /** Returns the digest of a secret. */
    public static String digestOf(String secret) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(secret.getBytes(US_ASCII));
            return "sha256:" + HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java runtime supports SHA-256", e);
        }
    }

    /** Sets the nodes to notify, in descending order of importance; only the first 16 are used. Returns immediately. */
    public synchronized void setRecipients(List<GuardEndpoint> whom) {
        List<GuardEndpoint> now = whom.stream()
                .filter(GuardEndpoint::isSafeForShell)
                .limit(MAX_RECIPIENTS)
                .toList();
        if (closed || now.equals(recipients)) {
            return;
        }
        recipients = now;
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        changed.release();
    }

    private void run() {
        if (OperatingSystem.isWindows()) {
            LOG.info(
                    "node={} Windows has no guard process: if this process is killed, other nodes take over only after its leases have expired",
                    name);
            return;
        }
        Duration pause = pollInterval;
        try {
            while (!isClosed()) {
                boolean lasted = watchProcess();
                pause = lasted ? pollInterval : Backoff.next(pause, MAX_RESTART_DELAY);
                // Check again before waiting. The wake-up signal from close() may already have been consumed in
                // watchProcess, and would then not end this wait.
                if (!isClosed()) {
                    awaitChange(pause);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs a shell until it exits or this notifier is closed. Returns true if the shell ran for at least one polling
     * interval.
     */
    private boolean watchProcess() throws InterruptedException {
        boolean lasted = false;
        try {
            Process process = start(shells, name);
            shell = Optional.of(process);
            try (OutputStream pipe = process.getOutputStream()) {
                write(pipe, "watch " + ProcessHandle.current().pid() + " " + secret + "\n");
                List<GuardEndpoint> sentRecipients = List.of();
                while (process.isAlive() && !isClosed()) {
                    List<GuardEndpoint> now = recipients();
                    if (!now.equals(sentRecipients)) {
                        write(
                                pipe,
                                now.stream()
                                        .map(GuardEndpoint::toString)
                                        .collect(Collectors.joining(" ", "tell ", "\n")));
                        sentRecipients = now;
                    }
                    lasted |= !awaitChange(pollInterval);
                }
                if (isClosed()) {
                    write(pipe, "bye\n");
                } else {
                    warnOnce("it exited with code " + process.exitValue());
                }
            }
            process.waitFor(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (IOException e) {
            warnOnce(e.getMessage());
        } finally {
            shell.ifPresent(Process::destroyForcibly);
        }
        return lasted;
    }

    static Process start(ShellFinder shells, String name) throws IOException {
        return shells.start(
                "awa-guard of " + name, CrashNotifier.class, "guard.sh", "", ProcessBuilder.Redirect.DISCARD);
    }

    private static void write(OutputStream pipe, String lines) throws IOException {
        pipe.write(lines.getBytes(US_ASCII));
        pipe.flush();
    }

    private void warnOnce(@Nullable String why) {
        if (!hasWarned && !isClosed()) {
            hasWarned = true;
            LOG.warn(
                    "node={} no helper shell watches this process ({}): if this process is killed, other nodes take over only after its leases have expired",
                    name,
                    why);
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private synchronized List<GuardEndpoint> recipients() {
        return recipients;
    }

    /** Waits for a change, up to the given time. Returns whether there was one. */
    private boolean awaitChange(Duration most) throws InterruptedException {
        boolean isChanged = changed.tryAcquire(most.toMillis(), TimeUnit.MILLISECONDS);
        changed.drainPermits();
        return isChanged;
    }

    /** Tells the shell to exit without notifying other nodes. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            changed.release();
        }
        Threads.join(thread, EXIT_TIMEOUT);
        shell.ifPresent(Process::destroyForcibly);
    }
}
