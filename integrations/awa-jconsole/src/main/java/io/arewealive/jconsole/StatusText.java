package io.arewealive.jconsole;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Converts the values of the MBeans to the text of the tab. */
final class StatusText {

    /** The attributes of the {@code Cluster} MBean that this class, {@link NodeRows} and {@link HealthRules} use. */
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
            "Jobs",
            "Schedules",
            "HealthChecks",
            "Rollout");

    private static final int MAX_PROBLEMS = 200;

    private StatusText() {}

    static Headline headline(Items status) {
        List<String> facts = new ArrayList<>();
        String rollout = status.textOr("Rollout", "");
        facts.add(status.number("NodesOnline") + " of " + status.number("NodesTotal") + " nodes online"
                + (rollout.isEmpty() ? "" : " (" + rollout + ")"));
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
        Map<String, String> lastRuns = new HashMap<>();
        status.rows("Schedules").forEach(run -> lastRuns.put(run.text("name"), lastRun(run)));
        return new ClusterView(
                status.text("TakenAt"),
                problems(status.rows("Problems")),
                new NodeRows(status).table(),
                Table.of(
                        "Leaderships",
                        List.of("Name", "Held by", "Since", "Candidates", "Problem"),
                        status.rows("Leaderships"),
                        StatusText::leadership,
                        leadership -> leadership.text("leader").isEmpty() ? Tone.WARN : Tone.GOOD),
                Table.of(
                        "Jobs",
                        List.of("Name", "State", "Schedule", "Last run", "Last success", "Next run", "Problem"),
                        status.rows("Jobs"),
                        job -> job(job, lastRuns.getOrDefault(job.text("name"), "")),
                        StatusText::jobTone),
                List.copyOf(events));
    }

    static String event(Items event) {
        return event.time("time") + "  " + event.text("severity") + "  " + event.text("message");
    }

    private static List<ProblemList.Entry> problems(List<Items> problems) {
        List<ProblemList.Entry> entries = new ArrayList<>();
        problems.stream().limit(MAX_PROBLEMS).map(StatusText::problem).forEach(entries::add);
        if (problems.size() > MAX_PROBLEMS) {
            entries.add(new ProblemList.Entry(
                    Tone.IDLE, (problems.size() - MAX_PROBLEMS) + " more problems are in the MBean Cluster."));
        }
        return List.copyOf(entries);
    }

    private static ProblemList.Entry problem(Items problem) {
        Tone tone = Tone.ofSeverity(problem.text("severity"));
        String subject = problem.text("subject").replaceFirst("^schedule ", "job ");
        String remedy = problem.text("remedy");
        return new ProblemList.Entry(
                tone,
                tone.mark(problem.text("severity").toUpperCase(Locale.ROOT)) + "  " + subject + ": "
                        + problem.text("message") + " [" + problem.text("code") + "]"
                        + (remedy.isEmpty() ? "" : "\n    Remedy: " + remedy));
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

    private static String lastRun(Items run) {
        return run.text("outcome") + " on " + run.text("node") + ", " + run.time("began");
    }

    private static Tone jobTone(Items job) {
        return switch (job.text("state")) {
            case "waiting", "running" -> Tone.GOOD;
            case "retrying", "paused", "unregistered" -> Tone.IDLE;
            default -> Tone.WARN;
        };
    }

    private static List<String> job(Items job, String lastRun) {
        return List.of(
                job.text("name"),
                jobTone(job).mark(job.text("state")),
                job.text("schedule"),
                lastRun,
                job.time("lastSuccess"),
                job.time("next"),
                job.text("problem"));
    }
}
