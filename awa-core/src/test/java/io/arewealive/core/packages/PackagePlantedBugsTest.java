package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.raft.PlantedBug;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the simulation of packages notices when a safeguard is taken out. */
@Tag("R16")
class PackagePlantedBugsTest {
    private static final int SEEDS = 900;

    static List<Arguments> bugs() {
        return List.of(
                bug(
                        "a start after a failed fence",
                        "runs twice",
                        "FenceRules",
                        "result = Optional.of(returned);",
                        "result = Optional.of(CallResult.OK);"),
                bug(
                        "a fence of a node that has returned",
                        "needless fence",
                        "TakeoverRules",
                        "if (view.isLost(node)) {",
                        "if (view.isDefined()) {"),
                bug(
                        "a fence of the node that has the name now",
                        "needless fence",
                        "PackageView",
                        "!row.id().equals(presence.node())",
                        "false"),
                bug(
                        "a start before the probes of other nodes",
                        "runs twice",
                        "PackageStep",
                        " && unreported().isEmpty()",
                        ""),
                bug(
                        "no probes after maintenance",
                        "runs twice",
                        "PackageView",
                        "  records.revision(PackageRecords.DESIRED_STATES, name)",
                        "0"),
                bug(
                        "a second run that is not reported",
                        "silent",
                        "PresenceRules",
                        "if (next.equals(stored)) {",
                        "if (next.equals(stored) || next.isStray() && stored.state() == State.PRESUMED) {",
                        2946),
                bug(
                        "a start before the watchdog has acted",
                        "runs twice",
                        "TakeoverRules",
                        "delay.plus(guard.resetTime())",
                        "delay"),
                bug(
                        "a short lease without a fence agent",
                        "runs twice",
                        "HostGuard",
                        "return byAgent ?",
                        "return true ?"),
                bug("a late stop without an alert", "silent", "PresenceRules", "wasLate && stored", "false && stored"),
                bug(
                        "a replaced node that is taken for its successor",
                        "wrong status",
                        "PackageView",
                        ".orElse(true);",
                        ".orElse(false);"),
                bug(
                        "a blocked package that is deleted without force",
                        "runs twice",
                        "PackageOperations",
                        "if (force) {",
                        "if (true) {"));
    }

    private static Arguments bug(String name, String violation, String type, String fragment, String replacement) {
        return bug(name, violation, type, fragment, replacement, 0);
    }

    private static Arguments bug(
            String name, String violation, String type, String fragment, String replacement, long firstSeed) {
        return Arguments.of(PlantedBug.named(name).seenAt(firstSeed).in(type, fragment, replacement), violation);
    }

    /** Creating a bug fails if its fragment has changed, which must not go unnoticed until the long test runs. */
    @Test
    void allBugsCanBePlanted() {
        assertFalse(bugs().isEmpty());
    }

    @Test
    @Tag("slow")
    void detectsAUnitThatIsNotKilledBeforeTheTakeover() throws ReflectiveOperationException {
        PlantedBug bug = PlantedBug.named("a unit that outlives its stop command")
                .in(
                        "KillDeadline",
                        "isTakeoverBlocked(step, run) ? OptionalLong.empty()",
                        "true ? OptionalLong.empty()");

        assertDetected(bug, "SlowUnitSeedRun", "runs twice");
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("long")
    void detectsPlantedBug(PlantedBug bug, String violation) throws ReflectiveOperationException {
        assertDetected(bug, "PackageSeedRun", violation);
    }

    private static void assertDetected(PlantedBug bug, String seedRun, String violation)
            throws ReflectiveOperationException {
        LongFunction<Optional<String>> run = bug.plant("packages." + seedRun);

        Optional<String> found = LongStream.range(bug.firstSeed(), bug.firstSeed() + SEEDS)
                .mapToObj(run)
                .flatMap(Optional::stream)
                .filter(each -> each.contains(violation))
                .findFirst();

        assertTrue(found.isPresent(), "not detected in " + SEEDS + " seeds");
        System.out.println(bug + ": " + found.get());
    }
}
