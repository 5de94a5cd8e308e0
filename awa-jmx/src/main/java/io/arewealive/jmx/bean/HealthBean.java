package io.arewealive.jmx.bean;

import io.arewealive.Awa;
import io.arewealive.internal.Rollout;
import io.arewealive.internal.SubjectKind;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Health;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import io.arewealive.status.Summary;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The MBean that summarizes the cluster's health, for a quick check and for simple monitoring plugins. Its attributes
 * are only numbers, booleans, strings and string arrays. Its name omits the node name, so it stays the same across
 * deployments.
 */
final class HealthBean {
    private static final int MAX_SUBJECTS = 1000;
    private static final Pattern SEPARATORS = Pattern.compile("[\\t\\r\\n]");

    private HealthBean() {}

    static OpenBean<ClusterStatus> of(Awa awa) {
        return OpenBean.<ClusterStatus>describe(
                        "Whether the cluster is healthy, as observed by the node in this process.", awa::status)
                .attribute(Field.integer(
                        "health",
                        "exit code",
                        "0 if healthy, 1 with a warning, 2 with a critical problem.",
                        status -> Health.of(status).exitCode()))
                .attribute(Field.text(
                        "healthStatus",
                        "The health as a word: OK, WARNING or CRITICAL.",
                        status -> Health.of(status).name()))
                .attribute(Field.text(
                        "healthSummary", "The state of the cluster in one human-readable line.", HealthBean::summary))
                .attribute(column("name"))
                .attribute(column("viewer"))
                .attribute(column("quorum"))
                .attribute(column("synced"))
                .attribute(Field.of(Summary.COLUMNS.column("nodesOnline").within(ClusterStatus::summary)))
                .attribute(Field.of(Summary.COLUMNS.column("nodesTotal").within(ClusterStatus::summary)))
                .attribute(Field.integer(
                        "failingJobs",
                        "jobs",
                        "Number of jobs that have failed and have not succeeded since.",
                        status -> status.failingJobs().size()))
                .attribute(Field.number(
                        "problems",
                        "problems",
                        "Number of warnings and critical problems.",
                        status -> alarms(status).count()))
                .attribute(worst(
                        "problem",
                        "The most severe warning or critical problem; empty if there is none.",
                        each -> each.displaySubject() + ": " + each.message()))
                .attribute(worst(
                        "problemCode",
                        "The code of the most severe problem, such as no-quorum.",
                        each -> each.code().word()))
                .attribute(worst("remedy", "What to do about the most severe problem.", Problem::remedy))
                .attribute(Field.texts(
                        "problemLines",
                        "All warnings and critical problems with their remedies, in human-readable"
                                + " form, most severe first.",
                        status -> alarms(status).map(HealthBean::sentence).toList()))
                .attribute(Field.text(
                        "report",
                        "For monitoring systems: one line per problem, with tab-separated code,"
                                + " severity, subject, message and remedy. These lines are followed by every"
                                + " problem code that this version knows, one per line.",
                        HealthBean::report))
                .attribute(Field.text(
                        "subjects",
                        "For monitoring systems: the subjects of up to " + MAX_SUBJECTS
                                + " packages, services, jobs and health checks, one per line, whether or not they have"
                                + " a problem.",
                        HealthBean::subjects))
                .operations(WriteOperations.operations(
                        awa,
                        "dismissLostInstances",
                        "Dismisses the current warnings about instances that exited without leaving the cluster.",
                        List.of(),
                        List.of(),
                        (cluster, arguments) -> cluster.dismissLostInstances(
                                CommandIds.readOptional(arguments, cluster.keyValue()), Timeouts.LOG.read(arguments))))
                .build();
    }

    private static String summary(ClusterStatus status) {
        String nodes = status.summary().online() + " of " + status.summary().total() + " nodes online"
                + Rollout.summary(status.nodes())
                        .map(releases -> " (" + releases + ")")
                        .orElse("")
                + (status.quorum() ? "" : ", no quorum") + maintenance(status);
        List<Problem> problems = alarms(status).toList();
        if (problems.isEmpty()) {
            return nodes + (Health.of(status) == Health.OK ? ", no problems" : "");
        }
        Problem worst = problems.get(0);
        String count = problems.size() == 1 ? "1 problem: " : problems.size() + " problems, the worst: ";
        return SEPARATORS
                .matcher(nodes + ", " + count + worst.displaySubject() + ": " + worst.message())
                .replaceAll(" ");
    }

    /**
     * Returns the part of the health summary that says what is in maintenance, such as
     * {@code ", db-1 and 2 more in maintenance"}; an empty string if nothing is in maintenance. The summary needs this
     * note because the health ignores the problems of anything in maintenance.
     */
    private static String maintenance(ClusterStatus status) {
        List<String> subjects = status.problems().stream()
                .filter(problem -> problem.code() == ProblemCode.MAINTENANCE)
                .map(Problem::subject)
                .toList();
        if (subjects.isEmpty()) {
            return "";
        }
        String others = subjects.size() == 1 ? "" : " and " + (subjects.size() - 1) + " more";
        return ", " + subjects.get(0) + others + " in maintenance";
    }

    private static Field<ClusterStatus> column(String name) {
        return Field.of(ClusterStatus.COLUMNS.column(name));
    }

    private static Field<ClusterStatus> worst(String name, String description, Function<Problem, String> text) {
        return Field.text(
                name,
                description,
                status -> alarms(status).findFirst().map(text).orElse(""));
    }

    private static Stream<Problem> alarms(ClusterStatus status) {
        return status.problems().stream().filter(problem -> problem.severity() != Severity.INFO);
    }

    /**
     * Formats a problem for people. Unlike the report, this format uses no tabs, because JConsole does not display
     * them.
     */
    private static String sentence(Problem problem) {
        return SEPARATORS
                .matcher(problem.severity().word() + "  " + problem.displaySubject() + ": " + problem.message() + " ["
                        + problem.code().word() + "]" + (problem.remedy().isEmpty() ? "" : "; " + problem.remedy()))
                .replaceAll(" ");
    }

    private static String report(ClusterStatus status) {
        return Stream.concat(
                        status.problems().stream().map(HealthBean::line),
                        Stream.of(ProblemCode.values()).map(ProblemCode::word))
                .collect(Collectors.joining("\n"));
    }

    private static String subjects(ClusterStatus status) {
        Sections sections = status.sections();
        return Stream.of(
                        sections.of(Section.PACKAGES).stream().map(each -> SubjectKind.PACKAGE.of(each.name())),
                        sections.of(Section.SERVICES).stream().map(each -> SubjectKind.SERVICE.of(each.name())),
                        sections.of(Section.JOBS).stream().map(each -> SubjectKind.JOB.of(each.name())),
                        sections.of(Section.HEALTH_CHECKS).stream()
                                .map(each -> SubjectKind.HEALTH_CHECK.of(each.name()))
                                .distinct())
                .flatMap(Function.identity())
                .limit(MAX_SUBJECTS)
                .collect(Collectors.joining("\n"));
    }

    private static String line(Problem problem) {
        return Stream.of(
                        problem.code().word(),
                        problem.severity().word(),
                        problem.subject(),
                        problem.message(),
                        problem.remedy())
                .map(field -> SEPARATORS.matcher(field).replaceAll(" "))
                .collect(Collectors.joining("\t"));
    }
}
