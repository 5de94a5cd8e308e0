package io.arewealive.internal.text;

import io.arewealive.failover.LeadershipStatus;
import io.arewealive.health.HealthState;
import io.arewealive.internal.Rollout;
import io.arewealive.internal.text.TextTable.Cell;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.status.ZoneStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Formats the status as human-readable text: a summary line, the table of nodes, and the problems with their remedies.
 */
public final class StatusTable {

    private static final double NOTABLE_OFFSET_MILLIS = 500;

    /** The columns of the table, in their order. */
    private static final List<Heading> HEADINGS = List.of(
            Heading.always("Name", "name"),
            Heading.always("Host", "host"),
            Heading.always("Port", "port"),
            new Heading("Status", any -> true, node -> new Cell(node.state().title(), ink(node.state()))),
            Heading.always("Role", "role"),
            new Heading("Table version", any -> true, StatusTable::version),
            new Heading("Health", StatusTable::hasHealth, StatusTable::health),
            new Heading("Release", StatusTable::hasRelease, Heading.plain("release")),
            new Heading("Latency", any -> false, node -> Cell.of(millis(node.latencyMillis(), "%.1f ms"))),
            new Heading(
                    "Offset",
                    StatusTable::hasNotableOffset,
                    node -> Cell.of(millis(node.clockOffsetMillis(), "%+.1f ms"))),
            Heading.always("Since", "since"),
            new Heading("Reported", StatusTable::hasDistantNodes, StatusTable::reported),
            new Heading("Up", any -> false, StatusTable::uptime),
            Heading.wide("Last seen", "lastSeen"),
            Heading.wide("Software", "software"),
            Heading.wide("Java", "java"),
            Heading.wide("Lifetime", "lifetime"),
            Heading.wide("Id", "id"),
            new Heading("Tags", any -> false, StatusTable::tags),
            new Heading("Maintenance", StatusTable::hasMaintenance, StatusTable::maintenance),
            new Heading("Reason", StatusTable::hasReason, node -> Cell.of(node.reason())));

    private StatusTable() {}

    private record Heading(String title, Predicate<ClusterStatus> relevant, Function<NodeStatus, Cell> cell) {

        static Heading always(String title, String column) {
            return new Heading(title, any -> true, plain(column));
        }

        static Heading wide(String title, String column) {
            return new Heading(title, any -> false, plain(column));
        }

        private static Function<NodeStatus, Cell> plain(String name) {
            var column = NodeStatus.COLUMNS.column(name);
            return node -> Cell.of(column, node);
        }
    }

    /**
     * Formats the complete status.
     *
     * @param wide whether to show all columns instead of only the relevant ones
     * @param colours whether to use terminal colors
     */
    public static List<String> lines(ClusterStatus status, boolean wide, boolean colours) {
        return lines(status, wide, colours, Screen.NONE);
    }

    /**
     * Formats as much of the status as fits on the screen. Problems take precedence, and the text states how much is
     * omitted.
     */
    public static List<String> lines(ClusterStatus status, boolean wide, boolean colours, Screen screen) {
        return lines(headline(status), status, wide, colours, screen);
    }

    /**
     * Formats a status that was read from a file because no node could be reached. The headline states that the current
     * state is unknown.
     */
    public static List<String> lastKnown(ClusterStatus status, boolean wide, boolean colours, Screen screen) {
        String headline = "Cluster " + status.cluster() + ": NOT KNOWN; version " + status.version()
                + " of the table, as " + status.viewer() + " had it at " + TextTable.time(status.takenAt());
        return lines(headline, status, wide, colours, screen);
    }

    private static List<String> lines(
            String headline, ClusterStatus status, boolean wide, boolean colours, Screen screen) {
        List<String> lines = new ArrayList<>(screen.broken(headline));
        if (!screen.isFixed()) {
            lines.addAll(table(status, status.nodes(), wide).lines(colours));
            List<ZoneStatus> zones = status.sections().of(Section.ZONES);
            if (!zones.isEmpty()) {
                lines.add(zones.stream()
                        .map(zone -> zone.name() + " (" + String.join(", ", zone.nodes()) + ")")
                        .collect(Collectors.joining(", ", "Zones: ", "")));
            }
            status.problems().forEach(problem -> lines.addAll(lines(problem, colours)));
            return lines;
        }
        int room = screen.rows() - screen.height(lines) - 1; // the last row is for the cursor
        int table = status.nodes().size() + 1;
        List<String> problems = problems(status.problems(), colours, screen, Math.max(room - table, room / 2));
        lines.addAll(rows(status, wide, colours, screen, room - screen.height(problems)));
        lines.addAll(problems);
        return lines;
    }

