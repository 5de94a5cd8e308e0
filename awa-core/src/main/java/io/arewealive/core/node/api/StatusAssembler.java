package io.arewealive.core.node.api;

import io.arewealive.core.alerts.ShownProblems;
import io.arewealive.core.alerts.rules.AlertWriter;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.MajorityClock;
import io.arewealive.core.failover.jobs.JobEntries;
import io.arewealive.core.failover.jobs.JobProblems;
import io.arewealive.core.failover.jobs.JobRecords;
import io.arewealive.core.failover.jobs.JobSection;
import io.arewealive.core.failover.jobs.LostJobs;
import io.arewealive.core.failover.jobs.PacedJobs;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.failover.leadership.IdleHooks;
import io.arewealive.core.failover.leadership.LeaderTaskProblems;
import io.arewealive.core.failover.leadership.LeadershipView;
import io.arewealive.core.failover.leadership.VacantLeaderships;
import io.arewealive.core.failover.lock.OrphanedLocks;
import io.arewealive.core.fleet.handler.WorkerProgress;
import io.arewealive.core.fleet.registry.ServiceProblems;
import io.arewealive.core.fleet.registry.ServiceSection;
import io.arewealive.core.fleet.registry.UnreadableRecords;
import io.arewealive.core.packages.ColocatedPackages;
import io.arewealive.core.packages.PackageProblems;
import io.arewealive.core.packages.RecentOverlaps;
import io.arewealive.core.packages.rules.PackageSection;
import io.arewealive.core.problems.Mutes;
import io.arewealive.core.problems.WriteFailures;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.core.settings.HeapCheck;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.part.Registration;
import io.arewealive.spi.RemedyStyle;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the status that this node publishes. It combines the loop's snapshot with the problems that the loop cannot
 * report, such as problems of management interfaces and threads, or a loop that has not published for too long.
 * Thread-safe.
 */
public final class StatusAssembler {

    private final SnapshotHolder snapshots;
    private final Threads threads;
    private final RemedyStyle style;
    private final ReplicatedRecords records;
    private final ServiceSection services;
    private final VacantLeaderships vacancies;
    private final LostJobs lostJobs;
    private final PacedJobs pacedJobs = new PacedJobs();
    private final LostInstanceRows lostRows = new LostInstanceRows();
    private final Supplier<Instant> wall;
    private final HeapCheck heap = HeapCheck.ofProcess();
    private final Map<String, List<Problem>> byInterface = new ConcurrentHashMap<>();
    private final List<Supplier<List<Problem>>> frameworks = new CopyOnWriteArrayList<>();
    private volatile Supplier<List<Problem>> localProblems = List::of;
    private volatile Supplier<List<DriverStatus>> drivers = List::of;
    private volatile Supplier<Map<String, String>> scheduleConflicts = Map::of;
    private volatile AssembledStatus last = new AssembledStatus(null, List.of(), null);

    private final StatusCache<ClusterStatus> statusForRecords = new StatusCache<>((now, status) -> forRecords(status));
    private final StatusCache<List<LeadershipStatus>> leadershipRows =
            new StatusCache<>(StatusAssembler::leadershipRows);
    private final StatusCache<List<Problem>> leaderProblems = new StatusCache<>(this::leaderProblems);
    private final StatusCache<List<Problem>> orphanedLocks =
            new StatusCache<>((now, status) -> OrphanedLocks.of(now, status, wording(status)));
    private final StatusCache<List<Problem>> workerProblems =
            new StatusCache<>((now, status) -> WorkerProgress.problems(now));
    private final StatusCache<JobSnapshot> jobSnapshots =
            new StatusCache<>((now, status) -> JobEntries.snapshot(now, status, status.quorum()));
    private final StatusCache<Long> clockOffsetMillis =
            new StatusCache<>((now, status) -> MajorityClock.offsetMillis(status));

    /** The status that callers get. They rely on getting the same object while nothing changes. */
    private final StatusCache<ClusterStatus> shownStatus =
            new StatusCache<>((now, observed) -> ShownProblems.of(observed, now));

