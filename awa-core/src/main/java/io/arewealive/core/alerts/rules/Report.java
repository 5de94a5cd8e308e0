package io.arewealive.core.alerts.rules;

import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Instant;

/**
 * A problem that has outlasted its hold.
 *
 * @param since when it was first observed
 */
public record Report(Problem problem, Instant since) {
    private static final int MAX_TEXT = 500;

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

    Report with(Severity severity, String message) {
        return new Report(new Problem(problem.code(), severity, problem.subject(), message, problem.remedy()), since);
    }
}