    private static List<String> lines(Problem problem, boolean colours) {
        String first = ink(problem.severity()).write(problem.severity().word().toUpperCase(Locale.ROOT), colours) + " "
                + Printable.of(problem.displaySubject() + ": " + problem.message())
                + (problem.code() == ProblemCode.UNKNOWN
                        ? ""
                        : " [" + problem.code().word() + "]");
        return problem.remedy().isEmpty() ? List.of(first) : List.of(first, "  -> " + Printable.of(problem.remedy()));
    }

    /** Formats as many problems as fit in {@code room} rows, starting with the most severe. */
    private static List<String> problems(List<Problem> problems, boolean colours, Screen screen, int room) {
        List<String> lines = new ArrayList<>();
        int left = room;
        for (int i = 0; i < problems.size(); i++) {
            int height = screen.height(lines(problems.get(i), false));
            int more = problems.size() - i - 1;
            if (height + Math.min(more, 1) > left) {
                if (i == 0) {
                    lines.add(lines(problems.get(i), colours).get(0));
                }
                lines.add("... " + (i == 0 ? "more: awa status shows all" : more + 1 + " more problems"));
                break;
            }
            lines.addAll(lines(problems.get(i), colours));
            left -= height;
        }
        return lines;
    }

    /**
     * Formats the node table in {@code room} rows. If not all nodes fit, nodes that need attention take precedence. The
     * order of the table is kept.
     */
    private static List<String> rows(ClusterStatus status, boolean wide, boolean colours, Screen screen, int room) {
        List<NodeStatus> nodes = status.nodes();
        if (nodes.size() < room) {
            return table(status, nodes, wide).lines(colours, screen.columns());
        }
        Set<NodeStatus> first = nodes.stream()
                .sorted(Comparator.comparing(StatusTable::isHealthy))
                .limit(Math.max(0, room - 2))
                .collect(Collectors.toSet());
        List<String> lines = new ArrayList<>(
                table(status, nodes.stream().filter(first::contains).toList(), wide)
                        .lines(colours, screen.columns()));
        long unhealthy = nodes.stream()
                .filter(node -> !first.contains(node) && !isHealthy(node))
                .count();
        lines.add("... " + (nodes.size() - first.size()) + " more nodes, "
                + (unhealthy == 0 ? "all online" : unhealthy + " of them not healthy"));
        return lines;
    }

    private static boolean isHealthy(NodeStatus node) {
        return node.state() == NodeState.ONLINE
                && node.lag().orElse(0) == 0
                && !node.info().health().isFailing();
    }

    private static TextTable table(ClusterStatus status, List<NodeStatus> nodes, boolean wide) {
        List<Heading> headings = HEADINGS.stream()
                .filter(heading -> wide || heading.relevant().test(status))
                .toList();
        var table = new TextTable(headings.stream().map(Heading::title).toArray(String[]::new));
        for (NodeStatus node : nodes) {
            table.row(
                    headings.stream().map(heading -> heading.cell().apply(node)).toList());
        }
        return table;
    }

    private static String headline(ClusterStatus status) {
        var summary = status.summary();
        return "Cluster " + status.cluster() + ": " + summary.online() + " of " + summary.total() + " online"
                + Rollout.summary(status.nodes())
                        .map(releases -> " (" + Printable.of(releases) + ")")
                        .orElse("")
                + ", "
                + status.leader().map(name -> "leader " + name).orElse("no leader")
                + status.master()
                        .flatMap(LeadershipStatus::leader)
                        .map(name -> ", master " + name)
                        .orElse("")
                + (status.quorum() ? "" : ", NO QUORUM")
                + (status.epoch() == 1 ? "" : ", epoch " + status.epoch())
                + ", table version " + status.version() + (status.synced() ? "" : ", NOT SYNCED") + "; seen by "
                + status.viewer() + " at " + TextTable.time(status.takenAt())
                + (status.security().equals("insecure") ? "; INSECURE" : "");
    }

