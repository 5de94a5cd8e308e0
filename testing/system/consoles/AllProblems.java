import io.arewealive.config.Setting;
import io.arewealive.jmx.JmxExtension;
import io.arewealive.snmp.SnmpExtension;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Scanner;
import java.util.stream.Stream;

/** The real agent and MBeans, with a status that each line of the input selects. Each code has a subject that is named after it. */
final class AllProblems {
    private static volatile String mode = "info";

    public static void main(String[] args) throws Exception {
        var awa = new FakeAwa("demo", "web-1");
        ClusterStatus empty = awa.status();
        List.of("offline", "suspect", "left").forEach(state -> awa.nodes().add("node-" + state, "127.0.0.1", 7801));
        ClusterStatus full = withSubjects(Examples.addTo(awa.status()));
        awa.showStatus(() -> status(mode, empty, full));
        var context = new FakeContext(awa);
        context.settings.putAll(Map.of(
                "awa.snmp.enabled", "true",
                "awa.snmp.users.monitor.auth-password", "look-at-me",
                "awa.snmp.users.monitor.priv-password", "and-not-at-this"));
        awa.setEffectiveSettings(() -> context.settings.keySet().stream()
                .map(key -> new Setting(key, "", "test", false, ""))
                .toList());
        new SnmpExtension().open(context);
        AutoCloseable beans = new JmxExtension().open(context);
        Stream.of(ProblemCode.values()).forEach(code -> System.out.println("CODE " + code.word()));
        System.out.println("READY");
        for (var input = new Scanner(System.in); input.hasNext(); ) {
            String word = input.next();
            if (word.equals("undeployed")) {
                beans.close();
            } else if (word.equals("without-node-beans")) {
                beans.close();
                context.settings.put("awa.jmx.node-beans", "0");
                beans = new JmxExtension().open(context);
            } else {
                mode = word;
            }
        }
    }

    private static ClusterStatus withSubjects(ClusterStatus status) {
        List<NodeStatus> nodes = status.nodes().stream()
                .map(node -> node.name().startsWith("node-")
                        ? NodeStatus.COLUMNS.with(node, Map.of("status", node.name().substring(5)))
                        : node)
                .toList();
        ClusterStatus withJobs = withRows(status.with(nodes, List.of()), Section.JOBS, "job-");
        ClusterStatus withChecks = withRows(withJobs, Section.HEALTH_CHECKS, "health-");
        return withRows(withRows(withChecks, Section.PACKAGES, "package-"), Section.SERVICES, "service-");
    }

    private static <T> ClusterStatus withRows(ClusterStatus status, Section<T> section, String prefix) {
        T example = status.sections().of(section).get(0);
        return status.with(
                section,
                Stream.of(ProblemCode.values())
                        .filter(code -> code.word().startsWith(prefix))
                        .map(code -> section.columns().with(example, Map.of("name", code.word())))
                        .toList());
    }

    private static ClusterStatus status(String mode, ClusterStatus empty, ClusterStatus full) {
        return switch (mode) {
            case "empty" -> current(empty, true);
            case "two-jobs" -> current(full, true, failure("job-failed"), failure("job-lost"));
            case "not-joined" -> current(empty, false, problem(ProblemCode.NOT_JOINED, Severity.WARNING));
            case "no-quorum" ->
                current(
                        empty,
                        false,
                        problem(ProblemCode.NO_QUORUM, Severity.CRITICAL),
                        problem(ProblemCode.DATABASE_UNAVAILABLE, Severity.WARNING));
            case "no-quorum-in-maintenance" ->
                current(
                        empty,
                        false,
                        problem(ProblemCode.NO_QUORUM, Severity.INFO),
                        new Problem(ProblemCode.MAINTENANCE, Severity.INFO, "cluster", "in maintenance", "wait"));
            default ->
                current(
                        full,
                        true,
                        Stream.of(ProblemCode.values())
                                .map(code -> problem(code, Severity.valueOf(mode.toUpperCase(Locale.ROOT))))
                                .toArray(Problem[]::new));
        };
    }

    private static ClusterStatus current(ClusterStatus status, boolean quorum, Problem... problems) {
        return ClusterStatus.COLUMNS
                .with(status, Map.of("takenAt", Instant.now(), "quorum", quorum, "synced", quorum))
                .with(status.nodes(), List.of(problems))
                .with(status.sections());
    }

    private static Problem failure(String job) {
        return new Problem(ProblemCode.JOB_FAILED, Severity.WARNING, "schedule " + job, "no rows", "mend it");
    }

    private static Problem problem(ProblemCode code, Severity severity) {
        String subject = code.word()
                .replaceAll("^job-", "schedule $0")
                .replaceAll("^health-", "health check $0")
                .replaceAll("^(package|service)-", "$1 $0");
        return new Problem(code, severity, subject, "M\u00fcller's \"disk\" is full", "mend it");
    }
}
