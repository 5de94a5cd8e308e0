package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import io.arewealive.core.consensus.raft.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each invariant of alerts and repairs must fail when its rule is removed. A bug in {@code planted-rule-bugs.txt} has a line with its name, the
 * simulation that finds it, the first seed to try, and a pattern for the violation. The following lines replace source code.
 */
class RulePlantedBugsTest {
    private static final int MAX_RUNS = 200;

    /** Created in the class loader that has the bug. */
    public static final class Fleet implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return violation(() -> new FleetWorld(seed, Trace.Detail.NONE, "it fails").run());
        }
    }

    /** The same for alerts under faults. */
    public static final class Alerts implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return violation(() -> new AlertWorld(seed, Trace.Detail.NONE).runFaults());
        }
    }

    /** The same for alerts under planned operations. */
    public static final class Planned implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return violation(() -> new AlertWorld(seed, Trace.Detail.NONE).runPlannedOperations());
        }
    }

    /** The same for a pulled cable, and a restart of all nodes. */
    public static final class Outages implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return violation(() -> new AlertWorld(seed, Trace.Detail.NONE).runPulledCable())
                    .or(() -> violation(() -> new AlertWorld(seed, Trace.Detail.NONE).runFullRestart(true)));
        }
    }

    static Optional<String> violation(Runnable run) {
        try {
            run.run();
            return Optional.empty();
        } catch (AssertionError e) {
            return e.getMessage().lines().findFirst();
        }
    }

    static List<Arguments> bugs() throws IOException {
        List<Arguments> bugs = new ArrayList<>();
        for (String block : Files.readString(Path.of("src/test/resources/planted-rule-bugs.txt"))
                .split("\r?\n\r?\n", -1)) {
            String[] head = block.lines().findFirst().orElseThrow().split(" ; ", -1);
            PlantedBug bug = PlantedBug.named(head[0]).seenAt(Long.parseLong(head[2]));
            block.lines()
                    .skip(1)
                    .map(line -> line.split(": | => ", 3))
                    .forEach(part -> bug.in(part[0], part[1], part[2]));
            bugs.add(Arguments.of(bug, head[1], Pattern.compile(head[3])));
        }
        return bugs;
    }

    /** Creating a bug fails if the code that it replaces has changed. The long test would notice that late. */
    @Test
    void bugsMatchTheSources() throws IOException {
        assertFalse(bugs().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("long")
    void findsPlantedBug(PlantedBug bug, String simulation, Pattern violation) throws ReflectiveOperationException {
        LongFunction<Optional<String>> run = bug.plant("simulation.RulePlantedBugsTest$" + simulation);
        Predicate<Plan> isSuitable = switch (simulation) {
            case "Fleet" -> FleetWorld::isSuitable;
            case "Planned" -> AlertWorld::suitsPlannedOperations;
            case "Outages" -> AlertWorld::suitsOutages;
            default -> plan -> plan.size() <= 5;
        };
        long found = LongStream.iterate(bug.firstSeed(), seed -> seed + 1)
                .filter(seed -> isSuitable.test(Plan.of(seed)))
                .limit(MAX_RUNS)
                .filter(seed -> run.apply(seed).filter(violation.asPredicate()).isPresent())
                .findFirst()
                .orElseGet(() -> fail("not found: " + bug));
        System.out.println(bug + " ; " + found);
    }
}