    private static Cell version(NodeStatus node) {
        if (node.version().isEmpty()) {
            return Cell.of(TextTable.UNKNOWN);
        }
        long lag = node.lag().orElse(0);
        String version = Long.toString(node.version().getAsLong());
        return lag > 0 ? new Cell(version + ", behind by " + lag, Ink.YELLOW) : Cell.of(version);
    }

    private static boolean hasHealth(ClusterStatus status) {
        return status.nodes().stream().anyMatch(node -> node.info().health() != HealthState.UNKNOWN);
    }

    private static Cell health(NodeStatus node) {
        NodeInfo info = node.info();
        String failing = info.failingChecks().isEmpty() ? "" : ": " + String.join(", ", info.failingChecks());
        return new Cell(info.health().word() + failing, ink(info.health()));
    }

    private static boolean hasRelease(ClusterStatus status) {
        return status.nodes().stream().anyMatch(node -> node.info().release().isPresent());
    }

    private static Cell tags(NodeStatus node) {
        return Cell.of(node.info().tags().entrySet().stream()
                .map(tag -> tag.getKey() + "=" + tag.getValue())
                .collect(Collectors.joining(" ")));
    }

    private static Cell uptime(NodeStatus node) {
        return Cell.of(
                node.uptimeSeconds().isPresent() ? age(node.uptimeSeconds().getAsLong()) : TextTable.UNKNOWN);
    }

    private static String age(long seconds) {
        var duration = Duration.ofSeconds(seconds);
        if (seconds < 60) {
            return seconds + "s";
        }
        if (seconds < 3_600) {
            return duration.toMinutes() + "m " + duration.toSecondsPart() + "s";
        }
        return seconds < 86_400
                ? duration.toHours() + "h " + duration.toMinutesPart() + "m"
                : duration.toDays() + "d " + duration.toHoursPart() + "h";
    }

    private static boolean hasDistantNodes(ClusterStatus status) {
        return status.nodes().stream().anyMatch(node -> node.reportedBy().isPresent());
    }

    private static Cell reported(NodeStatus node) {
        String time = node.reportedAt().map(at -> " at " + TextTable.time(at)).orElse("");
        return Cell.of(node.reportedBy().map(name -> "by " + name + time).orElse(TextTable.UNKNOWN));
    }

    private static boolean hasMaintenance(ClusterStatus status) {
        return status.nodes().stream().anyMatch(node -> node.maintenance().isPresent());
    }

    private static Cell maintenance(NodeStatus node) {
        return node.maintenance()
                .map(window -> Cell.of("until " + TextTable.time(window.until())))
                .orElse(Cell.of(TextTable.UNKNOWN));
    }

    private static boolean hasReason(ClusterStatus status) {
        return status.nodes().stream().anyMatch(node -> !node.reason().isEmpty());
    }

    private static boolean hasNotableOffset(ClusterStatus status) {
        return status.nodes().stream()
                .anyMatch(node -> Math.abs(node.clockOffsetMillis().orElse(0)) >= NOTABLE_OFFSET_MILLIS);
    }

    private static String millis(OptionalDouble value, String format) {
        return value.isPresent() ? String.format(Locale.ROOT, format, value.getAsDouble()) : TextTable.UNKNOWN;
    }

    private static Ink ink(NodeState state) {
        return switch (state) {
            case ONLINE -> Ink.GREEN;
            case SUSPECT -> Ink.YELLOW;
            case OFFLINE -> Ink.RED;
            case LEFT, UNKNOWN -> Ink.DIM;
        };
    }

    private static Ink ink(HealthState health) {
        return switch (health) {
            case UP -> Ink.GREEN;
            case DEGRADED -> Ink.YELLOW;
            case DOWN -> Ink.RED;
            case UNKNOWN -> Ink.DIM;
        };
    }

    private static Ink ink(Severity severity) {
        return switch (severity) {
            case INFO -> Ink.PLAIN;
            case WARNING -> Ink.YELLOW;
            case CRITICAL -> Ink.RED;
        };
    }
}
