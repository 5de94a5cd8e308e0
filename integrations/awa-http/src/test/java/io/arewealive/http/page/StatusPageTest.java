package io.arewealive.http.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.EventType;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.http.ExampleCluster;
import io.arewealive.http.ExampleClusters;
import io.arewealive.status.LocalState;
import io.arewealive.status.LocalState.Phase;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatusPageTest {

    private static final LocalState RUNNING =
            new LocalState(Phase.RUNNING, Duration.ZERO, Optional.empty(), Optional.empty());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 | ✓ orders: Everything is all right",
                "1 | ✕ orders: db-4 is offline",
                "2 | ✕ orders: db-4 and db-5 are offline",
                "3 | ✕ orders: 3 nodes are offline"
            })
    void namesOfflineNodesInTitle(int offline, String expected) {
        var cluster = new ExampleCluster(6);
        for (int i = 0; i < offline; i++) {
            cluster.setState("db-" + (4 + i), NodeState.OFFLINE, "unreachable");
        }

        assertEquals(expected, title(cluster, RUNNING));
    }

    @Test
    void failingJobShowsTheTimeOfItsFirstFailure() {
        var cluster = new ExampleCluster(3);
        Instant first = cluster.now();
        cluster.record(
                EventType.DEGRADED,
                Severity.WARNING,
                "job report failed",
                Map.of("job", "report", "alert", "7", "alert_subject", "schedule report"));
        cluster.advance(Duration.ofSeconds(90))
                .add(new Problem(ProblemCode.UNKNOWN, Severity.WARNING, "schedule report", "failed", ""));

        assertContains(
                visibleText(cluster),
                "failed since " + first.toString().replace('T', ' ').replace("Z", " UTC"));
    }

    @Test
    void headerCountsEverythingThatTheListOfProblemsContains() {
        var cluster = new ExampleCluster(3);
        for (Severity severity : List.of(Severity.CRITICAL, Severity.WARNING, Severity.INFO, Severity.INFO)) {
            cluster.add(new Problem(ProblemCode.UNKNOWN, severity, "service shop", "slow", ""));
        }

        assertContains(visibleText(cluster), "2 problems and 2 notices");
    }

    @Test
    void namesWorstProblemInTitle() {
        var cluster = new ExampleCluster(3);
        cluster.add(new Problem(ProblemCode.UNKNOWN, Severity.WARNING, "service shop", "degraded: 2 of 3 workers", ""));
        assertEquals("▲ orders: service shop: degraded", title(cluster, RUNNING));

        cluster.setState("db-2", NodeState.OFFLINE, "unreachable").setQuorum(false);
        assertEquals("✕ orders: No quorum: writes and jobs have stopped", title(cluster, RUNNING));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "JOINING  | 0 | ▲ orders: db-1 has not joined the cluster",
                "STOPPING | 0 | – orders: db-1 is stopping",
                "FAILED   | 0 | ✕ orders: db-1 has failed",
                "RUNNING  | 5 | ? orders: out of date"
            })
    void isNotGreenUnlessNodeWorks(Phase phase, int ageSeconds, String expected) {
        assertEquals(
                expected,
                title(
                        new ExampleCluster(3),
                        new LocalState(phase, Duration.ofSeconds(ageSeconds), Optional.empty(), Optional.empty())));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 30, 300})
    void showsWhatMattersWithoutExpandingAnything(int size) {
        ExampleCluster cluster = ExampleClusters.withOutage(size);
        String last = "db-" + size;
        cluster.setState(last, NodeState.OFFLINE, "cable");

        String text = visibleText(cluster);

        assertContains(
                text,
                "service shop: certificate ends soon: in 13 days since 2026-11-20 11:49:10 UTC What to do: renew");
        assertContains(
                text,
                "Nodes " + (size == 3 ? 2 : size - 2) + " of " + size + " online Voters 2 of 3 online Quorum yes");
        assertContains(text, "Offline since 2026-11-20 11:50:00 UTC : cable");
        assertContains(text, "Last outage 2026-11-19 21:14:05 UTC , for 7 min: process ended");
        assertContains(
                text,
                "nightly-report 0 2 * * * UTC waiting done on db-1 2026-11-20 02:00:00 UTC 2026-11-21 02:00:00 UTC");
        assertContains(text, "nightly-report db-1 done after 41");
        assertContains(text, "web 10.0.0.50/32 db-2 running");
    }

    @Test
    void showsReplicatedStatesAsUnknownWithoutQuorum() {
        ExampleCluster cluster = ExampleClusters.withOutage(3);
        cluster.setQuorum(false);
        cluster.set(Section.SERVICES, List.of(Examples.shop(StateCode.UNKNOWN, "there is no quorum")));

        assertContains(visibleText(cluster), "web 10.0.0.50/32 unknown unknown");
        assertContains(visibleText(cluster), "shop nginx 10.0.0.47 unknown last known: running");
    }

    @Test
    void saysThatAnUnobservedPeriodMayHideALaterOutage() {
        var cluster = new ExampleCluster(1).advance(Duration.ofHours(1)).outage("db-1", Duration.ofMinutes(5), "left");
        String from = cluster.advance(Duration.ofMinutes(5)).now().toString();
        String to = cluster.advance(Duration.ofMinutes(3)).now().toString();
        cluster.record(EventType.QUORUM, Severity.INFO, "", Map.of("from", from, "to", to))
                .advance(Duration.ofMinutes(1));

        assertContains(visibleText(cluster), "for 5 min: left No data from 2026-08-20 09:10:00 UTC for 3 min");
        assertContains(visibleText(cluster), "92.95 % excludes 3 min unobserved");
        assertFalse(
                visibleText(cluster.outage("db-1", Duration.ofMinutes(1), "")).contains("No data from"));
    }

    @Test
    void namesTheNodeOfALocalService() {
        var cluster = new ExampleCluster(3);
        ServiceStatus local = ServiceStatus.COLUMNS.with(
                Examples.shop(StateCode.RUNNING, ""), Map.of("host", "127.0.0.1", "node", "db-2"));
        cluster.set(Section.SERVICES, List.of(local));

        assertContains(visibleText(cluster), "shop nginx db-2 running");
    }

    @ParameterizedTest
    @CsvSource({"awa.service, false", "local, true"})
    void listsAnAlertUnlessAnotherClusterEventHasReportedTheFailure(String announcedBy, boolean isListed) {
        var cluster = new ExampleCluster(1);
        cluster.record(
                EventType.DEGRADED, Severity.INFO, "the alert", Map.of("alert", "a-1", "announced_by", announcedBy));

        assertEquals(isListed, visibleText(cluster).contains("the alert"));
    }

    @Test
    void isSmallerThan50KbWith30NodesThatHaveAllFailedBefore() {
        ExampleCluster cluster = ExampleClusters.withOutage(30);
        for (int number = 4; number <= 30; number++) {
            cluster.advance(Duration.ofHours(1)).outage("db-" + number, Duration.ofMinutes(3), "process ended");
        }

        int bytes = html(cluster, RUNNING).getBytes(UTF_8).length;

        assertTrue(bytes < 50_000, bytes + " bytes");
    }

    @Test
    void showsHealthAndReleaseOfEachNode() {
        ExampleCluster cluster = ExampleClusters.withQueueDown(new ExampleCluster(3), "refused");

        String text = visibleText(cluster);

        assertEquals("▲ orders: health check queue: down on db-2: refused", title(cluster, RUNNING));
        assertContains(text, "Releases 1 on 1.4.2, 1 on 1.4.1");
        assertContains(text, "10.0.0.2:7800 Health down : queue Release 1.4.2");
        assertContains(text, "10.0.0.3:7800 Health unknown");
        assertContains(text, "queue essential db-2 down refused");
    }

    @Test
    void omitsHealthAndReleaseIfNoNodeHasThem() {
        String text = visibleText(new ExampleCluster(3));

        assertFalse(text.contains("Health") || text.contains("Release"), text);
    }

    @Test
    void summaryNamesTheRaftLeaderAndTheVersionOfTheNodeTable() {
        ExampleCluster cluster = ExampleClusters.withOutage(3);

        assertContains(visibleText(cluster), "Quorum yes Raft leader db-1 Node table version 17");
        assertContains(visibleText(cluster), "Leaderships Name Held by");
        cluster.setQuorum(false);
        assertContains(visibleText(cluster), "Quorum no Raft leader none");
    }

    @Test
    void jobShowsNodeOutcomeAndErrorOfItsLastRun() {
        var cluster = new ExampleCluster(1);
        cluster.set(Examples.addTo(cluster.status()).sections());

        assertContains(
                visibleText(cluster), "failed failed on web-1 2026-01-02 12:00:00 UTC no space left last success");
    }

    @Test
    void oldFailureDoesNotPrecedeTheLatestRun() {
        var cluster = new ExampleCluster(1);
        cluster.set(
                Section.RUNS,
                List.of(
                        run(RunState.FAILED, cluster.now()),
                        run(RunState.DONE, cluster.now().plusSeconds(60))));

        assertContains(
                visibleText(cluster), "report db-1 done 2026-08-20 08:01:00 UTC report db-1 failed 2026-08-20 08:00");
    }

    private static RunStatus run(RunState outcome, Instant began) {
        return new RunStatus("report", began, 1, "db-1", outcome, began, OptionalLong.empty(), Optional.empty());
    }

    @Test
    void formatsItsOwnTimesButNoTimeInTheTextOfAUser() {
        var cluster = new ExampleCluster(3);
        String typed = "cannot write backup-" + cluster.now() + ".tar at " + cluster.now();
        cluster.setState("db-3", NodeState.OFFLINE, "process ended");
        cluster.add(new Problem(ProblemCode.UNKNOWN, Severity.WARNING, "service shop", "down: " + typed, ""));
        cluster.record(
                EventType.SERVICE,
                Severity.WARNING,
                "shop is down: " + typed,
                Map.of("since", cluster.now().toString()));

        String text = visibleText(cluster);

        assertContains(text, "db-3: offline since 2026-08-20 08:00:00 UTC : process ended");
        assertContains(text, "service shop: down: " + typed);
        assertContains(text, "shop is down: " + typed);
    }

    @Test
    void formatsATimeThatItsMessageGivesInWholeSeconds() {
        Instant lost = Instant.parse("2026-08-20T08:00:00.348Z");

        Element shown =
                Times.addMessage(new Element("p"), "lost at 2026-08-20T08:00:00Z: process ended", List.of(lost));

        assertContains(shown.toString(), ">2026-08-20 08:00:00 UTC</time>");
    }

    @Test
    void headlineOfAFailingJobNamesTheJobAndTheCause() {
        var cluster = new ExampleCluster(3);
        cluster.add(new Problem(
                ProblemCode.JOB_FAILED,
                Severity.WARNING,
                "schedule report",
                "the last run failed on db-2: disk full",
                ""));

        assertEquals("▲ orders: job report: the last run failed on db-2: disk full", title(cluster, RUNNING));
        assertFalse(visibleText(cluster).contains("schedule"));
    }

    private static String html(ExampleCluster cluster, LocalState state) {
        return new StatusPage(cluster.awa().events(), true)
                .render(cluster.status(), state)
                .html();
    }

    private static String title(ExampleCluster cluster, LocalState state) {
        return html(cluster, state).replaceFirst("(?s).*?<title>(.*?)</title>.*", "$1");
    }

    private static String visibleText(ExampleCluster cluster) {
        String html = html(cluster, RUNNING);
        return html.substring(html.indexOf("<main>"))
                .replaceAll("<details>.*?</details>", "")
                .replaceAll("<[^>]*>", " ")
                .replaceAll(" +", " ");
    }

    private static void assertContains(String text, String expected) {
        assertTrue(text.contains(expected), text);
    }
}
