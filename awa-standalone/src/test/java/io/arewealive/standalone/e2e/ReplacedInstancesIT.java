package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Instances that come and go, as in Kubernetes. There are never two leaders, fencing tokens never decrease, and no job runs twice. */
@Tag("netns")
class ReplacedInstancesIT {
    private static final String MAJORITY = "awa.discovery.quorum=instances";
    private static final int RUNS_IN_TWENTY_SECONDS = 10;
    private static final int RUNS_PER_REPLACEMENT = Integer.getInteger("test.runs", 6);

    @TempDir(cleanup = org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS)
    private Path home;

    private Deployment deployment;

    @BeforeAll
    static void assumeNamespaces() {
        Optional<String> obstacle = Namespaces.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "skipped: " + obstacle.orElseThrow());
        assumeTrue(Files.isExecutable(Deployment.NAME_SERVER), "skipped: dnsmasq is not installed");
    }

    @BeforeEach
    void startInfrastructure() throws IOException {
        deployment = new Deployment(home);
    }

    @AfterEach
    void stopEverything() throws IOException {
        deployment.close();
    }

    @ParameterizedTest
    @EnumSource
    void simultaneousStartsFormOneCluster(Deployment.Discovery discovery) throws IOException {
        for (int i = 0; i < Integer.getInteger("test.starts", 3); i++) {
            Service service = deployment.deploy(discovery);

            assertEquals(1, logLines(service, "bootstrapped cluster="), "start " + i);
        }
    }

    @ParameterizedTest
    @CsvSource({"DATABASE, true", "DATABASE, false", "DNS, true", "DNS, false"})
    void rollingUpdateLosesNeitherLeaderNorWrites(Deployment.Discovery discovery, boolean startsFirst)
            throws IOException {
        Service service = deployment.deploy(discovery);

        for (int old : service.numbers()) {
            deployment.add(startsFirst ? 1 : 0);
            service.awaitRedundancy(); // a platform waits for the readiness of new instances, too

            service.awaitRuns(startsFirst ? RUNS_PER_REPLACEMENT / 2 : 0);
            service.stop(old);
            deployment.add(startsFirst ? 0 : 1);
            service.awaitRuns(startsFirst ? RUNS_PER_REPLACEMENT / 2 : RUNS_PER_REPLACEMENT);
        }

        LeaderActions acts = verify(service);
        System.out.println("longest time without a leader: " + acts.longestVacancy());
        assertTrue(acts.longestVacancy().compareTo(Duration.ofSeconds(2)) <= 0, acts.longestVacancy()::toString);
        assertNoWriteLost(service);
    }

    @ParameterizedTest
    @EnumSource
    void newClusterFormsAfterAllInstancesWereKilled(Deployment.Discovery discovery) throws IOException {
        Service service = deployment.deploy(discovery);
        service.awaitLeader();

        service.numbers().forEach(service::kill9);
        deployment.add(3);

        verify(service);
    }

    @Test
    void workContinuesWhileTheDatabaseIsDown() throws IOException {
        Service service = deployment.deploy(Deployment.Discovery.DATABASE, MAJORITY);

        deployment.database.stop();
        service.awaitRuns(RUNS_IN_TWENTY_SECONDS);
        service.kill9(service.awaitLeader());
        service.awaitLeader();
        deployment.database.startServer();
        deployment.add(1);

        verify(service);
    }

    @Test
    void lastInstanceWaitsUnlessRecoveryIsEnabled() throws IOException {
        Service service = deployment.deploy(Deployment.Discovery.DATABASE, MAJORITY);

        service.numbers().subList(0, 2).forEach(service::kill9);
        deployment.add(2);

        await().atMost(LaunchedServer.LONGEST).until(() -> logLines(service, "awa.discovery.recover=true") > 0);
        assertEquals(0, logLines(service, "again as epoch"));
    }

    @Test
    void lastInstanceRecoversWithNewOnes() throws IOException {
        Service service = deployment.deploy(Deployment.Discovery.DATABASE, MAJORITY, "awa.discovery.recover=true");
        service.awaitLeader();

        service.numbers().subList(0, 2).forEach(service::kill9);
        deployment.add(2);

        verify(service);
        assertEquals(1, logLines(service, "continues with the data of this node"));
    }

    @Test
    void isolatedMajorityStopsBeforeTheLastInstanceRecovers() throws IOException {
        Service service = deployment.deploy(Deployment.Discovery.DATABASE, MAJORITY, "awa.discovery.recover=true");
        service.awaitRuns(1);
        int leader = service.awaitLeader();

        deployment.isolate(leader, leader % 3 + 1);

        await().atMost(LaunchedServer.LONGEST).until(() -> logLines(service, "again as epoch 2") == 1);
        service.awaitRuns(2);
        deployment.heal();
        verify(service);
    }

    @Test
    void databaseCarriesWorkAndDataThroughLossesAndStops() throws IOException {
        Service service = deployment.deploy(Deployment.Discovery.DATABASE);

        deployment.database.stop();
        deployment.database.startServer();
        service.awaitRuns(3);
        service.numbers().subList(0, 2).forEach(service::kill9);
        service.awaitRuns(3);

        int last = service.numbers().get(0);
        deployment.isolate(last, last);
        deployment.add(2);
        await().atMost(LaunchedServer.LONGEST).until(() -> service.awaitLeader() != last);
        deployment.heal();
        verify(service);

        service.numbers().forEach(number -> service.signal(number, "TERM"));
        await().atMost(LaunchedServer.LONGEST).until(() -> service.numbers().isEmpty());
        deployment.add(3);

        verify(service);
        assertNoWriteLost(service);
        assertEquals(0, logLines(service, "again as epoch"));
    }

    @Test
    void rollingUpdateLeadsFromThePreviousReleaseAndBack() throws Exception {
        var earlier = Optional.of(EarlierRelease.previous());
        deployment.release = earlier;
        Service service = deployment.deploy(Deployment.Discovery.DATABASE);

        deployment.release = Optional.empty();
        replaceInTurn(service);
        Duration vacancy = verify(service).longestVacancy();
        assertTrue(vacancy.compareTo(Duration.ofSeconds(2)) <= 0, vacancy::toString);
        service.numbers().subList(0, 2).forEach(service::kill9);
        deployment.add(2);
        verify(service);

        deployment.release = earlier;
        replaceInTurn(service);
        verify(service);
        assertNoWriteLost(service);
    }

    private void replaceInTurn(Service service) throws IOException {
        for (int old : service.numbers()) {
            service.stop(old);
            deployment.add(1);
            service.awaitRedundancy();
            service.awaitRuns(1);
        }
    }

    private static void assertNoWriteLost(Service service) {
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> service.acts().counted().size() > 100);
        LeaderActions acts = service.acts();
        assertEquals(acts.counted().size(), Set.copyOf(acts.counted()).size(), "an acknowledged write was lost");
    }

    private static LeaderActions verify(Service service) {
        service.awaitRedundancy();
        service.awaitLeader();
        service.awaitRuns(2);
        assertEquals(List.of(), service.acts().violations());
        return service.acts();
    }

    private static long logLines(Service service, String text) throws IOException {
        long count = 0;
        for (int number : service.numbers()) {
            count += Files.readAllLines(service.log(number)).stream()
                    .filter(line -> line.contains(text))
                    .count();
        }
        return count;
    }
}
