package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.fake.FakeAwa;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IdleLogTest {
    @Test
    void warnsWithCauseAfterHalfAMinuteAndThenEveryTenMinutes() {
        var cause =
                new Problem(ProblemCode.UNKNOWN, Severity.WARNING, "discovery", "the table is missing", "create it");
        ClusterStatus status = ClusterStatus.COLUMNS
                .with(new FakeAwa("orders", "web-1").status(), Map.of("quorum", false))
                .with(List.of(), List.of(cause));
        var log = new IdleLog(() -> status);
        try (var all = new LogLines("the table is missing (create it)");
                var last = new LogLines("leader tasks for 1230 s")) {
            for (int second = 0; second < 1_800; second++) {
                log.update(second != 29, Duration.ofSeconds(second).toNanos());
            }

            awaiting().until(() -> last.count() == 1);
            assertEquals(3, all.count());
        }
    }
}
