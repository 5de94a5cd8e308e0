package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.core.simulation.SimTieBreaker;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.ZoneStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters are spread over the zones, and the status predicts the loss of each. */
@Tag("slow")
class ZonesTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final LocalCluster cluster = new LocalCluster(1);

    /** The nodes join one by one, so the first ones become voters. */
    private void start(String zones, int count) {
        cluster.zones = zones;
        for (int number = 1; number <= count; number++) {
            cluster.start(number, number == 1);
            cluster.run(Duration.ofSeconds(2));
        }
    }

    private ClusterStatus status() {
        return cluster.host(cluster.leader()).snapshot().status();
    }

    private List<ZoneStatus> zones() {
        return status().sections().of(Section.ZONES);
    }

    private List<String> essential() {
        return status().problems().stream()
                .filter(problem -> problem.code() == ProblemCode.ZONE_ESSENTIAL)
                .map(Problem::subject)
                .toList();
    }

    private String zonesOfVoters() {
        return zones().stream()
                .map(zone -> zone.name().repeat(zone.voters().size()))
                .collect(Collectors.joining());
    }

    private void assertSteady() {
        cluster.run(LIMIT);
        long index = cluster.host(1).committedIndex;
        cluster.run(LIMIT);
        assertEquals(index, cluster.host(1).committedIndex);
    }

    @ParameterizedTest
    @CsvSource({
        "aabbc, 3, abc",
        "aaabc, 3, abc",
        "aaab, 3, aab",
        "aaaaabbc, 5, aabbc",
        "aaaaabc, 5, aaabc",
        "aaa-, 3, aaa"
    })
    void votersAreSpreadAsWidelyAsPossibleAndStay(String zones, int voters, String expected) {
        cluster.maxVoters = voters;
        start(zones, zones.length());

        assertSteady();
        assertEquals(expected, zonesOfVoters());
        assertEquals(expected.startsWith("a".repeat(voters / 2 + 1)) ? List.of("zone a") : List.of(), essential());
    }

    @ParameterizedTest
    @ValueSource(chars = {'a', 'b', 'c'})
    void clusterSurvivesEachZoneAndSpreadsAgainWhenItReturns(char zone) {
        start("aabbc", 5);
        List<Integer> lost = IntStream.rangeClosed(1, 5)
                .filter(number -> cluster.zones.charAt(number - 1) == zone)
                .boxed()
                .toList();

        lost.forEach(cluster::kill);

        assertTrue(cluster.client
                .editAndWait(zone == 'a' ? 5 : 1, new TableEdit.Add(LocalCluster.node(9)))
                .isDone());
        cluster.run(LIMIT);
        assertEquals(2, essential().size());
        assertFalse(status().problems().toString().contains("in three zones"));
        cluster.run(Duration.ofMinutes(1));
        lost.forEach(number -> cluster.boot(cluster.host(number)));
        assertSteady();
        assertEquals("abc", zonesOfVoters());
    }

    @Test
    void witnessInThirdZoneKeepsItsVote() {
        start("aabbc", 4);
        cluster.start(LocalCluster.witness(5), false);

        assertSteady();
        assertEquals("abc", zonesOfVoters());
    }

    @Test
    void choiceOfOperatorPrevails() {
        start("aabbc", 5);
        List.of(1, 2)
                .forEach(
                        number -> cluster.client.editAndWait(1, new TableEdit.SetVoter(LocalCluster.id(number), true)));

        assertSteady();
        assertEquals(List.of("zone a"), essential());
    }

    @ParameterizedTest
    @EnumSource(
            value = QuorumSetting.class,
            names = {"MIXED", "DATABASE"})
    void nothingIsClaimedAboutTheDatabase(QuorumSetting quorum) {
        cluster.zones = "aaab";
        var database = new SimDatabase(cluster, 1);
        database.quorum = quorum;
        database.start(1, 2, 3);
        cluster.run(LIMIT);
        assertEquals(List.of("zone a"), essential());

        database.start(4);

        assertSteady();
        assertEquals("aab", zonesOfVoters());
        assertEquals(List.of(), essential());
        zones().forEach(zone -> assertEquals(List.of("the database"), zone.dependsOn()));
    }

    @Test
    void pairDependsOnItsTieBreaker() {
        cluster.witness = Optional.of(new SimTieBreaker(1));
        start("ab", 2);
        cluster.run(LIMIT);

        assertEquals(
                new ZoneStatus("a", List.of("n1"), List.of("n1"), false, List.of("the tie-breaker")), zones().get(0));
    }

    @Test
    void nodeWithoutZoneMayBeInAny() {
        start("ab-", 3);

        assertEquals(List.of("the nodes without a zone"), zones().get(0).dependsOn());
    }
}
