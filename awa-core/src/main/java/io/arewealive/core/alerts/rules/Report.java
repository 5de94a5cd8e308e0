package io.arewealive.core.alerts.rules;

import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Optional;

/**
 * A problem that has lasted long enough to raise an alert.
 *
 * @param since when the problem was first observed
 * @param node for a problem that only one node knows, the name of that node. It is set when the report is read from
 *     that node's {@link NodeReports}
 */
public record Report(Problem problem, Instant since, Optional<String> node) {
    private static final int MAX_TEXT = 500;

    public Report(Problem problem, Instant since) {
        this(problem, since, Optional.empty());
    }

    /** Creates a report whose texts are short enough to be stored. */
    static Report of(Problem problem, Instant since) {
        return new Report(
                new Problem(
                        problem.code(),
                        problem.severity(),
                        problem.subject(),
                        shortened(problem.message()),
                        shortened(problem.remedy())),
                since);
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= MAX_TEXT
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT - 1)) + "…";
    }

    public AlertKey key() {
        return AlertKey.of(problem);
    }

    public Severity severity() {
        return problem.severity();
    }

    /**
     * Returns a copy that is attributed to the given node and has the given severity. The message is prefixed with the
     * node name, unless the node is the subject.
     */
    Report on(String name, Severity severity) {
        String where = problem.subject().equals(name) ? "" : prefix(name);
        return new Report(
                new Problem(problem.code(), severity, problem.subject(), where + problem.message(), problem.remedy()),
                since,
                Optional.of(name));
    }

    /** Returns the message without the node name prefix. */
    String plainMessage() {
        String prefix =
                node.map(Report::prefix).filter(problem.message()::startsWith).orElse("");
        return problem.message().substring(prefix.length());
    }

    private static String prefix(String node) {
        return "on " + node + ": ";
    }
}
