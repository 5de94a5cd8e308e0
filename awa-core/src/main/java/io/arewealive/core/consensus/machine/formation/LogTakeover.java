package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.LogAnswer;
import io.arewealive.core.consensus.discovery.LogDownload;
import io.arewealive.core.consensus.discovery.LogRequest;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.QuorumChoice;
import io.arewealive.core.consensus.machine.replication.Replication;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.state.FencingTokens;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.node.Node;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Tells Raft what the discovery table shows about the log in the database, and downloads that log when this node needs
 * it. Called from the node's loop only.
 */
final class LogTakeover {
    private final MachineContext context;
    private final DiscoveryView view;
    private final Exclusion exclusion;
    private final ServerRows servers;
    private final Replication replication;
    private final Consumer<LogHead> enter;
    private Optional<LogDownload> download = Optional.empty();

    /** The completed download of the whole log, with which a new epoch begins. */
    private Optional<LogDownload> whole = Optional.empty();

    private long offeredRevision;
    private long quorumNanos;
    private long emptyNanos;
    private boolean isAlone;

    /**
     * True if the database has held an uncompressed log. The log then stays uncompressed even if a restore empties the
     * table, because the earlier version that created it may be deployed again.
     */
    private boolean hasSeenPlainLog;

    /**
     * When this node first saw its own row in the discovery table. A leader's silence counts only from this time.
     * Before that, the leader may have believed that it was the only instance, and an idle leader that is alone does
     * not write to the database.
     */
    private OptionalLong registeredNanos = OptionalLong.empty();

    /**
     * Creates the takeover for one node.
     *
     * @param enter makes this node a member of the cluster and epoch that a log head names
     */
    LogTakeover(
            MachineContext context,
            DiscoveryView view,
            Exclusion exclusion,
            ServerRows servers,
            Replication replication,
            Consumer<LogHead> enter) {
        this.exclusion = exclusion;
        this.servers = servers;
        this.context = context;
        this.view = view;
        this.replication = replication;
        this.enter = enter;
        this.quorumNanos = context.nanos();
        this.emptyNanos = quorumNanos;
    }

    void resetForEpoch() {
        download = Optional.empty();
        whole = Optional.empty();
        offeredRevision = RowChange.ABSENT;
    }

    /** Tells Raft how this node may use the database. Call at the beginning of each step. */
    void update() {
        emptyNanos = context.raft().lastIndex() == 0 ? context.nanos() : emptyNanos;
        if (context.raft().quorum()) {
            quorumNanos = context.nanos();
            resetForEpoch();
            context.discovery().workFound(false);
        }
        if ((context.raft().quorum() && !context.isLeader())
                || context.discovery().worksElsewhere()) {
            replication.logRequests().report(Optional.empty());
        }
        if (context.member().isExcluded()) {
            replication.updateCandidacy();
        }
        // Keep the log in the database until the table names the servers that take over the data.
        boolean keepsLog = view.hasLog() && !servers.missing().isEmpty();
        if (keepsLog && view.isCurrent()) {
            context.discovery().readSoon();
        }
        boolean storesLog = keepsLog
                || context.raft().membership().usesDatabase()
                || (context.isLeader() && QuorumChoice.agreed(context) != QuorumSetting.INSTANCES);
        context.outbox()
                .toRaft(new RaftInput.DatabaseUse(
                        storesLog,
                        mayTakeOver(),
                        isAlone && view.isCurrent(),
                        storesLog && mayCompress(),
                        FencingTokens.termAt(context.wallMillis())));
    }

    /** Returns true if this node is about to create a log in the database, and may compress it. */
    private boolean mayCompress() {
        return !hasSeenPlainLog && !context.raft().database().hasLog() && context.isLeader();
    }

    private boolean mayTakeOver() {
        Node self = context.state()
                .table()
                .find(context.self())
                .orElse(context.setup().self());
        return self.votes().mayVote() && !context.member().isLeaving();
    }

    /**
     * Handles the outcome of a request to the table.
     *
     * @param mayEnter whether this node is registered, and belongs to no other cluster
     */
    void tableRead(long sentNanos, boolean mayEnter) {
        boolean isRegistered = view.rowOf(context.self()).isPresent();
        registeredNanos =
                isRegistered ? OptionalLong.of(registeredNanos.orElse(context.nanos())) : OptionalLong.empty();
        isAlone = isRegistered && view.instances().count() == 1;
        Optional<LogHead> head = view.isCurrent() ? view.head() : Optional.empty();
        hasSeenPlainLog |= head.map(LogHead::log)
                .filter(log -> log.hasContent() && !log.isCompressed())
                .isPresent();
        boolean isAbandoned = !context.raft().quorum()
                && head.filter(each -> isAbandoned(each, sentNanos)).isPresent();
        if (!isAbandoned
                && head.filter(each -> each.log().isOpen() && isOnlyWatched(each))
                        .isPresent()) {
            // Postpone a new epoch, because the leader that this node cannot reach may only have paused. If that leader
            // stays silent, this node can take over the log within the current epoch.
            view.clusterActive(context.nanos());
        }
        boolean isOpen = isAbandoned
                && head.filter(each -> each.holdsLog() && each.log().isOpen()).isPresent()
                && mayTakeOver();
        if (isOpen
                && mayEnter
                && !isOwn(head.get())
                && !context.epoch().isAfter(head.get().epoch())) {
            enter.accept(head.get());
        }
        Optional<LogHead> own = head.filter(this::isOwn);
        context.outbox().toRaft(new RaftInput.DatabaseRead(own, isAbandoned, view.headSinceNanos()));
        context.discovery().workFound(!context.raft().quorum() && view.isCurrent() && worksElsewhere());
        boolean hasLostLeader = !context.raft().quorum()
                && !context.discovery().worksElsewhere()
                && context.member().isCaughtUp()
                && context.raft().membership().isVoter(context.self());
        if (isOpen || hasLostLeader || (isAbandoned && context.raft().lastIndex() > 0)) {
            // Allow an abandoned log to be passed to Raft again, even if it has not changed. Raft may have ignored the
            // log the last time, because it was installing a snapshot.
            boolean mayRepeat = isAbandoned && !context.raft().database().hasLostData();
            own.filter(each -> canBeAdopted(each) && (mayRepeat || each.revision() != offeredRevision))
                    .ifPresent(each -> load(each, context.raft().commit(), this::offer));
        }
    }

