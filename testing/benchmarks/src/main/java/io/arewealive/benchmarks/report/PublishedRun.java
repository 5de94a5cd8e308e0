package io.arewealive.benchmarks.report;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The saved output of one run. */
final class PublishedRun {

    private final String name;
    private final List<String> lines;

    PublishedRun(String name, List<String> lines) {
        this.name = name;
        this.lines = List.copyOf(lines);
    }

    /** @param subject a profile of AWA, a peer, or {@code baseline} for the default profile of the baseline */
    BenchmarkResult result(String subject, String measurement) {
        Optional<BenchmarkResult> found = find(measurement, "profile", subject)
                .or(() -> find(measurement, "peer", subject))
                .or(() -> subject.equals("baseline")
                        ? find(measurement, "baselineProfile", "default")
                        : Optional.empty());
        return found.orElseThrow(() -> new IllegalArgumentException(
                "the run " + name + " has no measurement \"" + measurement + "\" for " + subject));
    }

    private Optional<BenchmarkResult> find(String measurement, String key, String subject) {
        return RunResults.find(measurement, subject, ResultLines.parse(lines, key));
    }

    /** Returns the sentence that says how and where the run was measured. */
    String source() {
        return "Measured on %s at commit %s, with %s cores (%s) and Java %s:\n`%s`"
                .formatted(
                        field("date").replaceFirst("T.*", ""),
                        field("commit"),
                        field("cores"),
                        field("processor").replaceAll("\\((R|TM)\\)| Processor", ""),
                        field("java").replaceFirst("[-+].*", ""),
                        field("command"));
    }

    private String field(String key) {
        Pattern field = Pattern.compile("\"" + key + "\":(?:\"([^\"]*)\"|(\\d+))");
        return lines.stream()
                .map(field::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1) != null ? found.group(1) : found.group(2))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the run " + name + " does not record its " + key));
    }
}
