package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueTypes;
import java.time.Duration;
import java.util.List;

/** The settings of instances, which are the machines on which services run. */
public final class InstanceKeys {

    public static final String INSTANCES = "awa.machines.";
    static final KeySpec<String> IP = KeySpec.of(
            INSTANCES + "NAME.ip",
            ValueTypes.host(),
            "Address of the machine NAME. A service whose host is this address is considered to run on"
                    + " this machine.");
    static final KeySpec<String> PROBE = KeySpec.of(
                    INSTANCES + "NAME.probe",
                    ValueTypes.word("ssh, tcp, command, or another probe of services"),
                    "Probe that determines whether the machine NAME can be reached.")
            .documentedDefault("ssh");
    static final KeySpec<Integer> PORT =
            KeySpec.of(INSTANCES + "NAME.port", ValueTypes.port(), "Port for the probe, if it uses one.");
    static final KeySpec<String> COMMAND =
            KeySpec.of(INSTANCES + "NAME.command", ValueTypes.SHELL_COMMAND, "Command that a command probe runs.");
    static final KeySpec<String> STATUS = KeySpec.of(
                    INSTANCES + "NAME.status",
                    ValueTypes.SHELL_COMMAND,
                    "Command that exits with 0 if the machine is running, even if it is unreachable."
                            + " Otherwise, the machine is considered stopped.")
            .documentedDefault("the machine should always run");
    static final KeySpec<String> START = KeySpec.of(
            INSTANCES + "NAME.start", ValueTypes.SHELL_COMMAND, "Command that awa instances start NAME runs.");
    static final KeySpec<String> STOP =
            KeySpec.of(INSTANCES + "NAME.stop", ValueTypes.SHELL_COMMAND, "Command that awa instances stop NAME runs.");
    static final KeySpec<Duration> INTERVAL = KeySpec.of(
                    INSTANCES + "NAME.interval", ValueTypes.duration("1s", "1h"), "Interval between probes.")
            .documentedDefault("awa.heartbeat.interval");
    static final KeySpec<Duration> TIMEOUT = KeySpec.of(
                    INSTANCES + "NAME.timeout", ValueTypes.duration("100ms", "5m"), "Timeout for each probe.")
            .documentedDefault("3s");
    static final KeySpec<Integer> RETRIES = KeySpec.of(
                    INSTANCES + "NAME.retries",
                    ValueTypes.count(0, 100),
                    "Number of retries after a failed probe. The failure counts only if all retries also fail.")
            .documentedDefault("2");

    private InstanceKeys() {}

    static List<KeySpec<?>> all() {
        return List.of(IP, PROBE, PORT, COMMAND, STATUS, START, STOP, INTERVAL, TIMEOUT, RETRIES);
    }
}
