package io.arewealive.core.settings;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.settings.keys.Families;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.keys.WorkerKeys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The configuration of one worker.
 *
 * @param name the name of the worker
 * @param command the shell command that the worker runs
 * @param timeout the timeout for the command
 */
public record WorkerSettings(String name, String command, Duration timeout) {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** Returns the workers of a validated configuration, ordered by name. */
    public static List<WorkerSettings> of(AwaConfig config) {
        return Families.of(config.texts().byKey(), WorkerKeys.WORKERS).entrySet().stream()
                .flatMap(each -> of(each.getKey(), each.getValue()).stream())
                .toList();
    }

    /** Reports workers without a command, which would do nothing. */
    static void check(SettingValues values) {
        Families.of(values.texts(), WorkerKeys.WORKERS).forEach((name, said) -> {
            if (!said.containsKey("command")) {
                String key = WorkerKeys.WORKERS + name;
                values.problems()
                        .error(
                                key + ".timeout",
                                values.origin(key + ".timeout"),
                                "this worker requires " + key + ".command");
            }
        });
    }

    private static Optional<WorkerSettings> of(String name, Map<String, String> said) {
        Duration timeout =
                Optional.ofNullable(said.get("timeout")).map(Units::duration).orElse(DEFAULT_TIMEOUT);
        return Optional.ofNullable(said.get("command")).map(command -> new WorkerSettings(name, command, timeout));
    }
}
