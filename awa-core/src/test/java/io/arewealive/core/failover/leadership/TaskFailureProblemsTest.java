package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskFailureProblemsTest {

    @ParameterizedTest
    @CsvSource({
        "false, false, WARNING, fix the cause",
        "true,  false, INFO,    fix the cause",
        "false, true,  INFO,    nothing needs to be done",
        "true,  true,  INFO,    nothing needs to be done"
    })
    void maintenanceMutesAFailureButKeepsItsRemedy(
            boolean isInMaintenance, boolean worksAgain, Severity severity, String remedy) {
        NodeStatus online = Statuses.node("web-1", NodeState.ONLINE, "");
        NodeStatus node = isInMaintenance ? Statuses.inMaintenance(online, false) : online;
        var failures = new TaskFailureProblems(Statuses.cluster(List.of(node)));

        failures.add(
                "inbox",
                List.of(new Candidate(node.id(), node.name(), 0, true, "", "", "no mailbox", worksAgain, List.of())));

        Problem problem = failures.problems().get(0);
        assertEquals(severity, problem.severity());
        assertTrue(problem.remedy().contains(remedy), problem.remedy());
    }
}
