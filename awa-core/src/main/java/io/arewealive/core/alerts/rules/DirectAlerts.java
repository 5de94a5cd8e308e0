package io.arewealive.core.alerts.rules;

import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.core.problems.Mutes;
import io.arewealive.event.Event;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the direct alerts. A direct alert is an alert that a node sends straight to its receivers because the node
 * cannot store alerts. This happens when the node has no quorum or writes are stalled.
 *
 * <p>Any other problem at that time is a cause or a consequence of the lost quorum or the stall. The node therefore
 * raises a single alert, which names the cause. Not thread-safe.
 */
public final class DirectAlerts {
    private static final int MAX_CAUSES = 2;

    private final AlertTracker tracker =
            new AlertTracker(policy -> policy.source() == AlertPolicy.Source.DIRECT, Integer.MAX_VALUE, Duration.ZERO);
    private AlertLog log = AlertLog.EMPTY;
    private boolean hasHadQuorum;

    /** Whether the database has been unavailable since this node last had a quorum. */
    private boolean hasLostDatabase;

    private String lastSharedId = "";
    private final Set<NodeId> observers = new HashSet<>();
    /**
     * For each quorum-loss alert, the number of the latest cluster event at the time the alert was raised, by alert id.
     */
    private final Map<String, Long> lastEvents = new HashMap<>();

    private final Set<String> falseAlarms = new HashSet<>();
    private boolean isRestored;

    /**
     * Restores an open alert that this node's previous process has sent. The alert stays open at least until this node
     * has a quorum.
     */
    public void restore(Alert alert) {
        log = new AlertLog(1, 0, List.of(new Alert(alert.id(), 1, alert.report(), Optional.empty())));
        isRestored = true;
    }

    /**
     * Identifies false alarms: quorum losses that only this node observed, while the other nodes kept the quorum. Call
     * this after each {@link #step}.
     */
    public void findFalseAlarms(ClusterStatus status, List<Event> events, Duration hold) {
        Set<String> ids = log.alerts().stream().map(Alert::id).collect(Collectors.toSet());
        lastEvents.keySet().retainAll(ids);
        falseAlarms.retainAll(ids);
        for (Alert alert : log.alerts()) {
            if (alert.isOpen() && alert.isQuorumLoss()) {
                lastEvents.putIfAbsent(
                        alert.id(),
                        events.isEmpty() ? 0 : events.get(events.size() - 1).number());
            } else if (status.synced()) {
                Long lastEvent = lastEvents.remove(alert.id());
                if (lastEvent != null && QuorumGaps.wasOnlyPartitioned(status.viewerId(), lastEvent, events, hold)) {
                    falseAlarms.add(alert.id());
                }
            }
        }
    }

    /**
     * Returns the direct alerts, together with the facts that decide whether this node sends them to one receiver.
     *
     * @param sendersBefore the online nodes that have that receiver and rank before this node
     */
    public DirectDelivery.Input inputFor(List<NodeId> sendersBefore, boolean hasQuorum) {
        // This node sends the alerts, unless a higher-ranked node also observed the problem behind the latest alert. A
        // higher-ranked node that joined later does not count, because it does not know about the alert.
        boolean isFirst = sendersBefore.stream().noneMatch(observers::contains);
        return new DirectDelivery.Input(
                log, isFirst, hasQuorum ? new HashSet<>(lastEvents.keySet()) : Set.of(), new HashSet<>(falseAlarms));
    }

    /**
     * Raises or clears direct alerts based on the status.
     *
     * @param logEnd an identifier for the end of the replicated log as this node has applied it. Nodes that lose the
     *     quorum together compute the same identifier, and therefore the same alert id
     * @param isReportedByCluster whether the cluster has a quorum without this node, and raises its own alert about
     *     this node
     */
    public void step(ClusterStatus status, ObservedProblems now, String logEnd, boolean isReportedByCluster) {
        noteQuorum(status);
        if (isRestored && !hasHadQuorum) {
            return;
        }
        hasLostDatabase = !status.quorum()
                && (hasLostDatabase
                        || now.problems().stream().anyMatch(each -> each.code() == ProblemCode.DATABASE_UNAVAILABLE));
        Duration usual = hasLostDatabase ? AlertPolicy.holdWithoutDatabase(now.notifyHold()) : now.notifyHold();
        // Use a longer hold time, which is how long a problem must last to raise an alert, until this node has had its
        // first quorum. A starting node must wait for the other nodes, for example after a power failure.
        Duration hold = hasHadQuorum ? usual : AlertPolicy.Hold.RESTART.with(usual);
        var observation = new ObservedProblems(
                problems(status, now.problems(), isReportedByCluster), hold, now.nanos(), now.time());
        Changes changes = tracker.step(observation, List.of(), log.openReports(), any -> true);
        if (!changes.raised().isEmpty()) {
            observers.clear();
            if (changes.raised().stream().allMatch(DirectAlerts::isObservedByOthers)) {
                online(status).forEach(node -> observers.add(node.id()));
            }
        }
        log = log.with(changes, now.time(), number -> newId(logEnd, now.time(), number))
                .pruned(0, now.time());
    }

