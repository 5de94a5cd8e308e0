package io.arewealive.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.testkit.Statuses;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailingJobsTest {

    @Test
    void retryCountsOnlyAfterAnEarlierFailure() {
        assertEquals(Set.of(), failingDuringRetry(failure(Severity.INFO)));
        assertEquals(Set.of("report"), failingDuringRetry(failure(Severity.WARNING)));
    }

    @Test
    void failureThatAClusterWindowMutesStillCountsDuringARetry() {
        var window = new Problem(ProblemCode.MAINTENANCE, Severity.INFO, "cluster", "in maintenance", "none");

        assertEquals(Set.of("report"), failingDuringRetry(failure(Severity.INFO), window));
    }

    private static Problem failure(Severity severity) {
        return new Problem(ProblemCode.JOB_FAILED, severity, "schedule report", "it failed", "see the log");
    }

    private static Set<String> failingDuringRetry(Problem... problems) {
        var job = new JobStatus(
                "report",
                "every 1m",
                JobState.RETRYING,
                List.of("web-1"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return Statuses.cluster(List.of(Statuses.node("web-1", NodeState.ONLINE, "")), problems)
                .with(Sections.EMPTY.with(Section.JOBS, List.of(job)))
                .failingJobs();
    }
}
