package io.arewealive.benchmarks.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the tables of {@code docs/performance.md}. Two comments enclose each table:
 *
 * <pre>{@code
 * <!-- table: TABLE from RUN -->
 * <!-- end of table -->
 * }</pre>
 *
 * <p>The text between them is replaced with the {@link TableTemplate} in {@code tables/TABLE.txt}, filled in from {@code results/RUN.jsonl}.
 */
public final class PerformancePage {

    private static final Pattern TABLE =
            Pattern.compile("(<!-- table: ([\\w-]+) from ([\\w-]+) -->\n).*?(<!-- end of table -->)", Pattern.DOTALL);

    private PerformancePage() {}

    /** Updates the page in the checkout that the only argument names. */
    public static void main(String... args) throws IOException {
        Path page = Path.of(args[0], "docs", "performance.md");
        try {
            Files.writeString(page, withTables(Files.readString(page), Path.of(args[0], "testing", "benchmarks")));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            System.err.println("run: " + page + " was not changed: " + e.getMessage());
            System.exit(64);
        }
    }

    /** @param directory contains the directories {@code tables} and {@code results} */
    static String withTables(String page, Path directory) {
        return TABLE.matcher(page)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) + table(directory, found.group(2), found.group(3)) + found.group(4)));
    }

    private static String table(Path directory, String name, String runName) {
        var template = new TableTemplate(read(directory.resolve("tables").resolve(name + ".txt")));
        String results = read(directory.resolve("results").resolve(runName + ".jsonl"));
        var run = new PublishedRun(runName, results.lines().toList());
        return "\n" + template.fill(run) + "\n" + run.source() + "\n\n";
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e, e);
        }
    }
}
