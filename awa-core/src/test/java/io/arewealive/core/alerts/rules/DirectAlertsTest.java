package io.arewealive.core.alerts.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectAlertsTest {
    private static final Problem NO_QUORUM =
            new Problem(ProblemCode.NO_QUORUM, Severity.CRITICAL, "cluster", "no quorum", "start the others");

    private final DirectAlerts alerts = new DirectAlerts();
    private long second;

    @Test
    void eachLossOfTheQuorumRaisesAnAlertOfItsOwn() {
        List<String> ids = new ArrayList<>();
        for (int loss = 0; loss < 3; loss++) {
            observeForFiveMinutes(true);
            assertEquals(List.of(), alerts.log().open());

            observeForFiveMinutes(false);
            assertEquals(1, alerts.log().open().size());
            ids.add(alerts.log().open().get(0).id());
        }

        assertEquals(ids, ids.stream().distinct().toList());
    }

    private void observeForFiveMinutes(boolean quorum) {
        var status = Statuses.cluster(List.of(), true, quorum);
        for (long end = second + 300; second < end; second++) {
            var now = new ObservedProblems(
                    quorum ? List.of() : List.of(NO_QUORUM),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(second).toNanos(),
                    Statuses.NOON.plusSeconds(second));
            alerts.step(status, now, "the same end of the log", false);
        }
    }
}