    /**
     * Returns true if the other nodes notice this problem too. They notice a lost quorum or a write stall, because they
     * have the same problem or find this node offline. They do not notice that the store has refused an alert, because
     * only the node that writes the alerts sees the refusal.
     */
    private static boolean isObservedByOthers(Report report) {
        return report.key().code() == ProblemCode.NO_QUORUM;
    }

    /**
     * Records whether the status has a quorum. Also called between steps, so that a new node's brief first quorum is
     * not missed.
     */
    public void noteQuorum(ClusterStatus status) {
        hasHadQuorum |= status.quorum();
    }

    private String newId(String logEnd, Instant now, long number) {
        boolean isShared = hasHadQuorum && !logEnd.equals(lastSharedId);
        lastSharedId = logEnd;
        return isShared ? logEnd : Alert.stamp(now) + "-d" + number;
    }

    /**
     * Returns an identifier for the end of the replicated log. All nodes that have applied the log up to the same point
     * get the same identifier.
     */
    public static String logEnd(Instant lastEvent, long applied) {
        return Alert.stamp(lastEvent) + "-q" + applied;
    }

    private List<Problem> problems(ClusterStatus status, List<Problem> all, boolean isReportedByCluster) {
        List<Problem> problems = new ArrayList<>(all);
        boolean isOpen = log.openReports().stream().anyMatch(DirectAlerts::isObservedByOthers);
        if (isOpen && !Mutes.hasClusterWindow(status.problems())) {
            problems.replaceAll(DirectAlerts::delayAsStall);
        }
        if (!status.quorum()) {
            problems.removeIf(each -> each.code() == ProblemCode.NO_QUORUM);
            missingQuorum(status, all, isReportedByCluster).ifPresent(problems::add);
        }
        return problems;
    }

    /**
     * Makes a {@code WRITES_STALLED} problem critical. The problem has a lower severity while writes are only delayed.
     * With the critical severity, the alert for a lost quorum stays open if the quorum returns but no write completes.
     */
    private static Problem delayAsStall(Problem problem) {
        return problem.code() == ProblemCode.WRITES_STALLED
                ? new Problem(problem.code(), Severity.CRITICAL, problem.subject(), problem.message(), problem.remedy())
                : problem;
    }

    private static Optional<Problem> missingQuorum(
            ClusterStatus status, List<Problem> all, boolean isReportedByCluster) {
        List<Problem> causes = Stream.concat(
                        all.stream().filter(each -> each.code() == ProblemCode.NO_QUORUM),
                        all.stream().filter(each -> AlertPolicy.explainsMissingQuorum(each.code())))
                .limit(MAX_CAUSES)
                .toList();
        if (causes.isEmpty()) {
            return Optional.empty();
        }
        boolean isMuted =
                isReportedByCluster || causes.get(0).severity() == Severity.INFO || isAloneInMaintenance(status);
        return Optional.of(new Problem(
                ProblemCode.NO_QUORUM,
                isMuted ? Severity.INFO : Severity.CRITICAL,
                "cluster",
                "on " + status.viewer() + ": "
                        + causes.stream().map(cause -> describe(cause, status)).collect(Collectors.joining("; ")),
                causes.get(causes.size() - 1).remedy()));
    }

    /**
     * Returns the message for a cause of a missing quorum. Adds the node name for another node's disk problem, because
     * that message does not name the node.
     */
    private static String describe(Problem cause, ClusterStatus status) {
        boolean isOfOtherNode =
                cause.code() == ProblemCode.LOG_NOT_WRITABLE && !cause.subject().equals(status.viewer());
        return isOfOtherNode ? "no quorum without " + cause.subject() + ": " + cause.message() : cause.message();
    }

    /**
     * Returns true if this node is in maintenance and sees no other node online. This node's direct alert is then
     * muted, because network maintenance can partition a node. If the other nodes have lost the quorum too, they report
     * the loss themselves.
     */
    private static boolean isAloneInMaintenance(ClusterStatus status) {
        List<NodeStatus> online = online(status).toList();
        return online.size() == 1 && online.get(0).maintenance().isPresent();
    }

    private static Stream<NodeStatus> online(ClusterStatus status) {
        return status.nodes().stream().filter(node -> node.state() == NodeState.ONLINE);
    }

    public AlertLog log() {
        return log;
    }
}
