package io.arewealive.core.packages;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.host.StopSupervisor;
import io.arewealive.core.process.guard.GuardEndpoint;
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
 * Keeps the {@link StopSupervisor} running, and regularly extends its permission to run packages. It has a thread of its own, so that a
 * control script that hangs does not stop the other packages. Thread-safe.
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
     * Identifies the packages of this process. It is the same for all shells, so that a new one finds the packages that are already
     * running.
     */
    private final String here = UUID.randomUUID().toString();

    private final Thread thread;
    private final CountDownLatch closing = new CountDownLatch(1);
    /** The runs that may have processes on this node. */
    private final Set<PackageRun> runs = ConcurrentHashMap.newKeySet();

    private volatile Optional<StopSupervisor> supervisor = Optional.empty();

    /** @param notifiedNodes returns the nodes to notify when the packages are stopped after the end of this process */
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

    /** Extends the permission. A shell that has just ended is replaced in the next round. */
    private void extendOrReplace() throws InterruptedException {
        try {
            if (supervisor.isPresent()) {
                StopSupervisor now = supervisor();
                boolean unused = now.extendPermission(this::allowed);
                now.notifySuccessors(successors.get());
            }
        } catch (IOException e) {
            // A shell whose permission has expired, as without a quorum, does not answer while it stops the packages.
            if (runs.stream().noneMatch(PackageRun::isStopping)
                    && supervisor.isPresent()
                    && supervisor.get().keepsRunning()) {
                threads.failed("the stop supervisor", e);
            }
        }
    }

    /** Returns the current shell. Starts a new one if it has ended. */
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
        supervisor = Optional.of(made); // only now: its proof must cover all runs
        return made;
    }

    /**
     * Extends the permission to run packages. Must be called before a further package starts: the last permission may have expired, or be
     * too long. Returns whether it was extended.
     */
    boolean extendPermission() throws IOException {
        return last().extendPermission(this::allowed);
    }

    /** Returns the last shell, even if it has ended. {@link #supervisor} must have been called before. */
    StopSupervisor last() {
        return supervisor.orElseThrow();
    }

    /** Adds a run, whose leadership limits the permission from now on. Returns the shell with which it must register. */
    StopSupervisor add(PackageRun run) {
        runs.add(run);
        return last();
    }

    /** Removes a run that is stopped. */
    synchronized void remove(PackageRun run) {
        try {
            last().unregister(run.token().number());
        } catch (IOException e) {
            // the shell is ending, and the next one does not learn of this run
        }
        runs.remove(run);
    }

    /** Returns the duration of the permission; empty if the previous one remains valid. */
    private Optional<Duration> allowed() {
        List<PackageRun> running = List.copyOf(runs);
        List<Duration> all =
                running.stream().flatMap(run -> run.allowed().stream()).toList();
        return all.size() < running.size()
                ? Optional.empty() // a leadership has just been lost: the previous permission remains valid
                : Optional.of(all.stream()
                        .min(Duration::compareTo)
                        .filter(least -> least.compareTo(IDLE_PERMISSION) < 0)
                        .orElse(IDLE_PERMISSION));
    }

    /**
     * Releases the shell. It stops packages that are still running.
     *
     * @param isRecorded whether the cluster knows of all stops. Otherwise the shell sends its proof, so that this node is not fenced
     */
    void close(boolean isRecorded) {
        closing.countDown();
        Threads.join(thread, CLOSE_TIMEOUT);
        supervisor.ifPresent(isRecorded && runs.isEmpty() ? StopSupervisor::close : StopSupervisor::abandon);
    }
}
