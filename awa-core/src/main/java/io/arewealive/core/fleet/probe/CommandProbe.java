package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a program that reports the state of the service with its exit code, like the plugins of Nagios ("Nagios Plugin
 * API", Nagios Core 4 documentation).
 */
public final class CommandProbe implements ObservingProbe, ProbeContext.ContextAware {

    private static final int WARNING = 1;
    private static final int CRITICAL = 2;
    private static final int UNKNOWN = 3;
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;

    /**
     * Matches the output of a Nagios plugin with a CRITICAL result. Plugins also report CRITICAL for a timeout or an
     * error, so this result does not prove that the service has stopped.
     */
    private static final Pattern PLUGIN_FAILURE = Pattern.compile("([A-Z_]+ CRITICAL|CRITICAL -).*");

    private final String name;
    private final Function<Duration, ProgramCall> callFactory;
    private volatile Optional<NodeExec> exec = Optional.empty();

    /**
     * Creates a probe that runs a shell command.
     *
     * @param command a shell command line
     */
    public CommandProbe(String name, String command) {
        this(name, timeout -> ProgramCall.of(List.of("/bin/sh", "-c", command), timeout));
    }

    private CommandProbe(String name, Function<Duration, ProgramCall> job) {
        this.name = name;
        this.callFactory = job;
    }

    /**
     * Creates a probe for a program call that the node's policy has allowed. Any processes that the program leaves
     * behind are terminated.
     */
    public static CommandProbe of(String name, ProgramCall job) {
        var ended = new ProgramCall(job.argv(), job.user(), job.directory(), job.environment(), job.timeout(), false);
        return new CommandProbe(name, timeout -> ended);
    }

    /** Provides the {@code command} probe type. */
    public static final class Provider implements ProbeProvider {
        @Override
        public String kind() {
            return "command";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new CommandProbe(settings.name(), settings.require("command"));
        }

        @Override
        public boolean isOfOneNode() {
            return true;
        }
    }

    @Override
    public void setContext(ProbeContext context) {
        exec = Optional.of(context.exec());
    }

    @Override
    public Observation observe(Instant now, Duration timeout) throws InterruptedException {
        return observationOf(run(timeout));
    }

    /**
     * Runs the command as the status command of a machine, where a nonzero exit code means that the machine is stopped.
     * The state is unknown if the command cannot be run or does not finish.
     */
    public Finding machineState(Duration timeout) throws InterruptedException {
        Execution run = run(timeout);
        boolean hasAnswered = run.exitCode().orElse(NOT_EXECUTABLE) != NOT_EXECUTABLE
                && run.exitCode().getAsLong() != NOT_FOUND;
        return run.isDone()
                ? Finding.RUNNING
                : new Finding(
                        hasAnswered ? StateCode.STOPPED : StateCode.UNKNOWN,
                        observationOf(run).detail());
    }

    private Execution run(Duration timeout) throws InterruptedException {
        return exec.orElseThrow().runUnrecorded("service " + name, callFactory.apply(timeout));
    }

    private static Observation observationOf(Execution run) {
        if (run.outcome() == ExecutionOutcome.NOT_BEGUN) {
            return Observation.unknown("the command cannot be started: " + run.err());
        }
        if (run.exitCode().isEmpty()) {
            return Observation.of(
                    StateCode.WRONG_ANSWER,
                    firstLine(run).orElse("it did not finish"),
                    Presence.SILENT,
                    JustifiedRepair.RESTART);
        }
        int code = (int) run.exitCode().getAsLong();
        String withCode =
                "exit code " + code + firstLine(run).map(line -> ": " + line).orElse("");
        return switch (code) {
            case 0 -> Observation.HEALTHY;
            case WARNING -> Observation.of(Finding.of(StateCode.DEGRADED, ended(code, run)));
            case CRITICAL ->
                Observation.of(
                        StateCode.WRONG_ANSWER,
                        ended(code, run),
                        PLUGIN_FAILURE.matcher(ended(code, run)).matches() ? Presence.UNKNOWN : Presence.ABSENT,
                        JustifiedRepair.RESTART);
            case UNKNOWN -> Observation.unknown(ended(code, run));
            case NOT_EXECUTABLE, NOT_FOUND ->
                Observation.of(StateCode.WRONG_ANSWER, withCode, Presence.UNKNOWN, JustifiedRepair.ONE_ACTION);
            default -> Observation.of(StateCode.WRONG_ANSWER, withCode, Presence.ABSENT, JustifiedRepair.RESTART);
        };
    }

    private static String ended(int code, Execution run) {
        return firstLine(run).orElse("exit code " + code);
    }

    /** Returns the first nonempty line of output, without the performance data that Nagios plugins append. */
    private static Optional<String> firstLine(Execution run) {
        return Stream.of(run.out(), run.err())
                .flatMap(String::lines)
                .map(line -> line.split("\\|", 2)[0].strip())
                .filter(line -> !line.isEmpty())
                .findFirst();
    }
}
