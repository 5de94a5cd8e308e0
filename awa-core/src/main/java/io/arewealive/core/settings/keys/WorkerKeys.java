package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueTypes;
import java.time.Duration;
import java.util.List;

/** The settings of workers, which are commands that run when services change. */
public final class WorkerKeys {

    public static final String WORKERS = "awa.workers.";
    static final KeySpec<String> COMMAND = KeySpec.of(
            WORKERS + "NAME.command",
            ValueTypes.SHELL_COMMAND,
            "Command that the worker NAME runs when services have changed. The command receives"
                    + " {\"events\":[…]} on standard input.");
    static final KeySpec<Duration> TIMEOUT = KeySpec.of(
                    WORKERS + "NAME.timeout",
                    ValueTypes.duration("1s", "1h"),
                    "Timeout for the worker NAME. When the timeout expires, the command is terminated"
                            + " and retried.")
            .documentedDefault("30s");

    private WorkerKeys() {}

    static List<KeySpec<?>> all() {
        return List.of(COMMAND, TIMEOUT);
    }
}
