package io.arewealive.core.consensus.health;

import static io.arewealive.core.consensus.health.Described.ESSENTIAL;
import static io.arewealive.core.consensus.health.Described.check;
import static io.arewealive.core.consensus.health.Described.description;
import static io.arewealive.core.consensus.health.Described.node;
import static io.arewealive.core.consensus.health.Described.nodes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthState;
import io.arewealive.internal.show.Words;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FitnessRulesTest {

    private static String fitness(List<DescribedNode> nodes) {
        return new ClusterHealth(nodes)
                .infos().stream().map(info -> Words.of(info.fitness())).collect(Collectors.joining(" "));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one instance fails                | UDD U U         | avoided fit fit
            one of two instances fails        | UDD U           | avoided fit
            a single call fails               | UD U U          | impaired fit fit
            degraded moves nothing            | UGG U U         | fit fit fit
            most instances fail               | UDD UDD U       | impaired impaired fit
            the others are about to confirm   | UDD UD UD       | impaired impaired impaired
            the only instance fails           | UDD             | impaired
            the other instance is drained     | UDD mU          | impaired unknown
            new instances have never been up  | D DD U          | avoided avoided fit
            a new instance has no result yet  | ? U             | avoided fit
            no instance has ever been up      | DD DD           | impaired impaired
            an instance has just recovered    | UDDU U          | impaired fit
            it recovered a minute ago         | UDDU. U         | fit fit
            it recovered twice                | UDDUDDU..... U  | impaired fit
            it has been steady since          | UDDUDDU.......... U | fit fit
            """)
    void essentialCheckDecidesFitness(String situation, String results, String expected) {
        assertEquals(expected, fitness(nodes(ESSENTIAL, results)), situation);
    }

    @Test
    void checkThatIsNotEssentialMovesNothing() {
        assertTrue(new ClusterHealth(nodes(HealthOptions.DEFAULT, "UDD DD U U U"))
                .infos().stream().allMatch(NodeInfo::isReady));
    }

    @Test
    void differentFailuresOnMostInstancesAvoidNobody() {
        List<DescribedNode> nodes = List.of(
                node("n1", check("a", ESSENTIAL, "UDD"), check("b", ESSENTIAL, "U")),
                node("n2", check("a", ESSENTIAL, "U"), check("b", ESSENTIAL, "UDD")));

        assertEquals("impaired impaired", fitness(nodes));
    }

    @Test
    void releaseWhoseNewCheckFailsDoesNotReplaceTheOldRelease() {
        var broken =
                new DescribedNode("new", true, false, true, description("2", check("cache", ESSENTIAL, "DD")), false);
        DescribedNode old = node("old", check("queue", ESSENTIAL, "U"));

        assertEquals("avoided fit", fitness(List.of(broken, old)));
        assertEquals("impaired fit", fitness(List.of(node("worker", check("cache", ESSENTIAL, "DD")), old)));
    }

    @Test
    void instanceThatRefusesTrafficIsNoReplacement() {
        var refusing = new NodeDescription(
                NodeKind.APPLICATION, true, Optional.empty(), Map.of(), List.of(check("queue", ESSENTIAL, "U")), true);
        List<DescribedNode> nodes = List.of(
                node("n1", check("queue", ESSENTIAL, "UDD")),
                new DescribedNode("n2", true, false, true, refusing, false));

        assertEquals(
                List.of(true, false),
                new ClusterHealth(nodes).infos().stream().map(NodeInfo::isReady).toList());
    }

    @Test
    void outdatedResultIsUnknownAndCountsForNothing() {
        var stale =
                new DescribedNode("n2", true, false, false, description("1", check("queue", ESSENTIAL, "U")), false);
        List<DescribedNode> nodes = List.of(node("n1", check("queue", ESSENTIAL, "UDD")), stale);

        assertEquals("impaired unknown", fitness(nodes));
        assertEquals(
                HealthState.UNKNOWN, new ClusterHealth(nodes).infos().get(1).health());
    }

    @Test
    void someInstanceInServiceIsAlwaysReady() {
        for (int seed = 0; seed < 3_000; seed++) {
            List<DescribedNode> nodes = RandomHealth.nodes(new SplittableRandom(seed), 1 + seed % 6);

            assertEquals(
                    nodes.stream().anyMatch(DescribedNode::takesTraffic),
                    new ClusterHealth(nodes).infos().stream().anyMatch(NodeInfo::isReady),
                    "seed " + seed);
        }
    }
}