    /**
     * A cached status before and after problems and sections were added, so that the same object is returned while
     * nothing changes.
     */
    private record AssembledStatus(
            @Nullable ClusterStatus plain,
            List<Problem> added,
            @Nullable ClusterStatus shown) {}

    /**
     * Creates an assembler for one node.
     *
     * @param wall returns the current time, to detect expired records
     */
    public StatusAssembler(
            SnapshotHolder snapshots,
            ReplicatedRecords records,
            Threads threads,
            Supplier<Instant> wall,
            RemedyStyle style) {
        this.style = style;
        this.snapshots = snapshots;
        this.records = records;
        this.threads = threads;
        this.wall = wall;
        this.vacancies = new VacantLeaderships(threads::nowNanos);
        this.lostJobs = new LostJobs(() -> snapshots.latest().clusterEvents());
        this.services = new ServiceSection(wall);
    }

    /** Sets the sources of this node's driver statuses and of its schedule conflicts with other nodes. */
    public void setSources(Supplier<List<DriverStatus>> source, Supplier<Map<String, String>> conflicts) {
        drivers = source;
        scheduleConflicts = conflicts;
    }

    /** Sets the source of the problems of the packages, hooks and pools on this node. */
    public void setLocalProblems(Supplier<List<Problem>> source) {
        localProblems = source;
    }

    Registration addProblemSource(Supplier<List<Problem>> source) {
        frameworks.add(source);
        return () -> frameworks.remove(source);
    }

    public void setProblems(String who, List<Problem> problems) {
        byInterface.put(who, List.copyOf(problems));
    }

    /** Returns the status that views show according to the latest snapshot. It also lists the lost instances. */
    public ClusterStatus status() {
        NodeSnapshot snapshot = snapshots.latest();
        return lostRows.addTo(shown(snapshot.status(), ofAge()), snapshot.lostInstances());
    }

    /** Like {@link #status}, but lists only the nodes in the node table. Use it for all decisions. */
    public ClusterStatus statusOfMembers() {
        return shown(snapshots.latest().status(), ofAge());
    }

    /** Completes a status that the loop has just returned. */
    public ClusterStatus assemble(ClusterStatus answered) {
        return lostRows.addTo(
                shown(answered, new ArrayList<>()), snapshots.latest().lostInstances());
    }

    /**
     * Returns the status from which alerts are evaluated, including the problems that this node observes. Computing the
     * status of jobs is expensive, so jobs are included only if this node is the {@link AlertWriter}. Must not be
     * called concurrently.
     */
    public ClusterStatus forAlerts() {
        ClusterStatus status = snapshots.latest().status();
        List<Problem> added = ofAge();
        Sections sections = sections(
                status,
                added,
                now -> AlertWriter.isViewer(status)
                        ? pacedJobs.get(() -> jobs(now, statusForRecords.get(now, status)), threads.nowNanos())
                        : PacedJobs.Result.EMPTY);
        return with(status, added).with(sections);
    }

    private List<Problem> ofAge() {
        List<Problem> problems = new ArrayList<>();
        Duration age = snapshots.age();
        if (age.compareTo(LocalState.MAX_STATUS_AGE) >= 0) {
            problems.add(outdated(snapshots.latest().status().viewer(), age));
        }
        return problems;
    }

    private ClusterStatus shown(ClusterStatus status, List<Problem> added) {
        Sections sections = sections(status, added, now -> jobs(now, statusForRecords.get(now, status)));
        ClusterStatus observed = assemble(status, added, sections);
        return shownStatus.get(records.snapshot(), observed);
    }

    private static Problem outdated(String viewer, Duration age) {
        return new Problem(
                ProblemCode.STATUS_OUTDATED,
                Severity.CRITICAL,
                viewer,
                "this status is " + age.toSeconds() + " s old: " + viewer
                        + " is blocked, and later changes are unknown",
                "check the end of its log and the load of its host; restart it if it does not recover by itself");
    }

