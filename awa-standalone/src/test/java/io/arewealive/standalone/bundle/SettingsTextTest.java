package io.arewealive.standalone.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.config.Setting;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "awa.services.db.start",
                "awa.machines.db.status",
                "awa.workers.proxy.command",
                "awa.hooks.proxy.stop",
                "awa.drivers.proxy.stop",
                "awa.hooks.proxy.environment",
                "awa.exec.commands.dump.argv"
            })
    void omitsCommands(String key) {
        assertEquals(key + "=(omitted)    # awa.properties\n", text(key, "mysql -ps3cret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"awa.services.db.commands", "awa.exec.commands.dump.user", "awa.cluster"})
    void keepsOtherValues(String key) {
        assertEquals(key + "=local    # awa.properties\n", text(key, "local"));
    }

    private static String text(String key, String value) {
        return SettingsText.of(List.of(new Setting(key, value, "awa.properties", false, "")));
    }
}
