package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.health.HealthState;
import io.arewealive.jmx.bean.Beans;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.Statuses;
import io.arewealive.testkit.fake.FakeAwa;
import java.time.Duration;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

@SuppressWarnings("try") // beans only need to be registered
class HealthBeanTest {
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeAwa awa = new FakeAwa("demo", "web-1");

    @Test
    void namesAFailedJobInPlainAttributes() throws Exception {
        var failed = new Problem(
                ProblemCode.JOB_FAILED, Severity.WARNING, "schedule report", "no\trows\nfound", "see the log");
        awa.updateStatus(status -> status.with(status.nodes(), List.of(failed)));

        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            assertEquals(
                    List.of(1, "job-failed", "see the log"),
                    List.of(read("Health"), read("ProblemCode"), read("Remedy")));
            assertEquals(
                    "job-failed\twarning\tschedule report\tno rows found\tsee the log",
                    read("Report").toString().lines().findFirst().orElseThrow());
            assertEquals(List.of("warning  job report: no rows found [job-failed]; see the log"), List.of((String[])
                    read("ProblemLines")));
            assertEquals("WARNING", read("HealthStatus"));
            assertEquals("1 of 1 nodes online, 1 problem: job report: no rows found", read("HealthSummary"));
            for (var attribute : server.getMBeanInfo(name()).getAttributes()) {
                assertEquals("java.lang", read(attribute.getName()).getClass().getPackageName(), attribute.getName());
            }
        }
    }

    @Test
    void summaryNamesTheReleasesOfARollout() throws Exception {
        List<NodeStatus> nodes = List.of(
                Statuses.withHealth(Statuses.node("web-1", NodeState.ONLINE, ""), HealthState.UP, "1.4.1"),
                Statuses.withHealth(Statuses.node("web-2", NodeState.ONLINE, ""), HealthState.UP, "1.4.2"));
        awa.updateStatus(status -> status.with(nodes, List.of()));
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            assertEquals("2 of 2 nodes online (1 on 1.4.2, 1 on 1.4.1), no problems", read("HealthSummary"));
        }
    }

    @Test
    void summaryNamesMaintenance() throws Exception {
        var window = new Problem(ProblemCode.MAINTENANCE, Severity.INFO, "cluster", "in maintenance", "wait");
        awa.updateStatus(status -> status.with(status.nodes(), List.of(window)));

        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            assertEquals("1 of 1 nodes online, cluster in maintenance, no problems", read("HealthSummary"));
        }
    }

    @Test
    void listsSubjectsBeforeTheyHaveAProblem() throws Exception {
        awa.updateStatus(Examples::addTo);
        try (var beans = Beans.open(awa, server, 10, Thread::new)) {
            assertEquals("package db\nservice shop\nschedule nightly\nhealth check queue", read("Subjects"));
        }
    }

    @Test
    void anotherInstanceInTheProcessTakesTheNameOver() throws Exception {
        try (var first = Beans.open(awa, server, 10, Thread::new);
                var second = Beans.open(new FakeAwa("demo", "web-2"), server, 10, Thread::new)) {
            assertEquals("web-1", read("Viewer"));

            first.close();

            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> server.isRegistered(name()));
            assertEquals("web-2", read("Viewer"));
        }
        assertFalse(server.isRegistered(name()));
    }

    private Object read(String attribute) throws JMException {
        return server.getAttribute(name(), attribute);
    }

    private static ObjectName name() throws JMException {
        return new ObjectName("io.arewealive:type=Health,cluster=demo");
    }
}