    private static Problem tooLarge(String viewer, String why, Wording wording) {
        return new Problem(
                ProblemCode.HEAP_TOO_SMALL,
                Severity.WARNING,
                viewer,
                "the key-value store may grow larger than this node's heap can hold: awa.kv.max-bytes " + why,
                "reduce it with " + wording.name(Remedies.changeSetting(ReplicatedSettings.KV_BYTES))
                        + ", or increase the heap at the next startup of " + viewer);
    }

    /** Returns the sections of the status, and adds their problems to {@code added}. */
    private Sections sections(
            ClusterStatus status, List<Problem> added, Function<RecordSnapshot, PacedJobs.Result> jobSource) {
        byInterface.values().forEach(added::addAll);
        Wording wording = wording(status);
        heap.refusal(snapshots.latest().settings(), wording)
                .ifPresent(why -> added.add(tooLarge(status.viewer(), why, wording)));
        added.addAll(threads.problems());
        frameworks.forEach(source -> added.addAll(part("the application", List.of(), added, source)));
        RecordSnapshot now = records.snapshot();
        ClusterStatus ofRecords = statusForRecords.get(now, status);
        List<LeadershipStatus> leaderships =
                part("leaderships", List.of(), added, () -> leaderships(now, ofRecords, added));
        List<DriverStatus> driverStatuses = part("hooks", List.of(), added, () -> drivers(added));
        PacedJobs.Result jobs = part("schedules", PacedJobs.Result.EMPTY, added, () -> jobSource.apply(now));
        added.addAll(jobs.problems());
        added.addAll(JobProblems.ofConflicts(scheduleConflicts.get()));
        List<PackageStatus> packages =
                part("packages", List.of(), added, () -> packages(now, leaderships, ofRecords, added));
        added.addAll(part("locks", List.of(), added, () -> orphanedLocks.get(now, ofRecords)));
        added.addAll(part("workers", List.of(), added, () -> workerProblems.get(now, status)));
        Sections withServices = part("services", status.sections(), added, () -> withServices(now, status, added));
        return jobs.section()
                .addTo(withServices)
                .with(Section.LEADERSHIPS, leaderships)
                .with(Section.DRIVERS, driverStatuses)
                .with(Section.PACKAGES, packages);
    }

    /**
     * Returns the status to use when interpreting the replicated records of exclusive work, such as jobs and packages.
     * If writes are stalled or this node's log is not writable, this node's records become outdated, just as they do
     * without a quorum. The result is then a copy of the status with the quorum flag set to false.
     *
     * <p>The copy is never published, because the quorum flag also controls fencing, readiness and whether this node
     * claims work.
     */
    private static ClusterStatus forRecords(ClusterStatus status) {
        if (!WriteFailures.hasOutdatedRecords(status)) {
            return status;
        }
        return new ClusterStatus(
                status.cluster(),
                status.takenAt(),
                status.viewer(),
                status.viewerId(),
                status.version(),
                status.hash(),
                status.synced(),
                false,
                status.leader(),
                status.term(),
                status.epoch(),
                status.voters(),
                status.security(),
                status.nodes(),
                status.problems(),
                status.sections());
    }

    @SuppressWarnings("ReferenceEquality") // identity is sufficient, and comparing two statuses is slow
    private ClusterStatus assemble(ClusterStatus status, List<Problem> added, Sections sections) {
        if (added.isEmpty() && sections.equals(status.sections())) {
            return status;
        }
        AssembledStatus previous = last;
        if (previous.plain() == status
                && previous.shown() != null
                && previous.added().equals(added)
                && previous.shown().sections().equals(sections)) {
            return previous.shown();
        }
        ClusterStatus shown = with(status, added).with(sections);
        last = new AssembledStatus(status, added, shown);
        return shown;
    }

    /**
     * Returns a {@link Wording} that phrases remedies as if the cluster had a quorum. It is used for problems whose
     * text is not updated when the quorum is lost or regained.
     */
    public Wording wording() {
        return new Wording(style, true);
    }

    private Wording wording(ClusterStatus status) {
        return new Wording(style, status.quorum());
    }

