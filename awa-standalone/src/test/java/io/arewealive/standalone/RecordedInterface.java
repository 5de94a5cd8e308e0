package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A compatibility list in {@code src/test/resources/interface}, with one line for each item that users rely on. The option {@code
 * -Dtest.record} adds new items to the lists, and never removes any.
 */
public final class RecordedInterface {

    private RecordedInterface() {}

    /** Asserts that no recorded item has disappeared, and that every present item is recorded. */
    public static void check(String name, Set<String> present) throws IOException {
        check(file(name), present, Boolean.getBoolean("test.record"));
    }

    static void check(Path file, Set<String> present, boolean recordsAdditions) throws IOException {
        checkNoneRemoved(file, present);
        if (recordsAdditions) {
            Files.write(file, new TreeSet<>(present));
        }
        assertNone(
                difference(present, read(file)),
                file + " lacks these new items. Run this test with -Dtest.record, and commit the file");
    }

    /** Asserts only that no recorded item has disappeared, for items of which some depend on timing. */
    public static void checkNoneRemoved(String name, Set<String> present) throws IOException {
        checkNoneRemoved(file(name), present);
    }

    private static void checkNoneRemoved(Path file, Set<String> present) throws IOException {
        assertNone(
                difference(read(file), present),
                "Users rely on these items of " + file + ". Keep them, or let them delegate to their replacements");
    }

    static Path file(String name) {
        return Path.of("src/test/resources/interface", name + ".txt");
    }

    /** Returns the lines of a list, without comments and blank lines. */
    static List<String> read(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    static SortedSet<String> difference(Collection<String> items, Collection<String> excluded) {
        var rest = new TreeSet<>(items);
        excluded.forEach(rest::remove);
        return rest;
    }

    static void assertNone(Set<String> items, String problem) {
        if (!items.isEmpty()) {
            fail(problem + ":\n  " + String.join("\n  ", items));
        }
    }
}
