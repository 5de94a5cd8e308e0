package io.arewealive.jconsole;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Converts the values of the MBeans to the text of the tab. */
final class StatusText {

    /** The attributes of the {@code Cluster} MBean that this class and {@link HealthRules} use. */
    static final List<String> ATTRIBUTES = List.of(
            "Name",
            "TakenAt",
            "TableVersion",
            "Quorum",
            "Synced",
            "Severity",
            "Leader",
            "NodesOnline",
            "NodesTotal",
            "Nodes",
            "Problems",
            "Leaderships",
            "Jobs");

    private static final int MAX_PROBLEMS = 200;

    private StatusText() {}

    static Headline headline(Items status) {
        List<String> facts = new ArrayList<>();
        facts.add(status.number("NodesOnline") + " of " + status.number("NodesTotal") + " nodes online");
        long inMaintenance = status.rows("Nodes").stream()
                .filter(HealthRules::isInMaintenance)
                .count();
        if (inMaintenance > 0) {
            facts.add(inMaintenance + " in maintenance");
        }
        if (!status.flag("Quorum")) {
            facts.add("no quorum");
        } else if (!status.flag("Synced")) {
            facts.add("catching up");
        }
        if (!status.text("Leader").isEmpty()) {
            facts.add("Raft leader " + status.text("Leader"));
        }
        long problems = status.rows("Problems").stream()
                .filter(problem -> !problem.text("severity").equals("info"))
                .count();
        if (problems > 0) {
            facts.add(problems == 1 ? "1 problem" : problems + " problems");
        }
        return new Headline(HealthRules.of(status), "Cluster " + status.text("Name") + ": " + String.join(", ", facts));
    }

    static ClusterView view(Items status, List<String> events) {
        return new ClusterView(
                status.text("TakenAt"),
                problems(status.rows("Problems")),
                Table.of(
                        "Node table, version " + status.number("TableVersion"),
                        List.of("Name", "Status", "Role", "Host", "Port", "Version", "Since", "Note"),
                        status.rows("Nodes"),
                        StatusText::node),
                Table.of(
                        "Leaderships",
                        List.of("Name", "Leader", "Since", "Candidates", "Problem"),
                        status.rows("Leaderships"),
                        StatusText::leadership),
                Table.of(
                        "Jobs",
                        List.of("Name", "State", "Schedule", "Last success", "Next run", "Problem"),
                        status.rows("Jobs"),
                        StatusText::job),
                List.copyOf(events));
    }

    static String event(Items event) {
        return event.time("time") + "  " + event.text("severity") + "  " + event.text("message");
    }

    private static List<String> problems(List<Items> problems) {
        List<String> lines = new ArrayList<>();
        problems.stream().limit(MAX_PROBLEMS).map(StatusText::problem).forEach(lines::add);
        if (problems.size() > MAX_PROBLEMS) {
            lines.add((problems.size() - MAX_PROBLEMS) + " more problems are in the MBean Cluster.");
        }
        return List.copyOf(lines);
    }

    private static String problem(Items problem) {
        String remedy = problem.text("remedy");
        return problem.text("severity").toUpperCase(Locale.ROOT) + "  " + problem.text("subject") + ": "
                + problem.text("message") + " [" + problem.text("code") + "]"
                + (remedy.isEmpty() ? "" : "\n    Remedy: " + remedy);
    }

    private static List<String> node(Items node) {
        long version = node.number("version");
        return List.of(
                node.text("name"),
                node.text("status"),
                node.text("role"),
                node.text("host"),
                Long.toString(node.number("port")),
                version < 0 ? "unknown" : Long.toString(version),
                node.time("since"),
                note(node));
    }

    private static String note(Items node) {
        String reason = node.text("reason");
        if (!HealthRules.isInMaintenance(node)) {
            return reason;
        }
        return "maintenance until " + node.time("maintenanceUntil") + (reason.isEmpty() ? "" : "; " + reason);
    }

    private static List<String> leadership(Items leadership) {
        String leader = leadership.text("leader");
        String problem = leadership.text("problem");
        String withoutLeader = problem.isEmpty() ? "none" : "unknown";
        return List.of(
                leadership.text("name"),
                leader.isEmpty() ? withoutLeader : leader,
                leadership.time("since"),
                leadership.texts("candidates"),
                problem);
    }

    private static List<String> job(Items job) {
        return List.of(
                job.text("name"),
                job.text("state"),
                job.text("schedule"),
                job.time("lastSuccess"),
                job.time("next"),
                job.text("problem"));
    }
}