    /**
     * Computes one part of the status. If the computation fails, returns the fallback and adds a problem to
     * {@code added}. That problem is critical, because the missing part could be hiding a critical problem.
     */
    private <T> T part(String name, T fallback, List<Problem> added, Supplier<T> source) {
        try {
            return source.get();
        } catch (RuntimeException e) {
            threads.failed("the status of " + name, e);
            added.add(new Problem(
                    ProblemCode.STATUS_INCOMPLETE,
                    Severity.CRITICAL,
                    threads.node(),
                    "the status of " + name + " is unknown: " + e,
                    "the log of " + threads.node() + " contains the stack trace; report it"));
            return fallback;
        }
    }

    private List<LeadershipStatus> leaderships(RecordSnapshot now, ClusterStatus status, List<Problem> added) {
        List<LeadershipStatus> leaderships = leadershipRows.get(now, status);
        added.addAll(vacancies.problems(status, leaderships, PackageSection::isOfPackage, now, wording(status)));
        added.addAll(leaderProblems.get(now, status));
        return leaderships;
    }

    private static List<LeadershipStatus> leadershipRows(RecordSnapshot now, ClusterStatus status) {
        LeadershipView view = WriteFailures.hasOutdatedRecords(status)
                ? LeadershipView.ofOutdated(now, status)
                : LeadershipView.of(now, status);
        return ColocatedPackages.next(now, view.withNext());
    }

    private List<Problem> leaderProblems(RecordSnapshot now, ClusterStatus status) {
        List<Problem> problems =
                new ArrayList<>(LeaderTaskProblems.of(now, status, PackageSection::isOfPackage, wording(status)));
        problems.addAll(IdleHooks.of(now, status));
        return problems;
    }

    private List<DriverStatus> drivers(List<Problem> added) {
        List<DriverStatus> driverStatuses = drivers.get();
        added.addAll(localProblems.get());
        return driverStatuses;
    }

    private PacedJobs.Result jobs(RecordSnapshot now, ClusterStatus status) {
        JobSection jobs = JobRecords.existIn(now)
                ? JobSection.of(jobSnapshots.get(now, status), clusterTime(now, status))
                : JobSection.EMPTY;
        return new PacedJobs.Result(jobs, JobProblems.of(jobs, now, lostJobs, wording(status)));
    }

    private List<PackageStatus> packages(
            RecordSnapshot now, List<LeadershipStatus> leaderships, ClusterStatus status, List<Problem> added) {
        List<PackageStatus> packages = PackageSection.read(now, leaderships, status);
        if (packages.isEmpty()) {
            return packages;
        }
        added.addAll(PackageProblems.of(packages, now, status, wording(status)));
        added.addAll(RecentOverlaps.of(packages, snapshots.latest().clusterEvents(), added, clusterTime(now, status)));
        return packages;
    }

    private Instant clusterTime(RecordSnapshot now, ClusterStatus status) {
        return wall.get().plusMillis(clockOffsetMillis.get(now, status));
    }

    private Sections withServices(RecordSnapshot now, ClusterStatus status, List<Problem> added) {
        Sections withServices = services.addTo(status.sections(), now, status);
        added.addAll(ServiceProblems.of(withServices, services, wall.get(), wording(status)));
        added.addAll(services.differences());
        added.addAll(UnreadableRecords.of(now).problems(wording(status)));
        return withServices;
    }

    private ClusterStatus with(ClusterStatus status, List<Problem> added) {
        List<Problem> problems = new ArrayList<>(status.problems());
        RecordSnapshot now = records.snapshot();
        problems.replaceAll(each -> PackageProblems.explainFenced(each, now, status));
        problems.removeIf(each -> PackageProblems.isOfDeletedPackage(each, now));
        problems.addAll(added);
        problems.replaceAll(Mutes.of(status.viewer(), status.nodes(), problems)::apply);
        problems.sort(Comparator.comparing(Problem::severity).reversed());
        return status.with(status.nodes(), problems);
    }
}
