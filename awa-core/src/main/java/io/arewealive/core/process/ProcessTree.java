package io.arewealive.core.process;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Finds and kills all processes that a program has started: the processes with its marker in their environment, the
 * processes in its session, and its descendants.
 *
 * <p>A process can escape each of these criteria, but hardly all of them. Only a control group ({@link Cgroup})
 * reliably contains every process.
 */
final class ProcessTree {

    private static final long POLL_MILLIS = 5;

    private final String marker;
    private final ProcessHandle first;
    private final Optional<Cgroup> group;
    private final LongSupplier nanos;

    /**
     * Creates the tree of a started program.
     *
     * @param mark NAME=VALUE, as contained in the environment of the first process
     */
    ProcessTree(String mark, ProcessHandle first, Optional<Cgroup> group, LongSupplier nanos) {
        this.marker = mark;
        this.first = first;
        this.group = group;
        this.nanos = nanos;
    }

    /**
     * Stops all processes: first asks them to terminate, if there is time for that, and then kills them repeatedly
     * until none is left.
     *
     * @param asked how long the processes may take to terminate by themselves
     * @param most the time limit for the whole operation
     * @return the number of processes that are left
     */
    int terminate(Duration asked, Duration most) throws InterruptedException {
        long began = nanos.getAsLong();
        if (!asked.isZero()) {
            findAlive().forEach(ProcessHandle::destroy);
            while (nanos.getAsLong() - began < asked.toNanos() && !findAlive().isEmpty()) {
                Thread.sleep(POLL_MILLIS);
            }
        }
        kill();
        List<ProcessHandle> left = findAlive();
        while (!left.isEmpty() && nanos.getAsLong() - began < most.toNanos()) {
            group.ifPresent(Cgroup::kill);
            left.forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(1);
            left = findAlive();
        }
        return left.size();
    }

    /** Kills the processes that can be found quickly: the first process, its descendants and its session. */
    void kill() {
        group.ifPresent(Cgroup::kill);
        first.destroyForcibly();
        handles(ProcessTable.read().familyOf(first.pid())).forEach(ProcessHandle::destroyForcibly);
    }

    List<ProcessHandle> findAlive() {
        ProcessTable all = ProcessTable.read();
        Set<Long> found = new TreeSet<>(all.familyOf(first.pid()));
        found.addAll(all.withVariable(marker, found));
        return handles(found);
    }

    private static List<ProcessHandle> handles(Set<Long> pids) {
        return pids.stream().flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
    }
}
