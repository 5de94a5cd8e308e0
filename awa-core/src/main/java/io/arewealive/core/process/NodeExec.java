package io.arewealive.core.process;

import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.exec.Exec;
import io.arewealive.exec.ExecMode;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import io.arewealive.exec.NamedCommand;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;

/** Runs programs on this node and remembers the most recent executions. Thread-safe. */
public final class NodeExec implements Exec {

    private static final int MAX_HISTORY = 100;

    private final ExecSettings settings;
    private final Threads threads;
    private final ProgramRunner runner;
    private final InstantSource clock;
    private final Deque<Execution> past = new ArrayDeque<>();
    private final Map<UUID, CompletableFuture<Execution>> attempts = new BoundedMap<>(MAX_HISTORY);
    private long last;

    /**
     * Creates an instance with an empty history.
     *
     * @param clock the wall clock, for the start times in the status
     */
    public NodeExec(Threads threads, ExecSettings settings, ProgramRunner runner, InstantSource clock) {
        this.threads = threads;
        this.settings = settings;
        this.runner = runner;
        this.clock = clock;
    }

    @Override
    public ExecMode mode() {
        return settings.mode();
    }

    @Override
    public List<NamedCommand> commands() {
        return settings.commands();
    }

    @Override
    public synchronized List<Execution> past() {
        return List.copyOf(past);
    }

    @Override
    public Execution run(UUID attempt, String id) {
        NamedCommand command = allowed(id);
        var mine = new CompletableFuture<Execution>();
        CompletableFuture<Execution> first = attempt(attempt, mine);
        if (first == mine) {
            run(
                    id,
                    new ProgramCall(
                            command.argv(), command.user(), Optional.empty(), Map.of(), command.timeout(), false),
                    mine);
        }
        return first.join();
    }

    private NamedCommand allowed(String id) {
        if (mode() == ExecMode.NONE) {
            throw new IllegalArgumentException(
                    "this node does not run remote commands; set awa.exec.mode=named in its configuration and restart it");
        }
        return commands().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("this node has no command \"" + id + "\"; "
                        + (commands().isEmpty()
                                ? "set awa.exec.commands." + id + ".argv in its configuration and restart it"
                                : "available commands: "
                                        + String.join(
                                                ", ",
                                                commands().stream()
                                                        .map(NamedCommand::id)
                                                        .toList()))));
    }

    private synchronized CompletableFuture<Execution> attempt(UUID attempt, CompletableFuture<Execution> mine) {
        CompletableFuture<Execution> first = attempts.putIfAbsent(attempt, mine);
        return first == null ? mine : first;
    }

    /**
     * Runs a requested command on its own thread, so that interrupting the caller does not abort the program. The
     * output is recorded unchanged, because the user has asked for it.
     */
    private void run(String what, ProgramCall job, CompletableFuture<Execution> result) {
        threads.single("awa-exec-" + threads.node(), () -> {
                    try {
                        result.complete(execute(what, job, Optional.of(UnaryOperator.identity())));
                    } catch (Throwable e) {
                        result.completeExceptionally(e);
                    }
                })
                .start();
    }

    /**
     * Runs a program and records the execution. Secrets are masked in the recorded output, but not in the result.
     *
     * @param what the purpose, as shown in the status
     * @throws InterruptedException if the calling thread was interrupted; the program has been killed
     */
    public Execution run(String what, ProgramCall job) throws InterruptedException {
        return execute(what, job, Optional.of(ForeignText::masked));
    }

    /**
     * Runs a program without recording the execution. This is for programs that run repeatedly, which would displace
     * all other executions from the history.
     */
    public Execution runUnrecorded(String what, ProgramCall job) throws InterruptedException {
        return execute(what, job, Optional.empty());
    }

    /**
     * Runs a program.
     *
     * @param recording converts the output for the history; empty if the execution is not recorded
     */
    private Execution execute(String what, ProgramCall job, Optional<UnaryOperator<String>> recording)
            throws InterruptedException {
        Instant began = clock.instant();
        try {
            ExecutionResult ran = runner.run(job);
            return createExecution(
                    recording,
                    what,
                    began,
                    ran.took(),
                    outcome(ran),
                    ran.exitCode().isPresent() ? OptionalLong.of(ran.exitCode().getAsInt()) : OptionalLong.empty(),
                    ran.out(),
                    ran.err());
        } catch (IOException | RejectedExecutionException | IllegalArgumentException e) {
            return createExecution(
                    recording,
                    what,
                    began,
                    Duration.ZERO,
                    ExecutionOutcome.NOT_BEGUN,
                    OptionalLong.empty(),
                    "",
                    String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            createExecution(
                    recording,
                    what,
                    began,
                    Duration.between(began, clock.instant()),
                    ExecutionOutcome.TIMED_OUT,
                    OptionalLong.empty(),
                    "",
                    "it was killed, because its result was no longer needed");
            throw e;
        }
    }

    private static ExecutionOutcome outcome(ExecutionResult ran) {
        if (ran.survivors() > 0) {
            return ExecutionOutcome.LEFT_OVER;
        }
        if (ran.exitCode().isEmpty()) {
            return ExecutionOutcome.TIMED_OUT;
        }
        return ran.isSuccessful() ? ExecutionOutcome.DONE : ExecutionOutcome.FAILED;
    }

    private synchronized Execution createExecution(
            Optional<UnaryOperator<String>> recording,
            String what,
            Instant began,
            Duration took,
            ExecutionOutcome outcome,
            OptionalLong exitCode,
            String out,
            String err) {
        if (recording.isEmpty()) {
            return new Execution(0, what, began, took, outcome, exitCode, out, err);
        }
        UnaryOperator<String> recorded = recording.get();
        past.addLast(
                new Execution(++last, what, began, took, outcome, exitCode, recorded.apply(out), recorded.apply(err)));
        if (past.size() > MAX_HISTORY) {
            past.removeFirst();
        }
        return new Execution(last, what, began, took, outcome, exitCode, out, err);
    }
}
