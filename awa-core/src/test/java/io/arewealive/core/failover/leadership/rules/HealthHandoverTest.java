package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a leader hands over because one of its essential health checks is not up. */
class HealthHandoverTest extends TenureFixture {

    HealthHandoverTest() {
        until(1);
        addCandidate(TASK, "b");
        nodes = "aA bF";
    }

    @Test
    void handsOverAfter30Seconds() {
        assertLeadsUntil(31);

        assertEquals("31 Stop", until(32));
        assertEquals(
                new LeadershipDecision.Stop(TASK, 1, "an essential health check is not up on this node", false),
                first(LeadershipDecision.Stop.class));
    }

    @Test
    void recoveryRestartsThe30Seconds() {
        until(19);
        nodes = "aF bF";
        until(20);
        nodes = "aA bF";
        assertLeadsUntil(50);

        assertEquals("50 Stop", until(51));
    }

    @ParameterizedTest
    @CsvSource({"aI bF, b", "aA b, b", "aA bI, b", "aA bA, b", "aA bFx, b", "aA bF, b!", "aA bF, b?"})
    void staysUnlessItIsAvoidedAndAFitNodeCanRunTheTask(String health, String candidate) {
        nodes = health;
        addCandidate(TASK, candidate);

        assertLeadsUntil(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no quorum", "incomplete records", "package"})
    void staysWithoutAQuorumOrAllRecordsAndNeverMovesAPackage(String situation) {
        switch (situation) {
            case "no quorum" -> hasQuorum = false;
            case "incomplete records" -> isComplete = false;
            default -> rules.fixLease(TASK);
        }

        assertLeadsUntil(100);
    }

    private void assertLeadsUntil(int second) {
        String decisions = until(second);
        assertFalse(decisions.contains("Stop"), decisions);
    }
}
