package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** While a process hangs, the kernel queues the connections of its peers, which then arrive all at once. */
class ConnectionBacklogTest {

    private final LocalCluster cluster = new LocalCluster(20);

    @ParameterizedTest
    @CsvSource({"60, 0, BUSY, false", "60, 15, BUSY, true", "0, 0, BUSY, true", "60, 0, KEYS, true"})
    void reportsRefusalsUnlessTheyAreTheBacklogOfAHang(
            int hangSeconds, int laterSeconds, RefusalCause cause, boolean isReported) {
        var host = cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(10), 1);
        host.frozen = true;
        cluster.run(Duration.ofSeconds(hangSeconds));
        host.frozen = false;
        cluster.run(Duration.ofSeconds(laterSeconds));

        cluster.deliver(host, new Input.Refused("127.0.0.2", cause.describe("refused")));
        cluster.run(Duration.ofSeconds(2));

        assertEquals(
                isReported,
                host.snapshot().status().problems().stream()
                        .anyMatch(problem -> problem.code() == ProblemCode.MESSAGES_REFUSED));
    }
}
