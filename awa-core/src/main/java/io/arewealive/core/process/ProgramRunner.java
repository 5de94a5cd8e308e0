package io.arewealive.core.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.process.guard.ProgramEnvironment;
import io.arewealive.core.process.guard.ProgramText;
import io.arewealive.core.process.guard.ShellFinder;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs programs, each in its own session, and kills the processes that they leave behind.
 *
 * <p>If this process is killed, a helper shell kills the programs; see {@link OrphanReaper}. At most 64 programs run at
 * the same time. Failover packages have 64 more slots for {@linkplain ProgramCall#queued queued} calls, and another 64
 * for their other calls. Thread-safe; the calling thread waits for the program.
 */
public final class ProgramRunner implements AutoCloseable {

    /** The environment variable that identifies the processes of a program; all processes that it starts inherit it. */
    static final String RUN_ID_VARIABLE = "AWA_RUN";

    /** The environment variable with the control group of a program, if it has one. */
    public static final String GROUP_VARIABLE = "AWA_RUN_GROUP";

    private static final int MAX_PROGRAMS = 64;
    private static final int MAX_QUEUED = 1_024;
    /** The minimum interval between the starts of two programs. Programs of failover packages are exempt. */
    private static final Duration START_INTERVAL = Duration.ofMillis(25);

    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration OUTPUT_TIMEOUT = Duration.ofMillis(200);

    /**
     * The shell script that starts a program. Before it executes the program, it joins the control group, gives up the
     * OOM and priority protection that the systemd drop-in grants the server, and switches to another user.
     *
     * <p>Java closes the pipes of a process when the process exits. Processes that the program has left running would
     * then be killed by their next line of output. They therefore write to a relay process, which stores the beginning
     * of the output in a file and discards the rest. The relay does not keep the arguments of this shell, because a
     * search for the program in the process list would otherwise find the relay.
     */
    private static final String START_SCRIPT = """
            [ -z "$1" ] || echo $$ >"$1"
            [ -z "$PROGRAM_OOM_SCORE_ADJUST" ] || echo "$PROGRAM_OOM_SCORE_ADJUST" 2>/dev/null >/proc/self/oom_score_adj
            [ -z "$PROGRAM_NICE" ] || renice "$PROGRAM_NICE" -p $$ >/dev/null 2>&1
            if [ -n "$3" ]; then
              relay() {
                trap '' HUP INT TERM
                exec /bin/sh -c 'dd bs=4096 count=1024 >"$1.text"; cat >/dev/null; : >"$1.end"' relay "$1"
              }
              mkfifo "$3/1" "$3/2" || exit 126
              (relay "$3/1" <"$3/1" >/dev/null 2>&1 &)
              (relay "$3/2" <"$3/2" >/dev/null 2>&1 &)
              exec >"$3/1" 2>"$3/2"
            fi
            if [ -n "$2" ]; then
              group=$(id -g -- "$2") || exit 126
              HOME=$(getent passwd "$2" | cut -d: -f6) USER=$2 LOGNAME=$2
              export HOME USER LOGNAME
              user=$2; shift 3
              exec setpriv --reuid "$user" --regid "$group" --init-groups "$@"
            fi
            shift 3
            exec "$@"
            """;

    private final Threads threads;
    private final LongSupplier nanos;
    private final OrphanReaper reaper;
    private final Set<ProcessTree> running = ConcurrentHashMap.newKeySet();
    private final ProgramSlots slots = new ProgramSlots(MAX_PROGRAMS, 0);
    private final ProgramSlots packageSlots = new ProgramSlots(MAX_PROGRAMS, 0);
    private final ProgramSlots queuedSlots = new ProgramSlots(MAX_PROGRAMS, MAX_QUEUED);
    /** The control groups of programs that left processes running; each is removed when its processes have exited. */
    private final Set<Cgroup> nonEmptyGroups = ConcurrentHashMap.newKeySet();

    /** The ids of programs that could not be killed. */
    private final Set<String> survivors = ConcurrentHashMap.newKeySet();

    /** The earliest start of the next program; guarded by this. */
    private long nextNanos;

    private volatile boolean closed;

    /**
     * Creates a runner for a node.
     *
     * @param nanos the monotonic clock
     */
    public ProgramRunner(Threads threads, LongSupplier nanos) {
        this.threads = threads;
        this.nanos = nanos;
        this.nextNanos = nanos.getAsLong();
        this.reaper = new OrphanReaper(threads.node(), ShellFinder.ofDefaultPath());
    }

    /**
     * Runs a program and waits for it to exit.
     *
     * @throws IOException if no process can be created, and always on Windows
     * @throws IllegalArgumentException if a variable of the call is not valid in an environment
     * @throws InterruptedException if the calling thread is interrupted; the program has then been killed
     * @throws RejectedExecutionException if the call finds no free slot and cannot wait, or this runner is closed
     */
    public ExecutionResult run(ProgramCall job) throws IOException, InterruptedException {
        if (OperatingSystem.isWindows()) {
            throw new IOException(OperatingSystem.needsLinux("hooks, probes, checks and actions that run programs"));
        }
        ProgramSlots mine = job.isQueued() ? queuedSlots : job.isOfPackage() ? packageSlots : slots;
        mine.acquire();
        try {
            if (closed) {
                throw new RejectedExecutionException("this node is shutting down");
            }
            nonEmptyGroups.removeIf(Cgroup::remove);
            String id = UUID.randomUUID().toString();
            if (!job.isOfPackage()) {
                awaitTurn();
            }
            reaper.register(id);
            try {
                return run(job, id);
            } finally {
                if (!survivors.remove(id)) {
                    reaper.unregister(id);
                }
            }
        } finally {
            mine.release();
        }
    }

    /**
     * Waits so that program starts are spread over time. Many simultaneous starts would occupy all processors, and
     * other nodes would consider this node lost.
     */
    private void awaitTurn() throws InterruptedException {
        long turn;
        synchronized (this) {
            long now = nanos.getAsLong();
            turn = nextNanos - now > 0 ? nextNanos : now;
            nextNanos = turn + START_INTERVAL.toNanos();
        }
        TimeUnit.NANOSECONDS.sleep(Math.max(0, turn - nanos.getAsLong()));
    }

    private ExecutionResult run(ProgramCall job, String id) throws IOException, InterruptedException {
        Optional<Cgroup> group = Cgroup.create("awa-" + id);
        long began = nanos.getAsLong();
        Optional<RelayedOutput> relays = job.mayLeaveProcesses() && !job.startsNoPrograms()
                ? Optional.of(RelayedOutput.create())
                : Optional.empty();
        Process process;
        try {
            process = start(job, id, group, relays);
        } catch (IOException | RuntimeException e) {
            group.ifPresent(nonEmptyGroups::add);
            relays.ifPresent(RelayedOutput::close);
            throw e;
        }
        var processes = new ProcessTree(RUN_ID_VARIABLE + "=" + id, process.toHandle(), group, nanos);
        running.add(processes);
        try {
            write(job.input(), process.getOutputStream());
            ProgramOutput out = read(process.getInputStream(), "awa-output-");
            ProgramOutput err = read(process.getErrorStream(), "awa-errors-");
            boolean ended = process.waitFor(job.timeout().toNanos(), TimeUnit.NANOSECONDS);
            OptionalInt exitCode = ended ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
            boolean stays = job.mayLeaveProcesses() && exitCode.equals(OptionalInt.of(0));
            // Wait for the relayed output. Skip the wait after a successful package start, because clients are waiting
            // for the package.
            if (relays.isPresent() && ended && !(stays && job.isOfPackage())) {
                relays.get().await(OUTPUT_TIMEOUT, nanos);
            }
            int left = stays ? 0 : processes.terminate(ended ? Duration.ZERO : TERMINATION_TIMEOUT, KILL_TIMEOUT);
            out.await(OUTPUT_TIMEOUT);
            err.await(OUTPUT_TIMEOUT);
            return new ExecutionResult(
                    exitCode,
                    relays.isPresent() ? relays.get().out() : out.text(),
                    relays.isPresent() ? relays.get().err() : err.text(),
                    Duration.ofNanos(nanos.getAsLong() - began),
                    left);
        } catch (InterruptedException e) {
            if (killNow(processes) > 0) {
                survivors.add(id); // keep the program registered, so that the reaper shell kills the survivors
            }
            throw e;
        } finally {
            running.remove(processes);
            relays.ifPresent(RelayedOutput::close);
            group.filter(each -> !each.remove()).ifPresent(nonEmptyGroups::add);
        }
    }

    /** Writes the input on a separate thread, because the program may read late or not at all. */
    private void write(String input, OutputStream stream) throws IOException {
        if (input.isEmpty()) {
            stream.close();
            return;
        }
        threads.single("awa-input-" + threads.node(), () -> {
                    try (stream) {
                        stream.write(input.getBytes(UTF_8));
                    } catch (IOException e) {
                        // the program has exited or does not read its input
                    }
                })
                .start();
    }

    private ProgramOutput read(java.io.InputStream stream, String name) {
        var output = new ProgramOutput(stream);
        threads.single(name + threads.node(), output::read).start();
        return output;
    }

    private static Process start(ProgramCall job, String id, Optional<Cgroup> group, Optional<RelayedOutput> relays)
            throws IOException {
        List<String> command = new ArrayList<>(ProgramEnvironment.prefix());
        if (new File("/usr/bin/setsid").canExecute()) {
            command.add("/usr/bin/setsid");
        }
        command.addAll(List.of("/bin/sh", "-c", START_SCRIPT, "awa-run"));
        command.add(group.map(Cgroup::members).map(Path::toString).orElse(""));
        command.add(job.user().orElse(""));
        command.add(relays.map(RelayedOutput::directory).map(Path::toString).orElse(""));
        command.addAll(job.argv());
        var builder = new ProcessBuilder();
        job.directory().map(Path::toFile).ifPresent(builder::directory);
        ProgramEnvironment.clean(builder.environment());
        Map<String, String> environment = new HashMap<>(job.environment());
        environment.put(RUN_ID_VARIABLE, id);
        group.ifPresent(each -> environment.put(GROUP_VARIABLE, each.directory().toString()));
        ProgramText.pass(builder, command, environment);
        ScriptForm.check(job.argv().get(0));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IOException(e.getMessage() + ReplacedJava.explanation(), e);
        }
    }

    /**
     * Kills a program at once, even if this thread is interrupted, because the program must not outlive its caller.
     * Returns the number of processes that are left.
     */
    private static int killNow(ProcessTree processes) {
        boolean interrupted = Thread.interrupted();
        int left = 1;
        try {
            left = processes.terminate(Duration.ZERO, TERMINATION_TIMEOUT);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return left;
    }

    /** Kills all running programs. */
    @Override
    public void close() {
        closed = true;
        // Signal all programs first, because finding the processes that each has left behind takes a while.
        running.forEach(ProcessTree::kill);
        for (ProcessTree processes : running) {
            int unused = killNow(processes);
        }
        reaper.close();
        nonEmptyGroups.removeIf(Cgroup::remove);
    }
}
