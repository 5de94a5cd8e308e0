package io.arewealive.core.settings;

import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.UsualForms;
import io.arewealive.core.settings.types.ValueTypes;
import java.io.File;

/**
 * Warns about a fully quoted command, such as {@code start="/bin/echo start web"}, which the shell treats as a single
 * program name.
 */
final class QuotedCommands {

    private QuotedCommands() {}

    static void check(SettingValues values) {
        values.texts().forEach((key, value) -> {
            String inner = UsualForms.unquoted(value.text());
            if (!inner.equals(value.text()) && isCommand(key) && hasArguments(inner) && !new File(inner).exists()) {
                values.problems()
                        .warn(
                                key,
                                value.origin(),
                                "the whole command is in quotes, so the shell looks for one program with that name, and there is none; remove the quotes");
            }
        });
    }

    private static boolean isCommand(String key) {
        return Catalogue.find(key)
                .filter(spec -> spec.type().equals(ValueTypes.SHELL_COMMAND))
                .isPresent();
    }

    /**
     * Returns true if the command has several words. Returns false if the first word contains a variable or a command
     * substitution. Such a word may expand to a path with spaces, and then the quotes around the command are needed.
     */
    private static boolean hasArguments(String command) {
        return command.matches("[^\\s$`]+\\s.*");
    }
}
