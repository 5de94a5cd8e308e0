package io.arewealive.core.node.settings;

import io.arewealive.ask.Answer;
import io.arewealive.ask.Requests;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.node.api.CoreSettings;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Role;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Applies the cluster-wide settings that a release of the application has changed, once all instances have the new
 * values. This is called adoption. A cluster that is stored in a database persists across releases, so without adoption
 * the cluster would keep the settings of the first release forever. Clusters without a database adopt only
 * {@linkplain ReleaseValues two settings}.
 *
 * <p>The {@link ReleaseValues#AGREED} record holds the last values on which all instances agreed. While the Raft
 * leader's configuration differs from this record, the leader asks all nodes for their values whenever the set of nodes
 * changes. The leader stores the changed settings first and updates the record last, so that another leader can
 * complete an interrupted adoption.
 */
public final class SettingsAdoption implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final String TOPIC = "awa.release-settings";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The nodes are asked again after this time, because a node may have restarted unnoticed. */
    private static final long REPEAT_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final Threads threads;
    private final AwaConfig config;
    private final ReleaseValues own;
    private final boolean hasChangeable;
    private final LeaseTimes leases;
    private final SnapshotHolder snapshots;
    private final Requests requests;
    private final CoreSettings settings;
    private final ElasticExecutor executor;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private volatile List<NodeId> compared = List.of();
    private volatile long repeatNanos;

    /**
     * The revision of the {@link ReleaseValues#AGREED} record at which this node last found nothing to adopt; -1 if
     * that has not happened yet. The comparison is skipped while the record has this revision.
     */
    private volatile long settledRevision = -1;

    public SettingsAdoption(
            Threads threads,
            AwaConfig config,
            LeaseTimes leases,
            SnapshotHolder snapshots,
            Requests requests,
            CoreSettings settings) {
        this.threads = threads;
        this.config = config;
        this.own = ReleaseValues.of(config);
        this.hasChangeable = !own.changeable().values().isEmpty();
        this.leases = leases;
        this.snapshots = snapshots;
        this.requests = requests;
        this.settings = settings;
        this.executor = new ElasticExecutor(threads.factory("awa-release-" + threads.node()), 1, 1);
        requests.handle(
                TOPIC, (from, request) -> ReleaseValues.AGREED.write(own).text().getBytes(StandardCharsets.UTF_8));
    }

    /** Called by the loop with each snapshot. Does not block. */
    public void snapshotChanged() {
        NodeSnapshot snapshot = snapshots.latest();
        if (!isResponsible(snapshot) || revision(agreedEntry()) == settledRevision) {
            return;
        }
        List<NodeStatus> nodes = snapshot.status().nodes().stream()
                .filter(SettingsAdoption::isInstance)
                .toList();
        if (!nodes.stream().allMatch(SettingsAdoption::canAnswer)) {
            compared = List.of();
            return;
        }
        boolean isDue = !ids(nodes).equals(compared) || threads.nowNanos() - repeatNanos >= 0;
        if (isDue && !isBusy.getAndSet(true)) {
            try {
                executor.execute(() -> run(nodes));
            } catch (RejectedExecutionException e) {
                isBusy.set(false); // the node is closed
            }
        }
    }

    private boolean isResponsible(NodeSnapshot snapshot) {
        ClusterStatus status = snapshot.status();
        boolean isUndecided = leases.isUndecided(snapshot);
        boolean isLeader = status.leader().equals(Optional.of(status.viewer()));
        return snapshot.joined()
                && status.quorum()
                && (own.hasDatabase() ? isLeader : isUndecided || (isLeader && hasChangeable));
    }

    /**
     * Returns true if a node's configuration takes part in the comparison. This excludes witnesses, ephemeral nodes
     * that have left, and rows that an operator has added for future nodes, which have no configuration.
     */
    private static boolean isInstance(NodeStatus node) {
        return node.role() != Role.WITNESS
                && node.state() != (node.lifetime() == Lifetime.EPHEMERAL ? NodeState.LEFT : NodeState.UNKNOWN);
    }

    private static boolean canAnswer(NodeStatus node) {
        return node.state() == NodeState.ONLINE;
    }

    private void run(List<NodeStatus> nodes) {
        try {
            compared = ids(nodes);
            repeatNanos = threads.nowNanos() + RETRY_NANOS;
            if (compare(nodes)) {
                repeatNanos = threads.nowNanos() + REPEAT_NANOS;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            isBusy.set(false);
        }
    }

    /**
     * Compares the configurations of the nodes, and adopts the changed values that all nodes have. Returns false if the
     * comparison must be retried.
     */
    private boolean compare(List<NodeStatus> nodes) throws InterruptedException {
        Optional<KvEntry> entry = agreedEntry();
        Optional<ReleaseValues> previous = entry.flatMap(each -> ReleaseValues.AGREED.find("", each.value()))
                .filter(each -> each.hasDatabase() == own.hasDatabase());
        ReleaseValues stated = entry.isPresent() ? own.changeable() : own;
        boolean isOfDatabase = !own.hasDatabase() && entry.isPresent() && previous.isEmpty();
        if (isOfDatabase || previous.filter(stated::isPartOf).isPresent()) {
            settledRevision = revision(entry);
            return true;
        }
        List<ReleaseValues> answers = ask(nodes);
        if (answers.size() < nodes.size()) {
            return false;
        }
        answers.removeIf(each -> own.hasDatabase() && !each.hasDatabase());
        ReleaseValues before = previous.orElseGet(
                () -> ReleaseValues.assumed(answers, snapshots.latest().settings()));
        ReleaseValues agreed = stated.agreedWith(answers, before);
        if (previous.equals(Optional.of(agreed))) {
            return true;
        }
        Set<String> changed = new TreeSet<>(agreed.changedSince(before));
        if (!own.hasDatabase() && !leases.usesOwnLease(snapshots.latest())) {
            changed.remove(LeaseTimes.KEY);
        }
        if (!adopt(changed)) {
            return false;
        }
        var write = new Command.Write(ReleaseValues.AGREED.writeAt(revision(entry), "", agreed));
        return settings.commands()
                .submit(settings.newCommandId(), write, TIMEOUT)
                .isDone();
    }

    private List<ReleaseValues> ask(List<NodeStatus> nodes) throws InterruptedException {
        List<ReleaseValues> answers = new ArrayList<>();
        for (Answer answer : requests.send(TOPIC, new byte[0], TIMEOUT)) {
            if (answer instanceof Answer.Given given
                    && nodes.stream().anyMatch(node -> node.name().equals(answer.node()))) {
                ReleaseValues.AGREED
                        .find("", KvValue.of(new String(given.bytes(), StandardCharsets.UTF_8)))
                        .ifPresent(answers::add);
            }
        }
        return answers;
    }

    /**
     * Stores this node's values for the given keys. Returns false if the caller must try again later. If the cluster
     * refuses a value, the value is tried again each time another value has been stored, because one value may be valid
     * only after another value has been set.
     */
    private boolean adopt(Set<String> keys) throws InterruptedException {
        Set<String> open = new TreeSet<>(keys);
        Map<String, String> refusals = new TreeMap<>();
        for (Optional<String> key = next(open, refusals); key.isPresent(); key = next(open, refusals)) {
            Map<String, String> before = snapshots.latest().settings();
            Outcome outcome = settings.set(
                    settings.newCommandId(), key.get(), own.values().getOrDefault(key.get(), ""), TIMEOUT);
            if (outcome instanceof Outcome.Refused) {
                refusals.put(key.get(), outcome.message());
            } else if (outcome.isDone()
                    && snapshots.await(now -> !now.settings().equals(before), TIMEOUT)) {
                open.remove(key.get());
                refusals.clear();
            } else {
                return false;
            }
        }
        refusals.forEach((key, why) ->
                LOG.warn("node={} the cluster does not adopt {} of this release: {}", threads.node(), key, why));
        return true;
    }

    /**
     * Returns the next key to adopt. The keys that determine the lease duration come first, because nodes switch from
     * their own lease duration to the cluster's as soon as any cluster-wide setting is stored.
     */
    private Optional<String> next(Set<String> open, Map<String, String> refusals) {
        Map<String, String> stored = snapshots.latest().settings();
        Set<String> different = ClusterSettings.overridden(config, stored).keySet();
        return Stream.concat(Stream.of(LeaseTimes.KEY, LeaseTimes.PROFILE_KEY).filter(open::contains), open.stream())
                .filter(key -> !refusals.containsKey(key))
                .filter(key ->
                        (own.hasDatabase() || !key.equals(LeaseTimes.KEY)) ? different.contains(key) : stored.isEmpty())
                .findFirst();
    }

    private Optional<KvEntry> agreedEntry() {
        return snapshots.latest().keys().view().find(ReleaseValues.AGREED.key(""));
    }

    private static long revision(Optional<KvEntry> entry) {
        return entry.map(KvEntry::revision).orElse(0L);
    }

    private static List<NodeId> ids(List<NodeStatus> nodes) {
        return nodes.stream().map(NodeStatus::id).toList();
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
