package io.arewealive.core.alerts;

import static io.arewealive.core.alerts.AlertRecords.NODES;

import io.arewealive.core.alerts.rules.AlertTracker;
import io.arewealive.core.alerts.rules.AlertWriter;
import io.arewealive.core.alerts.rules.Changes;
import io.arewealive.core.alerts.rules.DirectAlerts;
import io.arewealive.core.alerts.rules.EventCorrelator;
import io.arewealive.core.alerts.rules.LocalAlertState;
import io.arewealive.core.alerts.rules.NodeReports;
import io.arewealive.core.alerts.rules.ObservedProblems;
import io.arewealive.core.alerts.rules.OutageReport;
import io.arewealive.core.alerts.rules.OwnAlerts;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.alerts.rules.ReportedRestarts;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.core.problems.WriteFailures;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.event.Event;
import io.arewealive.kv.KvValue;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the alerting rules on one node. The controller has no thread of its own: one caller at a time calls
 * {@link #evaluate} once per {@link #INTERVAL}, and {@link #deliver} when a wake-up is requested.
 *
 * <p>Each node stores the problems that no other node can observe. One node, the {@link AlertWriter}, combines these
 * stored problems with the problems that it observes itself. The writer updates the alert log, and publishes an event
 * each time an alert is raised or cleared. Nodes that have a receiver deliver notifications based on the alert log and
 * the events.
 *
 * <p>A problem raises an alert only after it has lasted for a minimum time, called the hold time. Every node measures
 * how long its observed problems have lasted, so that the hold times do not start over when another node becomes the
 * writer.
 */
public final class AlertController {
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final int MAX_OPEN = 100;

    private final ControllerContext context;
    private final Supplier<ClusterStatus> source;
    private final Supplier<List<AlertReceiver>> receivers;
    private final AlertTracker ofCluster =
            new AlertTracker(policy -> policy.source() == AlertPolicy.Source.CLUSTER, MAX_OPEN, Duration.ZERO);
    private final OwnAlerts ofNode = new OwnAlerts();
    private final DirectAlerts direct = new DirectAlerts();
    private final AlertWrites writes = new AlertWrites();
    private final AlertStore store;
    private final Deliveries deliveries;
    private final AlertFile file;
    private final OutageReport outage;
    private LocalAlertState saved;
    private boolean isOutdated;
    private boolean isLeaving;
    private volatile List<Problem> problems = List.of();

    /**
     * Creates the controller.
     *
     * @param source returns the status with the problems that this node observes
     * @param receivers returns this node's current receivers
     * @param wake requests a call of {@link #deliver} soon; may be called on any thread
     */
    public AlertController(
            ControllerContext context,
            Supplier<ClusterStatus> source,
            Supplier<List<AlertReceiver>> receivers,
            AlertFile file,
            Runnable wake) {
        this.context = context;
        this.source = source;
        this.receivers = receivers;
        this.store = new AlertStore(context, wake);
        this.file = file;
        this.saved = file.read()
                .flatMap(text -> AlertRecords.LOCAL.find("", KvValue.of(text)))
                .orElse(LocalAlertState.NONE);
        this.outage = new OutageReport(saved.isRunning(), context.nanos().getAsLong());
        this.deliveries = new Deliveries(context, store, direct, saved, wake);
        saved.sent().ifPresent(direct::restore);
    }

    /** Returns the problems that prevent alerts from being stored or delivered. Thread-safe. */
    public List<Problem> problems() {
        return problems;
    }

    /** Raises and clears the alerts that are due, and then sends pending notifications. */
    public void evaluate() {
        NodeSnapshot snapshot = context.snapshot().get();
        ClusterStatus status = source.get();
        Duration hold = ReplicatedSettings.of(snapshot.settings()).notifyHold();
        long nanos = context.nanos().getAsLong();
        List<Problem> observed = new ArrayList<>(ReportedRestarts.removeFrom(status, snapshot.clusterEvents()));
        outage.find(status, snapshot.clusterEvents(), nanos, context.clusterTime())
                .ifPresent(observed::add);
        var now = new ObservedProblems(observed, hold, nanos, context.clusterTime());
        isOutdated = status.problems().stream().anyMatch(each -> each.code() == ProblemCode.STATUS_OUTDATED);
        direct.step(status, now, logEnd(snapshot), snapshot.isReportedByCluster());
        direct.findFalseAlarms(snapshot.status(), snapshot.clusterEvents(), hold);
        Optional<RecordSnapshot> records = currentRecords(snapshot);
        if (records.isEmpty() || !status.quorum()) {
            ofCluster.cannotTell();
            ofNode.cannotStore(now);
        } else if (!WriteFailures.isDelayed(status)) {
            // Update the alerts only while writes are not delayed. During a delay, the status omits the problems of
            // jobs, packages and other exclusive work. Those problems would then look resolved, although they may still
            // exist.
            storeOwnReports(records.get(), status, now);
            track(records.get(), status, now);
        }
        deliver();
    }

    /** Sends pending notifications. */
    public void deliver() {
        NodeSnapshot snapshot = context.snapshot().get();
        direct.noteQuorum(snapshot.status());
        List<AlertReceiver> current = receivers.get();
        boolean canWrite = snapshot.status().quorum() && !isOutdated && !WriteFailures.isDelayed(snapshot.status());
        deliveries.step(current, snapshot, currentRecords(snapshot), canWrite, isLeaving);
        save(deliveries.localState(outage.awaitsQuorum() || (!isLeaving && !current.isEmpty())));
        problems =
                Stream.concat(store.problem().stream(), deliveries.problems()).toList();
    }

    /**
     * Evaluates alerts on a node that is about to leave the cluster. Normally a node only stores reports of its own
     * problems, and the {@link AlertWriter} raises the alerts for these reports. A leaving node raises these alerts
     * itself, because its stored reports may be deleted together with its node table entry.
     *
     * @return true if a write or a message is pending; the caller should then call this method again when the write or
     *     the message has completed
     */
    public boolean evaluateBeforeLeaving() {
        isLeaving = true;
        evaluate();
        return store.isWriting() || deliveries.isSending();
    }

    private void save(LocalAlertState state) {
        if (!state.equals(saved)) {
            saved = state;
            file.write(AlertRecords.LOCAL.write(state).text());
        }
    }

    private Optional<RecordSnapshot> currentRecords(NodeSnapshot snapshot) {
        ClusterStatus status = snapshot.status();
        return snapshot.joined()
                        && status.quorum()
                        && status.synced()
                        && !isOutdated
                        && !WriteFailures.isStalled(status)
                ? Optional.of(context.records().snapshot()).filter(RecordSnapshot::isComplete)
                : Optional.empty();
    }

    private static String logEnd(NodeSnapshot snapshot) {
        List<Event> events = snapshot.clusterEvents();
        Instant last =
                events.isEmpty() ? Instant.EPOCH : events.get(events.size() - 1).time();
        return DirectAlerts.logEnd(last, snapshot.log().status().applied());
    }

    private void storeOwnReports(RecordSnapshot records, ClusterStatus status, ObservedProblems now) {
        NodeReports stored = AlertRecords.ofNode(records, status.viewerId());
        var next = new NodeReports(
                receivers.get().stream().map(AlertReceiver::id).toList(), ofNode.step(now, stored.reports()));
        if (!next.equals(stored)) {
            String id = status.viewerId().toString();
            store.write(NODES.key(id), new Change(NODES.writeAt(records.revision(NODES, id), id, next)));
        }
    }

    private void track(RecordSnapshot records, ClusterStatus status, ObservedProblems now) {
        // Include the reports of offline nodes, because nothing shows that their problems have been resolved.
        List<Report> held = status.nodes().stream()
                .flatMap(node -> AlertRecords.ofNode(records, node.id()).from(node).stream())
                .toList();
        // Read the events last, so that they are at least as recent as the problems.
        var earlier = new EventCorrelator(context.snapshot().get().clusterEvents());
        var packages = new PackageAlarms(records, status, now);
        Changes changes = ofCluster.step(
                now,
                held,
                AlertRecords.log(records).openReports(),
                each -> earlier.hasFailureEvent(each)
                        || earlier.hasUnresolvedFailure(each)
                        || packages.announces(each));
        if (AlertWriter.isViewer(status)) {
            write(records, status, earlier, changes, now);
        } else if (isLeaving) {
            List<Report> own = changes.raised().stream()
                    .filter(each -> each.node().equals(Optional.of(status.viewer()))
                            && !changes.cleared().containsKey(each.key()))
                    .toList();
            if (!own.isEmpty()) {
                write(records, status, earlier, new Changes(Map.of(), own), now);
            }
        }
    }

    private void write(
            RecordSnapshot records,
            ClusterStatus status,
            EventCorrelator earlier,
            Changes changes,
            ObservedProblems now) {
        store.write(AlertRecords.HEAD.key(""), writes.next(records, status, earlier, changes, now));
    }
}
