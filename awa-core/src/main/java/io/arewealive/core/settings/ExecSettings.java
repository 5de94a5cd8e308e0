package io.arewealive.core.settings;

import static java.util.stream.Collectors.toCollection;

import io.arewealive.core.settings.keys.ExecKeys;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.exec.ExecMode;
import io.arewealive.exec.NamedCommand;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The commands that can be run remotely on this node.
 *
 * @param mode which commands are allowed
 * @param commands the named commands, ordered by id
 */
public record ExecSettings(ExecMode mode, List<NamedCommand> commands) {

    /** The settings that allow no remote commands. */
    public static final ExecSettings NOTHING = new ExecSettings(ExecMode.NONE, List.of());

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    /** Copies the list. */
    public ExecSettings {
        commands = List.copyOf(commands);
    }

    /** Returns the settings of a validated configuration. */
    public static ExecSettings of(AwaConfig config) {
        var values = new SettingValues(config.texts().byKey(), new ConfigProblems());
        return new ExecSettings(
                values.get(ExecKeys.MODE),
                ids(values.texts().keySet().stream())
                        .map(id -> new NamedCommand(
                                id,
                                values.find(forId(ExecKeys.ARGV, id)).orElseThrow(),
                                values.find(forId(ExecKeys.USER, id)),
                                values.find(forId(ExecKeys.TIMEOUT, id)).orElse(DEFAULT_TIMEOUT)))
                        .toList());
    }

    /**
     * Reports commands whose program is missing or is not an absolute path. A plain program name is rejected because
     * its meaning depends on {@code PATH}.
     */
    static void check(SettingValues values) {
        values.get(ExecKeys.MODE);
        ids(values.texts().keySet().stream()).forEach(id -> {
            KeySpec<List<String>> argv = forId(ExecKeys.ARGV, id);
            List<String> words = values.find(argv).orElse(List.of());
            if (words.isEmpty()) {
                values.problems()
                        .error(
                                argv.name(),
                                values.origin(argv),
                                "the command has no program; set it to /PATH/OF/PROGRAM,ARGUMENT,…");
            } else if (!words.get(0).startsWith("/")) {
                values.problems()
                        .error(
                                argv.name(),
                                values.origin(argv),
                                "\"" + words.get(0) + "\" must be the absolute path of a program, such as /usr/bin/"
                                        + words.get(0));
            }
        });
    }

    private static Stream<String> ids(Stream<String> keys) {
        Set<String> ids = keys.filter(key -> key.startsWith(ExecKeys.COMMANDS))
                .map(key -> key.substring(ExecKeys.COMMANDS.length(), key.lastIndexOf('.')))
                .collect(toCollection(TreeSet::new));
        return ids.stream();
    }

    private static <T> KeySpec<T> forId(KeySpec<T> family, String id) {
        return KeySpec.of(family.name().replace("NAME", id), family.type(), family.description());
    }
}
