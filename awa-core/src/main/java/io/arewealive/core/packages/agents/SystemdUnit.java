package io.arewealive.core.packages.agents;

import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A systemd unit, presented as an OCF agent. */
record SystemdUnit(String label, String unit, Map<ResourceAction, Duration> limits) implements Resource {
    /** A little more than the 90 seconds after which systemd gives up by default. */
    private static final Duration JOB_LIMIT = Duration.ofSeconds(100);

    private static final String KILL_WARNING =
            "Without fencing, a host that has lost its lease kills the unit at the stop timeout, even with SendSIGKILL=no;"
                    + " if the unit needs more time, set stop_timeout, or op_stop_timeout for this resource";

    /** Matches durations up to {@link #JOB_LIMIT}, in the format in which systemd prints them. */
    private static final String WITHIN_LIMIT = "[\\d.]+[mu]?s|1min( ([1-3]?\\d|40)s)?";

    private static final Duration QUERY_LIMIT = Duration.ofSeconds(20);
    private static final Duration POLL_LIMIT = Duration.ofSeconds(5);

    @Override
    public String agent() {
        return agentOf(unit);
    }

    static String agentOf(String unit) {
        return "systemd:" + unit.replaceFirst("\\.service$", "");
    }

    @Override
    public String command(Resource.Call call, String wrapper) {
        boolean isProbe =
                call.action() == ResourceAction.MONITOR && call.interval().isZero();
        return "exec " + wrapper
                + SystemdScript.words(isProbe ? "probe" : call.action().word(), unit);
    }

    @Override
    public String prelude() {
        return SystemdScript.DEFINITION;
    }

    @Override
    public boolean mayUseBlockStorage() {
        return BlockStorage.isUsedByUnit(unit, List.of());
    }

    @Override
    public Optional<String> killCommand() {
        return Optional.of(SystemdScript.words("kill", unit));
    }

    @Override
    public Optional<String> findStoppingUnit(NodeExec exec) throws InterruptedException {
        Execution asked = exec.runUnrecorded(
                label,
                ProgramCall.of(SystemdScript.command("stopping", unit), POLL_LIMIT)
                        .forPackage());
        return asked.isDone() ? asked.out().lines().findFirst() : Optional.empty();
    }

    @Override
    public Inspection inspect(NodeExec exec, List<Resource> all) throws IOException, InterruptedException {
        Execution shown = exec.runUnrecorded(
                label,
                ProgramCall.of(SystemdScript.command("inspect", unit), QUERY_LIMIT)
                        .queued());
        if (!shown.isDone()) {
            throw new IOException("it needs a host with systemd, but systemctl " + ExitDescriptions.describe(shown));
        }
        List<String> lines = shown.out().lines().toList();
        return new Inspection(
                Map.of(
                        ResourceAction.START,
                        JOB_LIMIT,
                        ResourceAction.STOP,
                        JOB_LIMIT,
                        ResourceAction.MONITOR,
                        QUERY_LIMIT),
                lines.contains("LoadState=loaded")
                        ? ContainerUnits.errors(lines)
                        : List.of("systemd cannot load it; see why with: systemctl status " + unit),
                warnings(lines, all),
                longLimits(lines),
                BlockStorage.isUsedByUnit(unit, lines));
    }

    /**
     * Returns warnings about unit settings that are unsafe in a package.
     *
     * @param properties the lines that {@code systemctl show} prints
     */
    List<String> warnings(List<String> properties, List<Resource> all) {
        Set<String> agents = all.stream().map(Resource::agent).collect(Collectors.toSet());
        List<String> warnings = new ArrayList<>(new BootWarnings(unit, properties, agents).find());
        if (properties.contains("RemainAfterExit=yes") || unit.endsWith(".target")) {
            warnings.add(
                    "it stays active without a process, so a crash goes unnoticed; specify the unit that runs the process, such as postgresql@15-main for postgresql");
        }
        return warnings;
    }

    /** Returns a warning for each action for which systemd waits longer than AWA does by default. */
    static Map<ResourceAction, String> longLimits(List<String> properties) {
        Map<ResourceAction, String> warnings = new EnumMap<>(ResourceAction.class);
        if (properties.contains("SendSIGKILL=no")) {
            warnings.put(ResourceAction.STOP, "systemd never kills it, but AWA may. " + KILL_WARNING);
        }
        for (String line : properties) {
            String time = line.substring(line.indexOf('=') + 1);
            if (line.startsWith("Timeout") && !time.matches(WITHIN_LIMIT)) {
                ResourceAction action = line.startsWith("TimeoutStart") ? ResourceAction.START : ResourceAction.STOP;
                warnings.put(
                        action,
                        "systemd limits its " + action.word() + " to " + time
                                + ", but AWA treats the operation as failed after "
                                + JOB_LIMIT.toSeconds() + " s"
                                + (action == ResourceAction.STOP
                                        ? ", unless the stop is planned. " + KILL_WARNING
                                        : "; if the unit needs more time, set " + action.parameter()));
            }
        }
        return warnings;
    }
}
