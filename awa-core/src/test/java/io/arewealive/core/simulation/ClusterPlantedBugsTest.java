package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulator must find the bugs in {@code planted-bugs.txt}. Each has a line with its name, the first seed to try, and patterns for suitable
 * plans and for the violation. The following lines replace source code.
 */
@Tag("R2")
@Tag("C8")
@Tag("C18")
class ClusterPlantedBugsTest {
    private static final int MAX_RUNS = 2_000;

    /** The checks of causes end a run before the consequence that a bug names. */
    private static final String CAUSES = "|commit|stored|lease ends before";

    /** Created in the class loader that has the bug. */
    public static final class SeedRun implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            try {
                new Simulation(seed, Trace.Detail.NONE).run();
                return Optional.empty();
            } catch (AssertionError e) {
                return e.getMessage().lines().findFirst();
            }
        }
    }

    static List<Arguments> bugs() throws IOException {
        List<Arguments> bugs = new ArrayList<>();
        for (String block :
                Files.readString(Path.of("src/test/resources/planted-bugs.txt")).split("\r?\n\r?\n", -1)) {
            String[] head = block.lines().findFirst().orElseThrow().split(" ; ", -1);
            PlantedBug bug = PlantedBug.named(head[0]).seenAt(Long.parseLong(head[1]));
            block.lines()
                    .skip(1)
                    .map(line -> line.split(": | => ", 3))
                    .forEach(part -> bug.in(part[0], part[1], part[2]));
            bugs.add(Arguments.of(bug, Pattern.compile(head[2]), Pattern.compile(head[3] + CAUSES)));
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
    void findsPlantedBug(PlantedBug bug, Pattern plan, Pattern violation) throws ReflectiveOperationException {
        LongFunction<Optional<String>> run = bug.plant("simulation.ClusterPlantedBugsTest$SeedRun");
        long found = LongStream.iterate(bug.firstSeed(), seed -> seed + 1)
                .filter(seed -> plan.matcher(Plan.of(seed).toString()).find())
                .limit(MAX_RUNS)
                .filter(seed -> run.apply(seed).filter(violation.asPredicate()).isPresent())
                .findFirst()
                .orElseGet(() -> fail("not found: " + bug));
        System.out.println(bug + " ; " + found);
        assertEquals(Optional.empty(), new SeedRun().apply(found), "without the bug");
    }
}
