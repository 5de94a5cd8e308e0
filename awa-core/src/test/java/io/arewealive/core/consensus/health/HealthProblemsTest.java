package io.arewealive.core.consensus.health;

import static io.arewealive.core.consensus.health.Described.IMPORTED;
import static io.arewealive.core.consensus.health.Described.check;
import static io.arewealive.core.consensus.health.Described.description;
import static io.arewealive.core.consensus.health.Described.node;
import static io.arewealive.core.consensus.health.Described.nodes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.step.DescriptionMessage;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthResult;
import io.arewealive.health.HealthState;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeKind;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthProblemsTest {

    private static String problems(List<DescribedNode> nodes) {
        return new ClusterHealth(nodes)
                .problems().stream()
                        .map(each -> each.severity().word() + " " + each.message())
                        .collect(Collectors.joining("; "));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            all are up                      | U U U            | ''
            unknown                         | U?? U            | ''
            one instance fails              | U UDD U          | warning down on n2: refused
            two instances fail              | UDD UDD U        | warning down on n1, n2: refused
            many instances fail             | UDD UDD UDD UDD U | warning down on n1, n2, n3 and 1 more: refused
            all instances fail              | UDD UDD UDD      | critical down on all 3 instances: refused
            the others are about to confirm | UD UDD UD        | critical down on all 3 instances: refused
            the first instance has recovered | UDDU UDDD       | critical down on n2: refused
            only one instance stays down    | UDDUUU UDDDDD    | warning down on n2: refused
            one fails after another         | UDDUU UUUUDD     | warning down on n2: refused
            the only instance fails         | UDD              | critical down on n1: refused
            all are degraded                | UGG UGG          | warning degraded on all 2 instances: slow
            a single call fails             | UD U             | info down on n1: refused
            every other call fails          | UDUDUD U         | info down on n1: refused
            startup                         | DD U             | info down on n1: refused
            a minute after startup          | DD.D U           | warning down on n1: refused
            maintenance                     | mUDD U           | info down on n1: refused
            only the drained instance works | mU UDD           | critical down on n2: refused
            AWA reports the database        | UXX UDD          | info down on all 2 instances: refused
            the database has just returned  | UXXDDD U         | info down on n1: refused
            only the application is cut off | UXX.D U          | warning down on n1: refused
            flapping                        | UDDUDDUDDU U     | warning flapping on n1
            flapping has ended              | UDDUDDUDDU.......... U | ''
            three database restarts         | UXXUXXUXXU U     | ''
            """)
    void failuresOfOneCheckAreOneProblem(String situation, String results, String expected) {
        assertEquals(expected, problems(nodes(HealthOptions.DEFAULT, results)), situation);
    }

    @Test
    void importedCheckIsOnlyANoticeUntilItHasBeenUpSomewhere() {
        assertEquals("info down on all 2 instances: refused", problems(nodes(IMPORTED, "DD.D DD.D")));
        assertEquals(
                HealthState.DEGRADED,
                new ClusterHealth(nodes(IMPORTED, "DD.D")).infos().get(0).health());
        assertEquals("warning down on n1: refused", problems(nodes(IMPORTED, "DD.D U")));
        assertEquals("warning down on all 2 instances: refused", problems(nodes(IMPORTED, "UDD UDD")));
        assertEquals("critical down on all 2 instances: refused", problems(nodes(IMPORTED.asEssential(), "DD.D DD.D")));
    }

    @Test
    void replacementInstanceKnowsThatImportedCheckHasWorked() {
        NodeDescription successor = description("2", check("queue", IMPORTED, "DD.D"))
                .withProofsOf(List.of(description("1", check("queue", IMPORTED, "UDD"))));

        assertEquals(
                "warning down on n2: refused",
                problems(List.of(new DescribedNode("n2", true, false, true, successor, false))));
    }

    @Test
    void checkOfOneAmongSeveralInstancesIsAWarning() {
        assertEquals(
                "warning down on n1: refused",
                problems(List.of(node("n1", check("queue", HealthOptions.DEFAULT, "UDD")), node("n2"))));
    }

    @Test
    void maintenanceOfTheClusterAlsoMutesTheRows() {
        NodeStatus row = Statuses.inMaintenance(Statuses.node("n1", NodeState.ONLINE, ""), true);

        var health = new ClusterHealth(List.of(
                DescribedNode.of(row, description("1", check("queue", HealthOptions.DEFAULT, "UDD")), true)));

        assertEquals(Severity.INFO, health.rows().get(0).severity());
        assertTrue(health.infos().get(0).isReady());
    }

    @Test
    void pushedFailureRaisesAnAlertOnceItsKnownCauseIsGone() {
        var history = new CheckHistory("db", HealthOptions.DEFAULT, 0, 0);
        history.add(HealthResult.UP, true, false, 0, 0);
        history.add(HealthResult.down("refused"), true, true, 0, 0);
        assertEquals("info down on n1: refused", problems(List.of(node("n1", history.report(0)))));

        long later = Duration.ofMinutes(1).toNanos();
        history.explain(false, later);

        assertEquals("critical down on n1: refused", problems(List.of(node("n1", history.report(later)))));
    }

    @Test
    void healthIsUnknownWithoutResults() {
        CheckReport up = check("queue", HealthOptions.DEFAULT, "U");
        List<DescribedNode> nodes = List.of(
                node("none"),
                node("pending", up, check("cache", HealthOptions.DEFAULT, "")),
                node("imported", up, check("discovery", IMPORTED, "?")));

        assertEquals(
                List.of(HealthState.UNKNOWN, HealthState.UNKNOWN, HealthState.UP),
                new ClusterHealth(nodes).infos().stream().map(NodeInfo::health).toList());
    }

    @Test
    void largestDescriptionsFitIntoOneMessage() {
        var history = new CheckHistory("c".repeat(64), HealthOptions.DEFAULT, 0, 0);
        history.add(HealthResult.down("\uD83D\uDE00".repeat(500)), true, false, 0, 0);
        Map<String, String> tags = new TreeMap<>();
        IntStream.range(0, NodeDescription.MAX_TAGS)
                .forEach(i -> tags.put(i + "t".repeat(62), "\u20AC".repeat(NodeDescription.MAX_TAG_VALUE)));
        var largest = new NodeDescription(
                NodeKind.APPLICATION,
                true,
                Optional.of("r".repeat(64)),
                tags,
                Collections.nCopies(NodeDescription.MAX_CHECKS, history.report(0)),
                false);
        var update = new DescriptionMessage.Update(
                0,
                1,
                Collections.nCopies(
                        DescriptionMessage.Update.MAX_CHANGED,
                        new DescriptionMessage.Published(NodeId.random(), 1, 1, largest)));

        Bytes encoded = MessageCodec.encode(update);

        assertTrue(encoded.array().length < 4 << 20);
        assertEquals(update, MessageCodec.decode(encoded));
    }
}
