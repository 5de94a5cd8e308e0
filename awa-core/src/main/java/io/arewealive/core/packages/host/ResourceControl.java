package io.arewealive.core.packages.host;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.packages.agents.OcfCodes;
import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.agents.ResourceAction;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.process.ShellText;
import io.arewealive.core.process.guard.StopSupervisor;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Controls the resources of a package file.
 *
 * @param script the package file, which may also have a fence command
 * @param inspected a thread-safe cache of the inspections, which include the timeouts that the agents recommend. The
 *     probe that precedes each start fills it
 */
record ResourceControl(ControlScript script, PackageDefinition definition, Map<Resource, Resource.Inspection> inspected)
        implements PackageControl {
    private static final AsyncLogger LOG = AsyncLogger.of(ResourceControl.class);
    private static final long FAILED = 4;
    private static final int KILLED = 137;
    private static final int MAX_LOG_LINES = 200;

    private static final Duration STOP_RESERVE = Duration.ofSeconds(5);

    /**
     * The minimum time for stopping a resource. With less time, the agent {@code Filesystem} does not even try to
     * unmount.
     */
    private static final Duration SHORTEST_STOP = Duration.ofSeconds(2);

    /** Shell commands that set {@code now} to the milliseconds since the host booted. */
    private static final String CLOCK = "read -r up _ </proc/uptime; now=${up%.*}${up#*.}0; ";

    /** The prefix of the heading that precedes each resource's stop output. */
    private static final String STOPPING = "stopping ";

    @Override
    public String name() {
        return script.name();
    }

    @Override
    public boolean hasFence() {
        return script.hasFence();
    }

    @Override
    public List<Resource> resources() {
        return script.resources();
    }

    @Override
    public boolean usesBlockStorage() {
        return resources().stream()
                .anyMatch(each -> inspection(each)
                        .map(Resource.Inspection::usesBlockStorage)
                        .orElseGet(each::mayUseBlockStorage));
    }

    @Override
    public Execution call(NodeExec exec, String word, PackageToken run, Duration timeout, boolean stays)
            throws InterruptedException {
        var calls = new Calls(exec, run, timeout);
        return switch (word) {
            case "start" -> calls.start();
            case "stop" -> calls.stop();
            default -> script.call(exec, word, run, timeout, stays);
        };
    }

    @Override
    public String describe(String word, Execution execution) {
        return word.equals(ControlFile.FENCE) ? script.describe(word, execution) : execution.err();
    }

    @Override
    public ResourceState status(NodeExec exec, PackageToken run, Duration timeout) throws InterruptedException {
        var calls = new Calls(exec, run, timeout);
        return run.equals(PackageToken.NONE) ? calls.probe() : calls.monitor();
    }

    @Override
    public void log(String output) {
        String text = output;
        for (Resource resource : resources()) {
            text = resource.withoutSecrets(text);
        }
        text.lines()
                .filter(line -> !line.isBlank())
                .limit(MAX_LOG_LINES)
                .forEach(line -> LOG.info("node={} package {}: {}", script.node(), name(), line));
    }

    /**
     * Returns the timeout for one call, which is at most {@code left}. The resource's own timeout has the highest
     * precedence, followed by the timeout in the package file, and then the agent's recommendation.
     */
    private Duration limit(Resource resource, ResourceAction action, Duration left) {
        Duration usual = hasLimitInFile(action)
                ? left
                : inspection(resource).map(found -> found.limits().get(action)).orElse(left);
        Duration own = resource.limits().getOrDefault(action, usual);
        return Duration.ofMillis(Math.max(1, Math.min(own.toMillis(), left.toMillis())));
    }

    private Optional<Resource.Inspection> inspection(Resource resource) {
        return Optional.ofNullable(inspected.get(resource));
    }

    private boolean hasLimitInFile(ResourceAction action) {
        return !script.lines()
                .orElseThrow()
                .properties()
                .getOrDefault(action.variable(), "")
                .isEmpty();
    }

    private boolean mayStopSlowly(Resource resource) {
        return resource.isUnit()
                && !resource.limits().containsKey(ResourceAction.STOP)
                && !hasLimitInFile(ResourceAction.STOP);
    }

    @Override
    public Optional<String> findStoppingUnit(NodeExec exec) throws InterruptedException {
        for (int index = resources().size() - 1; index >= 0; index--) {
            Resource resource = resources().get(index);
            Optional<String> unit = mayStopSlowly(resource) ? resource.findStoppingUnit(exec) : Optional.empty();
            if (unit.isPresent()) {
                return unit;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a shell command that stops the resources in reverse order, and probes each resource after its stop. A
     * resource counts as stopped in any of these cases:
     *
     * <ul>
     *   <li>The probe reports that the resource is stopped.
     *   <li>The stop has succeeded, and the probe does not contradict it.
     *   <li>The agent is unusable, and has not started the resource.
     * </ul>
     *
     * <p>If a resource is not stopped, the command fails at once. The earlier resources keep running, because the
     * running resource still uses them.
     */
    @Override
    public String stopLine(PackageToken run) {
        String preludes = resources().stream().map(Resource::prelude).distinct().collect(Collectors.joining());
        var line = new StringBuilder(script.exports(run) + preludes + extensionFunction(run) + CLOCK + "end=$((now + "
                + definition.stop().toMillis() + ")); ");
        for (int index = resources().size() - 1; index >= 0; index--) {
            Resource resource = resources().get(index);
            line.append("""
                    code=1; [ -n "$AWA_LOOK" ] || { printf '\\n%%s\\n' %s; %s; }; \
                    (%s) >/dev/null 2>&1; \
                    case $code:$? in *:7) ;; 0:0|0:8|0:19[01]) exit 1 ;; 0:*) ;; *:[2-6]|*:12[67]) [ -e %s ] || exit 1 ;; *) exit 1 ;; esac;\s""".formatted(
                            ShellText.quoted(STOPPING + resource.label()),
                            stopCommand(index),
                            limited(resource, ResourceAction.MONITOR, "", seconds(resource, ResourceAction.MONITOR)),
                            ShellText.quoted(run.unstarted(index).toString())));
        }
        return line + "exit 0";
    }

    /**
     * Defines a shell function that sets {@code extra} to the remaining milliseconds of the stop extension, and
     * postpones the deadline {@code end} accordingly.
     */
    private static String extensionFunction(PackageToken run) {
        return "extension() { extra=; read -r extra 2>/dev/null <"
                + ShellText.quoted(run.file(StopSupervisor.EXTENSION).toString()) + "; " + CLOCK
                + "extra=$((${extra:-0} * 10 - now)); end=$((now + extra > end ? now + extra : end)); }; ";
    }

    /**
     * Returns the shell commands that stop a resource and store the exit code in {@code code}.
     *
     * <p>For a systemd unit, a stop call that times out is repeated as long as the stop deadline is extended. The
     * timeout kills only {@code systemctl}, so systemd is still stopping the unit.
     */
    private String stopCommand(int index) {
        Resource resource = resources().get(index);
        String stop = "(" + stopTime(index)
                + limited(resource, ResourceAction.STOP, "env " + Resource.LIMIT_VARIABLE + "=$millis ", "$seconds")
                + ") 2>&1; code=$?";
        return "extension; seconds=" + seconds(resource, ResourceAction.STOP) + "; "
                + (mayStopSlowly(resource)
                        ? "while " + stop + "; extension; [ $code = " + KILLED
                                + " ] && [ $extra -gt 0 ]; do seconds=$((extra / 1000 + 1)); done"
                        : stop);
    }

    private String seconds(Resource resource, ResourceAction action) {
        return Long.toString(
                Math.max(1, limit(resource, action, definition.stop()).toSeconds()));
    }

    private String limited(Resource resource, ResourceAction action, String wrapper, String seconds) {
        return resource.command(
                new Resource.Call(action, limit(resource, action, definition.stop()), Duration.ZERO, script.node()),
                wrapper + "timeout -s KILL " + seconds + " ");
    }

    /**
     * Returns the shell commands that set {@code millis} to the stop timeout of a resource, in milliseconds. The
     * resource gets the remaining time, minus a reserve for the resources that stop after it. It gets at least an equal
     * share of the remaining time, but never more than the resource's own stop timeout.
     *
     * <p>The time is divided because an agent resorts to force only shortly before its timeout. If one resource got all
     * the remaining time, its agent could leave no time for the other resources.
     */
    private String stopTime(int index) {
        long reserve = resources().stream()
                .limit(index)
                .mapToLong(each -> each.limits()
                        .getOrDefault(ResourceAction.STOP, STOP_RESERVE)
                        .toMillis())
                .sum();
        return CLOCK
                + """
        millis=$((end - now - %s)); \
        for least in $(((end - now) / %s)) %s; do millis=$((millis < least ? least : millis)); done; \
        millis=$((millis > %4$s ? %4$s : millis));\s""".formatted(
                                reserve,
                                index + 1,
                                SHORTEST_STOP.toMillis(),
                                limit(resources().get(index), ResourceAction.STOP, definition.stop())
                                        .toMillis());
    }

    @Override
    public String describeStop(String output) {
        for (Resource resource : resources()) {
            String heading = STOPPING + resource.label() + "\n";
            int at = output.lastIndexOf(heading);
            if (at >= 0) {
                return ": " + resource.label() + " is not stopped"
                        + resource.reason(output.substring(at + heading.length()));
            }
        }
        return "";
    }

    /** The resource calls that make up one command. They share the command's timeout. */
    private final class Calls {
        private final NodeExec exec;
        private final PackageToken run;
        private Duration left;

        Calls(NodeExec exec, PackageToken run, Duration timeout) {
            this.exec = exec;
            this.run = run;
            this.left = timeout;
        }

        Execution start() throws InterruptedException {
            for (int index = resources().size() - 1; index > 0; index--) {
                Optional<Execution> failure = stopIfRunning(resources().get(index));
                if (failure.isPresent()) {
                    return failure.get();
                }
            }
            for (Resource resource : resources()) {
                Execution started = call(resource, ResourceAction.START, Duration.ZERO);
                if (!started.isDone()) {
                    markUnstarted(resources().indexOf(resource)
                            + (OcfCodes.isUnusable(started.exitCode().orElse(0)) ? 0 : 1));
                    return failure(resource, started);
                }
            }
            return result(0, "");
        }

        /**
         * Stops a resource that is already running when the package starts. Returns the failure of that stop, if any.
         *
         * <p>The resource may have been started manually since the last probe, and must not simply be left running. If
         * an earlier resource of the package mounts a file system, the running resource would keep using the directory
         * that the mount hides.
         */
        private Optional<Execution> stopIfRunning(Resource resource) throws InterruptedException {
            if (!runs(stateOf(resource, call(resource, ResourceAction.MONITOR, Duration.ZERO)))) {
                return Optional.empty();
            }
            LOG.warn(
                    "node={} package {}: {} is already running, so it is stopped first",
                    script.node(),
                    name(),
                    resource.label());
            Execution stopped = call(resource, ResourceAction.STOP, Duration.ZERO);
            return stopped.isDone() ? Optional.empty() : Optional.of(failure(resource, stopped));
        }

        private void markUnstarted(int first) {
            try {
                for (int index = first; index < resources().size(); index++) {
                    Files.writeString(run.unstarted(index), "");
                }
            } catch (IOException e) {
                // Ignore the failure. Without their marker files, the resources count as started.
            }
        }

        Execution stop() throws InterruptedException {
            Execution stopped = shell(stopLine(run), left, ResourceAction.STOP);
            log(stopped.out());
            return stopped.isDone() ? stopped : result(FAILED, "failed" + describeStop(stopped.out()));
        }

        ResourceState monitor() throws InterruptedException {
            ResourceState worst = new ResourceState.Running("all its resources run");
            for (Resource resource : resources()) {
                boolean wasAbsent = resource.isAbsent();
                Execution status = call(
                        resource,
                        ResourceAction.MONITOR,
                        Collections.max(List.of(definition.pace(), Duration.ofSeconds(1))));
                ResourceState state = stateOf(resource, status);
                if (state instanceof ResourceState.Degraded) {
                    worst = new ResourceState.Degraded(resource.label() + " is degraded" + reason(resource, status));
                } else if (!runs(state) && (wasAbsent || resource.isAbsent())) {
                    // Report a missing agent only as degraded, because a stop would fail without the agent.
                    worst = new ResourceState.Degraded(resource.label() + " is unknown: its agent is missing");
                } else if (state instanceof ResourceState.Unknown) {
                    return StatusAnswers.uncheckable(describeFailure(resource, status));
                } else if (!runs(state)) {
                    return state;
                }
            }
            return worst;
        }

        /**
         * Probes the resources, and reports the package as running if any resource is running. The loop continues after
         * an unusable agent, so that the agent cannot hide a running resource.
         */
        ResourceState probe() throws InterruptedException {
            Optional<ResourceState> unusable = Optional.empty();
            Optional<ResourceState> unclear = Optional.empty();
            for (Resource resource : resources()) {
                inspect(resource);
            }
            for (Resource resource : resources()) {
                ResourceState state = stateOf(resource, call(resource, ResourceAction.MONITOR, Duration.ZERO));
                if (runs(state)) {
                    return new ResourceState.Running("its status command reports that " + resource.label() + " runs");
                } else if (state instanceof ResourceState.NotInstalled) {
                    unusable = unusable.or(() -> Optional.of(state));
                } else if (!(state instanceof ResourceState.Stopped)) {
                    unclear = unclear.or(() -> Optional.of(state));
                }
            }
            return unclear.orElse(unusable.orElse(new ResourceState.Stopped("all its resources are stopped")));
        }

        /** Inspects a resource once. A mount unit is inspected at each probe, because its unit file can change. */
        private void inspect(Resource resource) throws InterruptedException {
            try {
                if (!inspected.containsKey(resource) || (resource.isUnit() && resource.mayUseBlockStorage())) {
                    inspected.put(resource, resource.inspect(exec, resources()));
                }
            } catch (IOException e) {
                // The package's timeouts apply instead. If the agent is missing, the probe reports that.
            }
        }

        private Execution call(Resource resource, ResourceAction action, Duration interval)
                throws InterruptedException {
            var call = new Resource.Call(action, limit(resource, action, left), interval, script.node());
            String file = run.equals(PackageToken.NONE)
                    ? ""
                    : "export " + Resource.FILE_VARIABLE + "="
                            + ShellText.quoted(run.resourceFile(resources().indexOf(resource))
                                    .toString()) + "; ";
            Execution execution = shell(
                    script.exports(run) + file + resource.prelude() + resource.command(call, ""), call.limit(), action);
            left = left.minus(execution.took());
            if (action != ResourceAction.MONITOR) {
                log(execution.out() + "\n" + execution.err());
            }
            return execution;
        }

        /**
         * Runs a command line in a shell. The shell reads the line from standard input. The line is wrapped in braces,
         * so that the shell runs nothing if it receives only part of the line.
         */
        private Execution shell(String line, Duration limit, ResourceAction action) throws InterruptedException {
            boolean stays = action == ResourceAction.START;
            ProgramCall job = new ProgramCall(
                            stays ? run.marked("/bin/sh") : List.of("/bin/sh"),
                            Optional.empty(),
                            Optional.empty(),
                            run.environment(),
                            limit,
                            stays)
                    .withInput("{ " + line + "; } </dev/null\n");
            return exec.runUnrecorded(
                    "package " + name(), action == ResourceAction.STOP ? job.forPackage() : job.queued());
        }
    }

    private static ResourceState stateOf(Resource resource, Execution monitor) {
        return StatusAnswers.ofAgent(
                monitor, monitor.isDone() ? "" : "its status command " + describeFailure(resource, monitor));
    }

    private static boolean runs(ResourceState state) {
        return state instanceof ResourceState.Running || state instanceof ResourceState.Degraded;
    }

    private static Execution failure(Resource resource, Execution call) {
        String text = describeFailure(resource, call);
        return call.outcome() == ExecutionOutcome.FAILED
                ? result(FAILED, text)
                : result(call.outcome(), OptionalLong.empty(), text);
    }

    private static String describeFailure(Resource resource, Execution call) {
        String how = call.outcome() == ExecutionOutcome.FAILED
                ? "returned " + OcfCodes.describe(call.exitCode().orElseThrow())
                : ExitDescriptions.outcome(call);
        return "failed at " + resource.label() + ", which " + how + reason(resource, call);
    }

    private static String reason(Resource resource, Execution call) {
        return resource.reason(call.out() + "\n" + call.err());
    }

    private static Execution result(long code, String text) {
        return result(code == 0 ? ExecutionOutcome.DONE : ExecutionOutcome.FAILED, OptionalLong.of(code), text);
    }

    private static Execution result(ExecutionOutcome outcome, OptionalLong code, String text) {
        return new Execution(0, "resources", Instant.EPOCH, Duration.ZERO, outcome, code, "", text);
    }
}
