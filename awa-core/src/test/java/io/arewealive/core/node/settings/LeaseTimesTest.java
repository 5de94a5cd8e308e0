package io.arewealive.core.node.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.core.settings.ConfigFixture;
import java.nio.file.Path;
import java.time.Duration;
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

    @ParameterizedTest
    @CsvSource({
        "awa.profile, default, '', 2, 8",
        "awa.profile, fast, '', 1, 9",
        "awa.profile, wan, '', 15, 0",
        "awa.profile, default, 2s, 2, 0",
        "awa.lease, 2s, '', 2, 0",
        "awa.lease, 5s, '', 5, 0",
        "awa.lease, 20s, '', 2, 8"
    })
    void fencingWaitsForTenSecondsOfSilenceUnlessTheLeaseInEffectIsExplicit(
            String key, String value, String clusterLease, int leaseSeconds, int delaySeconds, @TempDir Path home) {
        var times = new LeaseTimes(new ConfigFixture(home).option(key, value).load());
        Map<String, String> cluster = clusterLease.isEmpty() ? Map.of() : Map.of("awa.lease", clusterLease);

        assertEquals(Duration.ofSeconds(delaySeconds), times.fenceDelay(cluster, Duration.ofSeconds(leaseSeconds)));
    }
}
