package io.arewealive.core.failover.agents;

import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.process.ShellText;
import io.arewealive.exec.Execution;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A systemd unit, presented as an OCF agent. */
record SystemdUnit(String label, String unit, Map<ResourceAction, Duration> limits) implements Resource {
    /** A little more than the 90 seconds after which systemd gives up by default. */
    private static final Duration JOB_LIMIT = Duration.ofSeconds(100);

    private static final Duration QUERY_LIMIT = Duration.ofSeconds(20);

    /** A unit that systemd is restarting has failed: it could otherwise do so for ever, and would not move. */
    private static final String MONITOR = """
            state=$(%1$ssystemctl show -p LoadState -p ActiveState -p Result -- %2$s) || \
            { [ -d /run/systemd/system ] || exit 5; exit 1; }; \
            echo $state >&2; \
            case $state in \
            *ActiveState=active*|*ActiveState=reloading*|*ActiveState=refreshing*) exit 0 ;; \
            *ActiveState=inactive*|*ActiveState=failed*) ;; \
            *) exit 1 ;; \
            esac; \
            case $state in *LoadState=loaded*) exit 7 ;; *) exit 5 ;; esac""";

    private static final String JOB = """
            said=$(%1$ssystemctl --no-ask-password %3$s -- %2$s 2>&1) || \
            { code=$?; printf '%%s%%s\\n' %4$s "$said" >&2; [ $code != 5 ] || exit 5; exit 1; }""";

    @Override
    public String command(Resource.Call call, String wrapper) {
        return call.action() == ResourceAction.MONITOR
                ? MONITOR.formatted(wrapper, ShellText.quoted(unit))
                : JOB.formatted(wrapper, ShellText.quoted(unit), call.action().word(), REASON_PREFIX);
    }

    @Override
    public Inspection inspect(NodeExec exec) throws IOException, InterruptedException {
        Execution shown = exec.runUnrecorded(
                label,
                ProgramCall.of(
                                List.of("systemctl", "show", "-p", "LoadState", "-p", "UnitFileState", "--", unit),
                                QUERY_LIMIT)
                        .forPackage());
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
                        ? List.of()
                        : List.of("systemd cannot load it; see why with: systemctl status " + unit),
                lines.contains("UnitFileState=enabled")
                        ? List.of("it starts at boot, and then runs twice; run on each host: systemctl disable " + unit)
                        : List.of());
    }
}
