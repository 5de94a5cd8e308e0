package io.arewealive.core.node.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.core.settings.ConfigFixture;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseTimesTest {

    @ParameterizedTest
    @CsvSource({
        "awa.lease, 20s, true",
        "awa.lease, 1s, true",
        "awa.profile, wan, true",
        "awa.lease, 2s, false",
        "awa.profile, default, false"
    })
    void ownSettingEndsTheChoiceOnlyWhenItsLeaseApplies(
            String key, String value, boolean isPending, @TempDir Path home) {
        var times = new LeaseTimes(new ConfigFixture(home).option(key, value).load());

        assertEquals(isPending, times.leavesChoice(Map.of()));
        assertFalse(times.leavesChoice(Map.of(key, value)));
    }
}
