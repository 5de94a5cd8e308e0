package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.node.api.StatusAssembler;
import io.arewealive.core.node.api.StatusAssemblerTest;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.core.simulation.SimHost;
import io.arewealive.internal.LossDismissal;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.Votes;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Health;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes of the instances leave a warning, in virtual time. */
class LostInstancesTest {
    private static final Duration SOON = Duration.ofSeconds(4);
    private static final Duration ROW_DELETED = SimDatabase.TIMEOUT.multipliedBy(3);

    private final LocalCluster cluster = new LocalCluster(1);
    private final SimDatabase database = new SimDatabase(cluster, 1);

    LostInstancesTest() {
        database.quorum = QuorumSetting.MIXED;
        cluster.useDefaultProfile(4_096);
        cluster.clockMillis = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
    }

    @ParameterizedTest(name = "{0}")
    @Tag("slow")
    @CsvSource({
        "a crash, +1 +2 +3 70s !3, instance-lost n3",
        "a crash of the leader just after the start, +1 +2 +3 !1, instance-lost n1",
        "two crashes, +1 +2 +3 !3 20s !2, instance-lost n3; instance-lost n2",
        "a quick replacement, +1 +2 +3 !3 +4, ''",
        "a replacement that stops in its start, +1 +2 +3 70s !3 +4 -4, instance-lost n3",
        "a late one that does so twice, +1 +2 +3 70s !3 30s +4 -4 +5 -5, instance-lost n3",
        "a replacement that starts at the second attempt, +1 +2 +3 70s !3 30s +4 -4 +5, ''",
        "a deployment just after a replacement, +1 +2 +3 70s !3 30s +4 +5 -4, ''",
        "a scale-down long after a replacement, +1 +2 +3 70s !3 +4 70s -4, ''",
        "a restart with its data that fails, +1 +2 +3 70s !3 ^3 -3, instance-lost n3",
        "a late restart that fails, +1 +2 +3 70s !3 40s ^3 -3, instance-lost n3",
        "a restart that fails after a host failure, +1 +2 +3 70s ~3 40s !3 ^3 -3, instance-lost n3",
        "a restart that succeeds at the second attempt, +1 +2 +3 70s !3 ^3 -3 ^3, ''",
        "a scale-down long after a restart, +1 +2 +3 70s !3 ^3 70s -3, ''",
        "a deployment just after a restart, +1 +2 +3 70s !3 ^3 +4 -3, ''",
        "a stop after a stall, +1 +2 +3 70s ~3 =3 11s -3, ''",
        "a stop after a short hang, +1 +2 +3 70s ~3 8s =3 11s -3, ''",
        "a stop after a long hang, +1 +2 +3 70s ~3 40s =3 11s -3, ''",
        "a late replacement, +1 +2 +3 !3 70s +4, ''",
        "one replacement for two, +1 +2 +3 !3 20s !2 20s +4, instance-lost n2",
        "a replacement just before, +1 +2 70s +3 !1, ''",
        "a scale-out long before, +1 +2 70s +3 70s !1, instance-lost n1",
        "a replacement of the only one, +1 !1 +2, ''",
        "one replacement for all, +1 +2 70s !12 +3 20s, instance-lost n2",
        "one replacement for two young ones, +1 +2 !12 +3 20s, instance-lost n2",
        "three with one host and all replaced, +1 +2 +3 +4 70s !234 +567, ''",
        "nine minutes later, +1 +2 !2 540s, instance-lost n2",
        "ten minutes later, +1 +2 !2 600s, ''",
        "a scale-down, +1 +2 +3 -12, ''",
        "a scale-down by recreation, +1 +2 +3 -123 +4, ''",
        "a deployment that kills, +1 +2 +3 70s +4 !1 +5 !2 +6 !3, ''",
        "a crash after a rolling update, +1 +2 70s +3 -1 !2, instance-lost n2",
        "a crash after a restart, +1 +2 70s -1 +3 !2, instance-lost n2",
        "a crash loop, +1 +2 !2 +3 20s !3 +4 20s !4 +5, instances-crashing instances",
        "a crash loop of the only one, +1 !1 +2 70s !2 +3 70s !3 +4, instances-crashing instances",
        "a crash loop that has ended, +1 +2 !2 +3 20s !3 +4 20s !4 +5 600s, ''"
    })
    void allNodesWarnOnlyOfLossesThatMatter(String situation, String steps, String expected) {
        play(steps);
        cluster.run(ROW_DELETED);

        cluster.hosts.values().stream()
                .filter(SimHost::isUp)
                .forEach(host -> assertEquals(expected, warnings(host), situation));
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"^3, 3", "+4, 4"})
    void warningReturnsAsSoonAsAFailedRestartHasLeft(String restart, int number) {
        play("+1 +2 +3 70s !3 " + restart);
        cluster.afterStep = (host, effects) -> {
            boolean isRunning = host.snapshot().status().nodes().stream()
                    .anyMatch(node -> node.id().equals(LocalCluster.id(number)) && node.state() != NodeState.LEFT);
            if (List.of(cluster.host(1), cluster.host(2)).contains(host) && !isRunning) {
                assertNotEquals("", warnings(host));
            }
        };

        play("-" + number);
        cluster.run(ROW_DELETED);

        assertEquals("instance-lost n3", warnings(cluster.host(1)));
    }

    @Test
    @Tag("slow")
    void warningHasNoGapWhenTheRowIsDeleted() {
        play("+1 +2 +3 !3");
        cluster.afterStep = (host, effects) -> assertNotEquals("", warnings(host));

        cluster.run(ROW_DELETED);

        assertEquals(2, cluster.host(1).snapshot().status().nodes().size());
    }

    @Test
    @Tag("slow")
    void lostInstanceIsListedAsLongAsItsProblemIsOpen() {
        play("+1 +2 +3 !3");
        NodeStatus offline = shown(1).nodes().get(2);
        cluster.run(ROW_DELETED);

        for (int viewer = 1; viewer <= 2; viewer++) {
            assertEquals(List.of("n1 online", "n2 online", "n3 offline"), states(shown(viewer)));
            NodeStatus lost = shown(viewer).nodes().get(2);
            assertEquals(
                    List.of(offline.id(), offline.address(), offline.since(), offline.reason()),
                    List.of(lost.id(), lost.address(), lost.since(), lost.reason()));
        }
        StatusAssembler assembler = assembler(1);
        assertSame(assembler.status(), assembler.status());
        assertEquals(List.of("n1 online", "n2 online"), states(assembler.statusOfMembers()));
        assertEquals(List.of("n1 online", "n2 online"), states(assembler.forAlerts()));

        play("+4");
        assertEquals(List.of("n1 online", "n2 online", "n4 online"), states(shown(1)));
    }

    @Test
    @Tag("slow")
    void restartedInstanceIsListedOnceAndTheOtherLossRemains() {
        play("+1 +2 +3 !2 20s !3 20s ^3 10s");

        assertEquals(List.of("n1 online", "n2 offline", "n3 online"), states(shown(1)));
        assertEquals("instance-lost n2", warnings(cluster.host(1)));
    }

    @Test
    @Tag("slow")
    void windowOfTheClusterAlsoCoversTheRowOfALostInstance() {
        play("+1 +2 !2 20s");
        assertEquals(Health.WARNING, Health.of(shown(1)));

        submit(new Command.BeginMaintenance(Optional.empty(), 3_600_000, ""));
        cluster.run(SOON);

        assertEquals(List.of("n1 online", "n2 offline"), states(shown(1)));
        assertEquals(Health.OK, Health.of(shown(1)));
    }

    @Test
    @Tag("slow")
    void restartsUnderOneNameCountAsCrashes() {
        play("+1 +2");
        for (int number = 3; number <= 5; number++) {
            cluster.kill(number - 1);
            cluster.join(
                    new Node(
                            LocalCluster.id(number),
                            "n2",
                            "127.0.0.1",
                            7800 + number,
                            Lifetime.EPHEMERAL,
                            Votes.AUTO,
                            false,
                            true,
                            false),
                    false);
            cluster.run(ROW_DELETED);
        }

        assertEquals("instances-crashing instances", warnings(cluster.host(5)));
    }

    @Test
    void dismissalCoversOnlyEarlierLosses() {
        play("+1 +2 +3 !3 20s");

        cluster.client
                .writeAndWait(2, LossDismissal.upTo(cluster.host(2).snapshot().lastClusterEvent()))
                .orElseThrow();
        play("!2 20s");

        assertEquals("instance-lost n2", warnings(cluster.host(1)));
    }

    @Test
    void lossInMaintenanceIsNoWarning() {
        play("+1 +2 +3");

        submit(new Command.BeginMaintenance(Optional.of(LocalCluster.id(3)), 3_600_000, ""));
        play("!3 20s");

        assertEquals("", warnings(cluster.host(1)));
    }

    @Test
    void failedRestartInMaintenanceIsNoWarning() {
        play("+1 +2 +3");
        submit(new Command.BeginMaintenance(Optional.of(LocalCluster.id(3)), 3_600_000, ""));

        play("!3 ^3 -3");

        assertEquals("", warnings(cluster.host(1)));
    }

    @Test
    void nodeIsNotIsolatedIfAllOthersAreInMaintenance() {
        play("+1");
        cluster.join(LocalCluster.node(2, Lifetime.PERMANENT), false);
        cluster.run(SOON);

        submit(new Command.BeginMaintenance(Optional.of(LocalCluster.id(2)), 3_600_000, ""));
        play("!2 20s");

        assertEquals("", warnings(cluster.host(1)));
    }

    @Test
    void minimumAlsoAppliesToCleanStops() {
        play("+1 +2 +3");
        submit(new Command.Assign(ReplicatedSettings.MIN_INSTANCES, "2"));

        play("-3");
        assertEquals("", warnings(cluster.host(1)));
        play("-2");
        assertEquals("too-few-instances instances", warnings(cluster.host(1)));
        assertEquals(
                "only 1 running, 2 required; missing: n2",
                cluster.host(1).snapshot().status().problems().get(0).message());
        play("+4");
        assertEquals("", warnings(cluster.host(1)));
    }

    /** The steps start (+), stop (-), kill (!), restart (^), freeze (~) or resume (=) instances, or let seconds pass. */
    private void play(String steps) {
        for (String step : steps.split(" ", -1)) {
            int[] numbers = step.chars()
                    .filter(Character::isDigit)
                    .map(Character::getNumericValue)
                    .toArray();
            switch (step.charAt(0)) {
                case '+' -> database.start(numbers);
                case '-' -> cluster.stop(numbers);
                case '!' -> IntStream.of(numbers).forEach(cluster::kill);
                case '^' -> cluster.boot(cluster.host(numbers[0]));
                case '~', '=' -> cluster.host(numbers[0]).frozen = step.charAt(0) == '~';
                default -> cluster.run(Units.duration(step));
            }
            cluster.run(SOON);
        }
    }

    private void submit(Command command) {
        cluster.client
                .await(
                        1,
                        cluster.client.request(
                                1,
                                token -> new Input.Submit(
                                        token, cluster.client.newCommandId(1), "operator", command, SOON.toNanos())))
                .orElseThrow();
    }

    private static String warnings(SimHost host) {
        return host.snapshot().status().problems().stream()
                .filter(problem -> problem.severity() != Severity.INFO)
                .map(problem -> problem.code().word() + " " + problem.subject())
                .collect(Collectors.joining("; "));
    }

    private ClusterStatus shown(int viewer) {
        return assembler(viewer).status();
    }

    private StatusAssembler assembler(int viewer) {
        NodeSnapshot snapshot = cluster.host(viewer).snapshot();
        return StatusAssemblerTest.assembler(
                new SnapshotHolder(snapshot, snapshot::publishedNanos, unused -> {}),
                new Threads("n" + viewer, snapshot::publishedNanos));
    }

    private static List<String> states(ClusterStatus status) {
        return status.nodes().stream()
                .map(node -> node.name() + " " + node.state().word())
                .toList();
    }
}
