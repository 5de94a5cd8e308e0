package io.arewealive.internal;

import io.arewealive.internal.show.Column;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The status for readers on other hosts who have not logged in. Exception messages and program output may contain
 * private data that masking cannot recognize, so only the class of an exception remains. The same applies to the
 * texts of health checks. Tag values are hidden, because they often contain internal addresses.
 */
public final class AnonymousStatus {

    private static final String HIDDEN = "details require a login";

    /** The columns that may consist entirely of an exception message or program output. */
    private static final Set<String> FAILURE_COLUMNS = Set.of("problem", "message", "text");

    /** The problems that never quote a failure. All other problems are shortened, so that new codes are safe. */
    private static final Set<ProblemCode> WITHOUT_QUOTE = Set.of(
            ProblemCode.NODE_OFFLINE,
            ProblemCode.NODE_SUSPECT,
            ProblemCode.NODE_LEFT,
            ProblemCode.MAINTENANCE,
            ProblemCode.LEADERSHIP_VACANT);

    private static final Pattern BEFORE_QUOTE = Pattern.compile(": | \\(");
    private static final Pattern EXCEPTION_CLASS =
            Pattern.compile("(?<![\\w.$])(?:[a-z]\\w*+\\.)++(?=[A-Z])[\\w$]*(?:Exception|Error)\\b");

    private AnonymousStatus() {}

    /** Returns the status without exception messages, program output, texts of health checks and tag values. */
    public static ClusterStatus of(ClusterStatus status) {
        Sections sections = status.sections();
        for (Section<?> section : Section.ALL) {
            if (!section.equals(Section.LEADERSHIPS)) { // the problem of a leadership never quotes a failure
                sections = withoutFailures(sections, section);
            }
        }
        List<Problem> problems =
                status.problems().stream().map(AnonymousStatus::withoutQuote).toList();
        List<NodeStatus> nodes =
                status.nodes().stream().map(AnonymousStatus::withoutTagValues).toList();
        return status.with(nodes, problems).with(sections);
    }

    /**
     * Shortens one of AWA's messages, which quote failures after a colon or in parentheses. The result is the text
     * before the quote, followed by the exception's class if the quote names one.
     */
    public static String shortened(String message) {
        Matcher quote = BEFORE_QUOTE.matcher(message);
        return quote.find()
                ? message.substring(0, quote.start())
                        + exceptionClass(message.substring(quote.end()))
                                .map(name -> ": " + name)
                                .orElse("")
                : message;
    }

    private static NodeStatus withoutTagValues(NodeStatus node) {
        Map<String, String> tags = new HashMap<>(node.info().tags());
        tags.replaceAll((name, value) -> HIDDEN);
        return tags.isEmpty() ? node : NodeStatus.COLUMNS.with(node, Map.of("tags", tags));
    }

    private static Problem withoutQuote(Problem problem) {
        return WITHOUT_QUOTE.contains(problem.code())
                ? problem
                : Problem.COLUMNS.with(problem, Map.of("message", shortened(problem.message())));
    }

    private static <T> Sections withoutFailures(Sections sections, Section<T> section) {
        List<T> rows = sections.of(section).stream()
                .map(row -> withoutFailure(section, row))
                .toList();
        return sections.with(section, rows);
    }

    private static <T> T withoutFailure(Section<T> section, T row) {
        T result = row;
        for (Column<T> column : section.columns().all()) {
            String text = FAILURE_COLUMNS.contains(column.name())
                    ? column.read(row).map(Object::toString).orElse("")
                    : "";
            if (!text.isEmpty()) {
                String shown = exceptionClass(text).orElse(HIDDEN);
                result = section.columns().with(result, Map.of(column.name(), shown));
            }
        }
        return result;
    }

    private static Optional<String> exceptionClass(String text) {
        return EXCEPTION_CLASS.matcher(text).results().findFirst().map(MatchResult::group);
    }
}
