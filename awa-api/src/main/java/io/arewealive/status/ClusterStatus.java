package io.arewealive.status;

import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeId;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable snapshot of the cluster's status, as observed by one node (the reporting node).
 *
 * <pre>{@code
 * ClusterStatus status = awa.status();
 * System.out.println(status.summary().online() + " of " + status.summary().total() + " nodes online");
 * status.problems().forEach(problem -> System.out.println(problem.message() + "; " + problem.remedy()));
 * }</pre>
 *
 * <p>The status is available with or without a quorum; {@link #quorum()} tells which is the case.
 *
 * @param cluster the name of the cluster
 * @param takenAt when this status was created, by the reporting node's clock
 * @param viewer the name of the reporting node
 * @param viewerId the id of the reporting node
 * @param version the version of the node table on the reporting node
 * @param hash the hash of the change list on the reporting node
 * @param synced whether the reporting node has caught up with a live Raft leader since startup and still follows one
 * @param quorum whether the reporting node knows a leader that a majority of the voters follows
 * @param leader the name of the Raft leader, if known
 * @param term the current Raft term
 * @param epoch starts at 1 and increases by one with each forced recovery without a quorum ({@code awa recover --force})
 * @param voters the names of the voters
 * @param security {@code loopback}, {@code tls} or {@code insecure}
 * @param nodes all nodes in the node table, by name
 * @param problems the current problems and their remedies, most severe first
 * @param sections the other lists: leaderships, scheduled jobs, services and so on
 */
public record ClusterStatus(
        String cluster,
        Instant takenAt,
        String viewer,
        NodeId viewerId,
        long version,
        ChangeHash hash,
        boolean synced,
        boolean quorum,
        Optional<String> leader,
        long term,
        long epoch,
        List<String> voters,
        String security,
        List<NodeStatus> nodes,
        List<Problem> problems,
        Sections sections) {

    /**
     * The columns of this record. Nodes, problems and sections have no columns, so they are empty in a status that is read from columns.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<ClusterStatus> COLUMNS = new Columns<>(
            "ClusterStatus",
            "The status of the cluster as observed by one node at one moment.",
            List.of(
                    Column.text("name", "Name of the cluster.", ClusterStatus::cluster),
                    Column.text("viewer", "Name of the reporting node.", ClusterStatus::viewer),
                    Column.text(
                            "nodeId",
                            "Id of the reporting node, a UUID.",
                            status -> status.viewerId().toString()),
                    Column.time(
                            "takenAt",
                            "When this status was created, by the reporting node's clock.",
                            ClusterStatus::takenAt),
                    Column.number(
                            "tableVersion",
                            "changes",
                            "Version of the node table on the reporting node: the number of changes applied to it.",
                            ClusterStatus::version),
                    Column.text(
                            "hash",
                            "Hash of the change list on the reporting node; equal versions and hashes mean equal"
                                    + " node tables.",
                            status -> status.hash().toString()),
                    Column.flag(
                            "synced",
                            "Whether the reporting node has caught up with a live Raft leader since"
                                    + " startup and still follows one.",
                            ClusterStatus::synced),
                    Column.flag(
                            "quorum",
                            "Whether the reporting node knows a leader that a majority of the voters follows;"
                                    + " without a quorum, nothing can be changed.",
                            ClusterStatus::quorum),
                    Column.text(
                            "leader",
                            "Name of the leader of the replicated log; empty if none is known.",
                            status -> status.leader().orElse("")),
                    Column.number(
                            "term",
                            "terms",
                            "Term of the replicated log; it increases with every election.",
                            ClusterStatus::term),
                    Column.number(
                            "epoch",
                            "epochs",
                            "Starts at 1 and increases by one with each forced recovery without a quorum (awa"
                                    + " recover --force).",
                            ClusterStatus::epoch),
                    Column.texts("voters", "Names of the voters, which form the quorum.", ClusterStatus::voters),
                    Column.text(
                            "security",
                            "How the nodes authenticate each other: loopback, tls or insecure.",
                            ClusterStatus::security),
                    Column.word(
                            "severity",
                            "Highest severity among the problems: info, warning or critical.",
                            ClusterStatus::severity),
                    Column.text(
                            "master",
                            "Name of the node that is the cluster's master; empty if none is known.",
                            status -> status.master()
                                    .flatMap(LeadershipStatus::leader)
                                    .orElse("")),
                    Column.maybeNumber(
                            "masterToken",
                            "lease number",
                            "Fencing token of the master. Every later master has a greater token.",
                            status ->
                                    status.master().map(LeadershipStatus::token).orElseGet(OptionalLong::empty))),
            row -> new ClusterStatus(
                    row.text("name"),
                    row.time("takenAt"),
                    row.text("viewer"),
                    NodeId.parse(row.text("nodeId")),
                    row.number("tableVersion"),
                    ChangeHash.parse(row.text("hash")),
                    row.flag("synced"),
                    row.flag("quorum"),
                    Optional.of(row.text("leader")).filter(leader -> !leader.isEmpty()),
                    row.number("term"),
                    row.number("epoch"),
                    row.texts("voters"),
                    row.text("security"),
                    List.of(),
                    List.of(),
                    Sections.EMPTY));

    /** Copies the lists. */
    public ClusterStatus {
        voters = List.copyOf(voters);
        nodes = List.copyOf(nodes);
        problems = List.copyOf(problems);
    }

    /** Returns a copy in which the rows of one section are replaced. */
    public <T> ClusterStatus with(Section<T> section, List<T> rows) {
        return with(sections.with(section, rows));
    }

    /** Returns a copy in which all sections are replaced. */
    public ClusterStatus with(Sections newSections) {
        return new ClusterStatus(
                cluster,
                takenAt,
                viewer,
                viewerId,
                version,
                hash,
                synced,
                quorum,
                leader,
                term,
                epoch,
                voters,
                security,
                nodes,
                problems,
                newSections);
    }

    /** Returns the leaderships, by name. */
    public List<LeadershipStatus> leaderships() {
        return sections.of(Section.LEADERSHIPS);
    }

    /** Returns the scheduled jobs, by name. Their recent runs are in {@link Section#RUNS}. */
    public List<JobStatus> jobs() {
        return sections.of(Section.JOBS);
    }

    /**
     * Returns each job's last run if that run failed or has an unknown outcome. Omits runs that will be repeated, and
     * jobs that are paused or unregistered.
     */
    public List<ScheduleStatus> failedRuns() {
        Set<String> healthy = jobs().stream()
                .filter(job -> job.state().isHealthy())
                .map(JobStatus::name)
                .collect(Collectors.toSet());
        return schedules().stream()
                .filter(run -> !run.isHealthy() && !healthy.contains(run.name()))
                .toList();
    }

    /**
     * Returns the names of the jobs that have failed or were lost and have not succeeded since, unless they are paused
     * or unregistered. A run that still has retries left does not count as failed, except while the whole cluster is in
     * maintenance.
     */
    public Set<String> failingJobs() {
        // Ignore a retrying job whose problem is only information: it has no earlier failure. A cluster window mutes
        // all job problems to information, so the severity does not tell the two cases apart then.
        boolean isMuted = problems.stream()
                .anyMatch(problem -> problem.code() == ProblemCode.MAINTENANCE
                        && problem.subject().equals("cluster"));
        Set<String> retrying = jobs().stream()
                .filter(job -> !isMuted && job.state() == JobState.RETRYING)
                .map(job -> "schedule " + job.name())
                .collect(Collectors.toSet());
        Set<String> subjects = problems.stream()
                .filter(problem -> problem.code() == ProblemCode.JOB_FAILED || problem.code() == ProblemCode.JOB_LOST)
                .filter(problem -> problem.severity() != Severity.INFO || !retrying.contains(problem.subject()))
                .map(Problem::subject)
                .collect(Collectors.toSet());
        return Stream.concat(
                        failedRuns().stream().map(ScheduleStatus::name),
                        jobs().stream().map(JobStatus::name).filter(name -> subjects.contains("schedule " + name)))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the last run of each scheduled job, by name. */
    public List<ScheduleStatus> schedules() {
        return sections.of(Section.SCHEDULES);
    }

    /** Returns the leadership of the cluster's master; empty if it has never had a leader or candidate. */
    public Optional<LeadershipStatus> master() {
        return leaderships().stream()
                .filter(each -> each.name().equals(LeadershipStatus.MASTER))
                .findFirst();
    }

    /** Returns a copy with these nodes and problems. */
    public ClusterStatus with(List<NodeStatus> newNodes, List<Problem> newProblems) {
        return new ClusterStatus(
                cluster,
                takenAt,
                viewer,
                viewerId,
                version,
                hash,
                synced,
                quorum,
                leader,
                term,
                epoch,
                voters,
                security,
                newNodes,
                newProblems,
                sections);
    }

    /** Returns why the reporting node cannot run jobs and leader tasks, with remedies; empty if it can. */
    public Optional<String> idleReason() {
        List<String> subjects = List.of("discovery", "witness", viewer, "cluster");
        String causes = problems.stream()
                .filter(problem -> problem.severity() != Severity.INFO && subjects.contains(problem.subject()))
                .sorted(Comparator.comparing(problem -> subjects.indexOf(problem.subject())))
                .limit(2)
                .map(problem -> problem.message() + " (" + problem.remedy() + ")")
                .collect(Collectors.joining("; "));
        String general = quorum ? "it has not caught up with the cluster" : "there is no quorum";
        return quorum && synced ? Optional.empty() : Optional.of(causes.isEmpty() ? general : causes);
    }

    /** Returns the number of nodes in each state. */
    public Summary summary() {
        return Summary.of(nodes);
    }

    /** Returns the highest severity among the problems; {@link Severity#INFO} if there is none. */
    public Severity severity() {
        return problems.stream().map(Problem::severity).reduce(Severity.INFO, (a, b) -> a.compareTo(b) >= 0 ? a : b);
    }
}
