package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedSettingsTest {

    private static final String BIND = "awa.snmp.bind";

    private final SharedSettings shared;

    SharedSettingsTest(@TempDir Path home) {
        shared = new SharedSettings(new ConfigFixture(home).load());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0.0.0.0", "::", "127.0.0.1", "127.1.2.3", "::1", "localhost"})
    void acceptsAgentAddressThatEveryHostHas(String address) {
        assertEquals(Optional.empty(), shared.refusal(BIND, address));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "fd00::1", "db-1.test", "127.db.test"})
    void refusesAgentAddressOfOneHostButUsesOneThatIsStored(String address) {
        assertTrue(shared.refusal(BIND, address).orElse("").contains("not every host has the address " + address));
        assertEquals(List.of(), shared.problems(Map.of(BIND, address)));
    }
}