    private boolean isOwn(LogHead head) {
        return context.member().inCluster()
                && head.clusterId().equals(context.state().clusterId())
                && head.epoch().equals(context.epoch());
    }

    /**
     * Returns true if no leader uses the log in the database anymore. That is the case if the leader that owns the log
     * has not written for too long, has no row in the discovery table, or is this node itself.
     *
     * <p>The leader's silence counts only from the time at which this node lost its quorum. Silence before that time
     * proves nothing, because a leader need not write to the database regularly while all voters are present.
     */
    private boolean isAbandoned(LogHead head, long sentNanos) {
        long silence = Math.min(
                Math.min(sentNanos - view.headSinceNanos(), sentNanos - quorumNanos),
                sentNanos - registeredNanos.orElse(sentNanos));
        Duration limit =
                isOnlyWatched(head) ? view.timeout() : context.tuning().raft().electionMin();
        return silence >= limit.toNanos()
                || head.owner()
                        .filter(owner -> !owner.equals(context.self()))
                        .flatMap(view::rowOf)
                        .isEmpty();
    }

    private boolean isOnlyWatched(LogHead head) {
        return head.owner().filter(exclusion::hasOnlyWatched).isPresent();
    }

    private boolean worksElsewhere() {
        long since = Math.max(
                Math.max(quorumNanos, emptyNanos)
                        + context.tuning().raft().electionMax().toNanos(),
                context.nanos() - view.timeout().toNanos() / 3);
        return view.workingSince(since).anyMatch(entry -> !context.isOnline(entry.node()));
    }

    /** Returns true if the log in the database is, or was before its removal, more up to date than this node's log. */
    boolean isAhead() {
        return view.isAhead(
                context.epoch(), context.raft().lastIndex(), context.raft().lastTerm());
    }

    /**
     * Returns true if this node can adopt the log in the database. The database's log must be more up to date than this
     * node's log. It must also extend beyond this node's commit index, because a shorter log would conflict with
     * committed entries.
     */
    private boolean canBeAdopted(LogHead head) {
        return head.holdsLog()
                && isAhead()
                && head.log().lastIndex() > context.raft().commit();
    }

    private void offer(LogDownload loaded) {
        offeredRevision = loaded.head().revision();
        context.outbox().toRaft(new RaftInput.DatabaseLoaded(loaded.head(), loaded.result()));
        view.clusterActive(context.nanos());
    }

    /**
     * Returns true if this node has the log that it needs to begin a new epoch. Otherwise starts downloading that log
     * from the database.
     */
    boolean prepareEpoch() {
        Optional<LogHead> needed = view.hasLog() && isAhead() ? view.head() : Optional.empty();
        whole = whole.filter(loaded ->
                needed.map(LogHead::log).equals(Optional.of(loaded.head().log())));
        if (needed.isPresent() && whole.isEmpty() && mayTakeOver()) {
            load(needed.get(), 0, loaded -> {
                whole = Optional.of(loaded);
                context.discovery().readSoon();
            });
        }
        return needed.isEmpty() || whole.isPresent();
    }

    /** Returns the downloaded log with which a new epoch begins; empty if the epoch begins with this node's own log. */
    Optional<RecoveredState> logForEpoch() {
        return whole.map(LogDownload::result);
    }

    private void load(LogHead head, long knownIndex, Consumer<LogDownload> then) {
        if (download.isEmpty() && !replication.isPaused() && context.member().disk() == DiskState.WORKS) {
            download = Optional.of(new LogDownload(head, knownIndex));
            proceed(download.get(), then);
        }
    }

    private void proceed(LogDownload current, Consumer<LogDownload> then) {
        if (current.next().isEmpty()) {
            end(Optional.empty());
            then.accept(current);
            return;
        }
        replication.logRequests().ask(new LogRequest.Read(current.next().get()), answer -> {
            if (!download.equals(Optional.of(current))) {
                return;
            }
            if (answer instanceof LogAnswer.Failed failed) {
                end(Optional.of(failed.reason()));
            } else if (current.add(((LogAnswer.Blocks) answer).blocks())) {
                proceed(current, then);
            } else {
                end(
                        Optional.of(
                                "rows of the log are missing or damaged; restore the table, or delete its row \"log\" to continue without that data"));
            }
        });
    }

    private void end(Optional<String> failure) {
        download = Optional.empty();
        replication.logRequests().report(failure);
    }
}
