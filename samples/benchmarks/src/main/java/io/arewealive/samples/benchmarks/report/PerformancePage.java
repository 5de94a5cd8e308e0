package io.arewealive.samples.benchmarks.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the tables of {@code docs/performance.md} from the saved runs in {@code samples/benchmarks/results}. In the page, a comment names the run
 * and lists the rows. The text up to the closing comment is replaced:
 *
 * <pre>{@code
 * <!-- table: RUN
 * label in the table <= name of the measurement
 * -->
 * <!-- end of table -->
 * }</pre>
 */
public final class PerformancePage {

    private static final Pattern TABLE =
            Pattern.compile("(<!-- table: ([\\w-]+)\n(.*?)\n-->\n).*?(<!-- end of table -->)", Pattern.DOTALL);
    private static final String HEADER = "\n| Measurement | AWA | For comparison |\n|---|---|---|\n";

    private PerformancePage() {}

    /** Updates the page in the checkout that the only argument names. */
    public static void main(String... args) throws IOException {
        Path page = Path.of(args[0], "docs", "performance.md");
        try {
            Files.writeString(page, withTables(Files.readString(page), Path.of(args[0], "samples/benchmarks/results")));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            System.err.println("run: " + page + " was not changed: " + e.getMessage());
            System.exit(64);
        }
    }

    static String withTables(String page, Path results) {
        return TABLE.matcher(page)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) + table(read(results, found.group(2)), found.group(3)) + found.group(4)));
    }

    private static String table(PublishedRun run, String rows) {
        return HEADER + rows.lines().map(row -> row(run, row)).collect(Collectors.joining("\n")) + "\n\n" + run.source()
                + "\n\n";
    }

    private static String row(PublishedRun run, String row) {
        String[] parts = row.split(" <= ", -1);
        if (parts.length != 2) {
            throw new IllegalArgumentException("\"" + row + "\" must have the form LABEL <= MEASUREMENT");
        }
        return run.row(parts[0], parts[1]);
    }

    private static PublishedRun read(Path results, String name) {
        try {
            return new PublishedRun(name, Files.readAllLines(results.resolve(name + ".jsonl")));
        } catch (IOException e) {
            throw new UncheckedIOException("the run " + name + " cannot be read: " + e, e);
        }
    }
}
