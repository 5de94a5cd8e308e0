package io.arewealive.core.packages;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.process.guard.GuardEndpoint;
import io.arewealive.core.process.guard.StopSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps a {@link StopSupervisor} running, and periodically extends its permission to run packages. A dedicated thread
 * extends the permission, so that a hanging control script does not cause the other packages to be stopped.
 * Thread-safe.
 */
final class StopSupervisorClient {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration IDLE_PERMISSION = Duration.ofMinutes(10);
    private static final Duration INITIAL_PERMISSION = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Threads threads;
    private final Path marks;
    private final Supplier<List<GuardEndpoint>> successors;
    /**
     * The prefix of the marker that identifies this server's package processes by their environment. Every stop
     * supervisor that this client starts gets the same prefix, so that a replacement supervisor finds the packages that
     * are already running.
     */
    private final String here = UUID.randomUUID().toString();

    private final Thread thread;
    private final CountDownLatch closing = new CountDownLatch(1);
    /** The runs that may have processes on this node. */
    private final Set<PackageRun> runs = ConcurrentHashMap.newKeySet();

    private volatile Optional<StopSupervisor> supervisor = Optional.empty();

    /**
     * Creates the client and starts its thread.
     *
     * @param notifiedNodes returns the nodes that the supervisor notifies when it has stopped the packages after this
     *     process has exited
     */
    StopSupervisorClient(Threads threads, Path marks, Supplier<List<GuardEndpoint>> notifiedNodes) {
        this.threads = threads;
        this.marks = marks;
        this.successors = notifiedNodes;
        this.thread = threads.restarting("awa-stop-supervisor-" + threads.node(), this::run);
        thread.start();
    }

    private void run() {
        try {
            do {

                extendOrReplace();
            } while (!closing.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Extends the permission. If the supervisor has just exited, the next call replaces it. */
    private void extendOrReplace() throws InterruptedException {
        try {
            if (supervisor.isPresent()) {
                StopSupervisor now = supervisor();
                boolean unused = now.extendPermission(this::allowed);
                now.notifySuccessors(successors.get());
            }
        } catch (IOException e) {
            // Report the failure only if it is unexpected. A failure is expected after the supervisor's permission has
            // expired, for example without a quorum. The supervisor is then busy stopping the packages, and does not
            // respond.
            if (runs.stream().noneMatch(PackageRun::isStopping)
                    && supervisor.isPresent()
                    && supervisor.get().keepsRunning()) {
                threads.failed("the stop supervisor", e);
            }
        }
    }

    /** Returns the current supervisor. If none is alive, starts a new one and registers all runs with it. */
    synchronized StopSupervisor supervisor() throws IOException {
        Optional<StopSupervisor> now = supervisor.filter(StopSupervisor::isAlive);
        if (now.isPresent()) {
            return now.get();
        }
        Files.createDirectories(marks);
        var made = new StopSupervisor(threads, marks, here);
        try {
            boolean unused = made.extendPermission(() -> allowed().or(() -> Optional.of(INITIAL_PERMISSION)));
            for (PackageRun run : runs) {
                run.registerWith(made);
            }
        } catch (IOException e) {
            made.close();
            throw e;
        }
        // Publish the supervisor only after all runs are registered with it, because its exit proof must cover all
        // runs.
        supervisor = Optional.of(made);
        return made;
    }

    /**
     * Extends the supervisor's permission to run packages, and returns true on success. Must be called before each
     * package start. The previous permission may have expired, or it may last longer than the lease of the package that
     * is about to start.
     */
    boolean extendPermission() throws IOException {
        return last().extendPermission(this::allowed);
    }

    /** Returns the latest supervisor, even if it has exited. {@link #supervisor} must have been called before. */
    StopSupervisor last() {
        return supervisor.orElseThrow();
    }

    /**
     * Adds a run, whose lease limits the permission from now on. Returns the supervisor with which the run must
     * register.
     */
    StopSupervisor add(PackageRun run) {
        runs.add(run);
        return last();
    }

    /** Removes a run that is stopped. */
    synchronized void remove(PackageRun run) {
        try {
            last().unregister(run.token().number());
        } catch (IOException e) {
            // The supervisor is exiting, and its replacement will not be told about this run.
        }
        runs.remove(run);
    }

    /**
     * Returns the duration of the stop supervisor's next permission to run packages, which is the shortest time that
     * any run allows. Returns empty if the previous permission must remain in effect.
     */
    private Optional<Duration> allowed() {
        List<PackageRun> running = List.copyOf(runs);
        List<Duration> all =
                running.stream().flatMap(run -> run.allowed().stream()).toList();
        return all.size() < running.size()
                ? Optional.empty() // a leadership has just been lost
                : Optional.of(all.stream()
                        .min(Duration::compareTo)
                        .filter(least -> least.compareTo(IDLE_PERMISSION) < 0)
                        .orElse(IDLE_PERMISSION));
    }

    /**
     * Releases the supervisor, which then stops any packages that are still running.
     *
     * @param isRecorded true if the cluster has recorded all stops. If false, the supervisor sends its exit proof,
     *     which tells other nodes that the packages are stopped and that they need not fence this node
     */
    void close(boolean isRecorded) {
        closing.countDown();
        Threads.join(thread, CLOSE_TIMEOUT);
        supervisor.ifPresent(isRecorded && runs.isEmpty() ? StopSupervisor::close : StopSupervisor::abandon);
    }
}
