package io.arewealive.standalone.bundle;

import io.arewealive.config.Setting;
import io.arewealive.core.settings.keys.Catalogue;
import java.util.List;
import java.util.stream.Collectors;

/** Lists settings for a bundle. Commands are left out, because a password in a command cannot always be recognized. */
public final class SettingsText {

    private SettingsText() {}

    /** Returns one line for each setting, with its origin. */
    public static String of(List<Setting> settings) {
        return settings.stream()
                .map(setting -> setting.key() + "=" + value(setting) + "    # " + setting.origin())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static String value(Setting setting) {
        return Catalogue.isPartOfCommand(setting.key()) && !setting.value().isEmpty() ? "(omitted)" : setting.value();
    }
}
