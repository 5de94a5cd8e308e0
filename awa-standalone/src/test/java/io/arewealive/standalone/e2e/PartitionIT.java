package io.arewealive.standalone.e2e;

import static io.arewealive.standalone.e2e.Hosts.printMillis;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the network between servers on separate hosts, which use the keys of their cluster: in both directions and in one; then restores it. */
@Tag("netns")
class PartitionIT {

    @TempDir
    private Path home;

    @BeforeAll
    static void assumeNamespaces() {
        Optional<String> obstacle = Namespaces.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "skipped: " + obstacle.orElseThrow());
    }

    @Test
    @Tag("A12")
    @Tag("C2")
    void majorityContinuesAndMinorityRejectsWritesInTime() throws Exception {
        try (var hosts = new Hosts(home, 3)) {
            startThree(hosts);
            int leader = hosts.leader(1);
            for (int lost : List.of(leader, leader % 3 + 1, leader)) {
                int survivor = lost % 3 + 1;
                long cut = System.nanoTime();
                hosts.network().isolate(lost);
                long changed = hosts.await(
                        survivor,
                        cut,
                        seen -> seen.isHealthy()
                                && seen.online() == 2
                                && !seen.leader().equals("n" + lost));
                long knows = hosts.await(lost, cut, seen -> !seen.quorum() && seen.online() == 1);
                printMillis("n" + lost + " isolated: the majority has noticed and has a leader after", changed - cut);
                printMillis("n" + lost + " isolated: it has noticed after", knows - cut);
                hosts.awaitWrites(survivor, 5);
                hosts.awaitFailedWrites(lost, 5);
                assertReportsMissingQuorum(hosts.awa(lost, "status"));
                hosts.heal();
            }
            hosts.awaitHealthy();
            hosts.assertNothingLost();
        }
    }

    /** The second partition ends in a long pause between two retransmissions of TCP, which are about 6 and 13 seconds after its start. */
    @Test
    void partitionThatFollowsAnotherAtOnceHealsInTime() throws Exception {
        try (var hosts = new Hosts(home, 3)) {
            startThree(hosts);
            for (int seconds : List.of(4, 8, 8)) {
                hosts.network().isolate(3);
                await().pollDelay(Duration.ofSeconds(seconds))
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> true);
                hosts.heal();
            }
        }
    }

    /** Neither node coordinates the view, so both stay in it. TCP would retransmit about 13 and 26 seconds after the cut. */
    @Test
    void cutBetweenTwoFollowersHealsInTime() throws Exception {
        try (var hosts = new Hosts(home, 3)) {
            startThree(hosts);
            hosts.network().cut(2, 3);
            await().pollDelay(Duration.ofSeconds(16))
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> true);
            hosts.heal();
        }
    }

    private static void assertReportsMissingQuorum(LaunchedServer.Result status) {
        assertEquals(2, status.code(), status::toString);
        assertTrue(status.out().contains("no quorum: 1 of 3 voters can be reached"), status::toString);
        for (String name : List.of("n1", "n2", "n3")) {
            assertTrue(status.out().contains(name), status::toString);
        }
    }

    @Test
    @Tag("A12")
    @Tag("C2")
    void oneWayCutStopsNoOtherServer() throws Exception {
        try (var hosts = new Hosts(home, 3)) {
            startThree(hosts);
            int leader = hosts.leader(1);
            int other = leader % 3 + 1;
            int third = other % 3 + 1;
            for (int[] direction : new int[][] {{leader, other}, {other, leader}, {other, third}}) {
                int previous = hosts.leader(third);
                long begun = System.nanoTime();
                hosts.network().cutOneWay(direction[0], direction[1]);
                long knows = hosts.await(direction[1], begun, seen -> seen.online() == 2);
                printMillis(
                        "n" + direction[1] + " receives nothing from n" + direction[0] + ", and has noticed after",
                        knows - begun);
                hosts.awaitWrites(third, 10);
                assertEquals(
                        previous, hosts.leader(third), "a leader whose messages reach a majority remains the leader");
                hosts.heal();
            }
            int cannotSend = hosts.leader(1);
            int successor = cannotSend % 3 + 1;
            long cut = System.nanoTime();
            hosts.network().cutOneWay(cannotSend, successor);
            hosts.network().cutOneWay(cannotSend, successor % 3 + 1);
            long changed = hosts.await(
                    successor, cut, seen -> seen.isHealthy() && !seen.leader().equals("n" + cannotSend));
            printMillis("no server receives anything from the leader: another one is the leader after", changed - cut);
            hosts.awaitWrites(successor, 5);
            hosts.heal();
            hosts.awaitHealthy();
            hosts.assertNothingLost();
        }
    }

    @Test
    @Tag("C4")
    void voterOfPairContinuesAloneAsStatusPredicts() throws Exception {
        try (var hosts = new Hosts(home, 2)) {
            hosts.start(1);
            hosts.start(2);
            hosts.awaitHealthy();
            LaunchedServer.Result before = hosts.awa(2, "status");
            assertTrue(before.out().contains("losing n1 would block writes until it is back"), before::toString);
            assertTrue(before.out().contains("--witness"), before::toString);

            long cut = System.nanoTime();
            hosts.network().cut(1, 2);
            long knows = hosts.await(2, cut, seen -> !seen.quorum());
            printMillis("pair separated: the observer has noticed after", knows - cut);
            hosts.awaitFailedWrites(2, 5);
            hosts.awaitWrites(1, 5);
            assertEquals(1, hosts.copiesOfLastWrite(1), "a write of the voter alone is on one disk");
            hosts.heal();
            hosts.awaitWrites(1, 3);
            assertEquals(2, hosts.copiesOfLastWrite(1), "later writes are on two disks again");
            hosts.awaitHealthy();
            hosts.assertNothingLost();
        }
    }

    @Test
    @Tag("C4")
    void pairWithWitnessSurvivesLossOfAnyOfThem() throws Exception {
        try (var hosts = new Hosts(home, 3)) {
            hosts.start(1);
            hosts.start(2);
            hosts.start(3, "--witness");
            hosts.awaitHealthy();
            for (int lost = 1; lost <= 3; lost++) {
                int survivor = lost == 1 ? 2 : 1;
                String name = "n" + lost;
                long cut = System.nanoTime();
                hosts.network().isolate(lost);
                long changed = hosts.await(
                        survivor,
                        cut,
                        seen -> seen.isHealthy()
                                && seen.online() == 2
                                && !seen.leader().equals(name));
                printMillis(name + " isolated: another leader after", changed - cut);
                hosts.awaitWrites(survivor, 5);
                hosts.heal();
            }
            long cut = System.nanoTime();
            hosts.network().cut(1, 2);
            hosts.await(1, cut, seen -> seen.online() == 2);
            hosts.await(2, cut, seen -> seen.online() == 2);
            hosts.awaitWrites(hosts.leader(3), 5);
            assertNotEquals(3, hosts.leader(3), "the witness does not remain the leader");
            hosts.heal();
            hosts.awaitHealthy();
            hosts.assertNothingLost();
        }
    }

    private static void startThree(Hosts hosts) throws Exception {
        for (int number = 1; number <= 3; number++) {
            hosts.start(number);
        }
        hosts.awaitHealthy();
        hosts.awaitVoters(3);
    }
}
