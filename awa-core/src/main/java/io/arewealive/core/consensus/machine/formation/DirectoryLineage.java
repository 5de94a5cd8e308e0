package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.discovery.DirectoryFit;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.discovery.LogOutline;
import io.arewealive.core.consensus.discovery.LogPosition;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.QuorumChoice;
import io.arewealive.core.consensus.machine.replication.Replication;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Checks at startup that the data directory may be used with the discovery table, and then keeps the {@link Lineage} of
 * both up to date. The check is not repeated on a running node, because a running node has to refill a table that was
 * restored or emptied. Called from the node's loop only.
 */
final class DirectoryLineage {

    private enum State {
        UNCHECKED,
        /**
         * The directory does not match the table. The check is repeated after each read, because the mismatch may be
         * temporary: the table may have been restored, and running instances may be about to fill it again.
         */
        FOREIGN,
        /**
         * The directory may be used with the table, although the directory's log may be stale. It is checked again
         * until this node has registered, because other instances may write in the meantime.
         */
        ACCEPTED,
        REGISTERED
    }

    private final MachineContext context;
    private final DiscoveryView view;
    private final Replication replication;
    private final RandomGenerator random;
    private Optional<Lineage> own;
    private State state = State.UNCHECKED;

    DirectoryLineage(
            MachineContext context,
            DiscoveryView view,
            Replication replication,
            Optional<Lineage> stored,
            RandomGenerator random) {
        this.context = context;
        this.view = view;
        this.replication = replication;
        this.own = stored;
        this.random = random;
        // If this node's log has been stored in several discovery tables, exchange no messages until the data directory
        // has been checked. Such a log may conflict with the logs of the known peers.
        context.discovery()
                .setSilent(context.raft().lastIndex() > 0
                        && stored.filter(lineage -> !lineage.departures().isEmpty())
                                .isPresent());
    }

    boolean isForeign() {
        return state == State.FOREIGN;
    }

    /**
     * Called when the data directory cannot be checked, because the request to the discovery table has failed, or the
     * table names another cluster or a rival epoch. A node that has been waiting for its first check now contacts its
     * peers anyway. The peers may need this node in order to work without the database.
     */
    void skipCheck() {
        updateSilence();
    }

    /**
     * Handles a successful read of a table that names no other cluster.
     *
     * @param hasWritten whether the request has also stored this node's row
     * @param onMove called if the directory is accepted, but was last used with another table
     */
    void tableRead(boolean hasWritten, Runnable onMove) {
        if (hasWritten && state == State.ACCEPTED) {
            state = State.REGISTERED;
        }
        if (state != State.REGISTERED) {
            check(onMove);
        } else if (view.lineage().isPresent()) {
            store(withOwnTerms(wanted()));
        }
    }

    private void updateSilence() {
        if (context.discovery().isSilent() != isForeign()) {
            context.discovery().setSilent(isForeign());
            context.changes().tableChanged(); // passes the addresses of the peers to the channel
        }
    }

    /** Adds the term bounds of this directory's log. New bounds are taken only from a log that follows a leader. */
    private Lineage withOwnTerms(Lineage table) {
        Lineage known = table.withTermBounds(own.map(Lineage::termBounds).orElse(List.of()));
        return context.isSynced() && !replication.isPaused() ? known.withTermsOf(ownLog()) : known;
    }

    private void store(Lineage next) {
        if (!own.equals(Optional.of(next))) {
            own = Optional.of(next);
            context.emit(new Effect.StoreLineage(next)); // The lineage becomes durable before any later log entry.
        }
    }

    private void check(Runnable onMove) {
        boolean wasAccepted = state == State.ACCEPTED;
        state = DirectoryFit.of(ownLog(), own, view) == DirectoryFit.FOREIGN ? State.FOREIGN : State.ACCEPTED;
        updateSilence();
        if (wasAccepted || isForeign() || !hasData()) {
            return;
        }
        if (view.cluster().isEmpty() && QuorumChoice.own(context) != QuorumSetting.INSTANCES) {
            context.emit(new Effect.LogLine(
                    Severity.WARNING,
                    "the database has no data of cluster " + context.setup().cluster()
                            + ", so this node copies its data directory into the database; if this is meant to be a"
                            + " separate environment, give it its own awa.cluster or data directory"));
        }
        boolean isOtherTable = own.isPresent()
                && view.lineage()
                        .filter(table -> table.mark() != own.get().mark())
                        .isPresent();
        if (isOtherTable || !view.hasLog()) {
            onMove.run();
        }
    }

    /** Returns the change that creates or updates the lineage row, if one is needed. */
    Optional<RowChange> renewal() {
        return hasData() ? changeTo(wanted()) : Optional.empty();
    }

    /**
     * Like {@link #renewal}, for a node that begins a new epoch. The lineage also records where the previous epoch's
     * log ended. That log is this node's own log or the log in the database, whichever is more up to date.
     */
    Optional<RowChange> claim() {
        Optional<LogPosition> end = isBehind()
                ? view.log().map(LogOutline::end)
                : Optional.of(ownLog().end()).filter(position -> position.index() > 0);
        Lineage wanted = wanted();
        return changeTo(end.map(wanted::withEpochEnd).orElse(wanted));
    }

    private Optional<RowChange> changeTo(Lineage next) {
        if (view.lineage().equals(Optional.of(next))) {
            return Optional.empty();
        }
        var row = new DiscoveryRow(Lineage.KEY, LogHead.newRevision(random), next.content());
        return Optional.of(RowChange.put(view.lineageRevision(), row));
    }

    /**
     * Returns the lineage that the table should have. It includes the history of this data directory, unless the
     * directory's log is empty or about to be replaced.
     */
    private Lineage wanted() {
        Lineage table = view.lineage().orElseGet(() -> new Lineage(markForTable()));
        return own.isPresent() && hasData() && !isBehind() ? table.receiving(own.get(), ownLog().end()) : table;
    }

    /**
     * Returns the {@linkplain Lineage#mark mark} for a table that has no lineage row. The table gets the directory's
     * mark if it is probably the table that the directory last used:
     *
     * <ul>
     *   <li>This process has registered in the table before, so the table was emptied since.
     *   <li>The table has a log, so it is a restored dump that an earlier version has written.
     * </ul>
     *
     * <p>Any other table gets a random mark.
     */
    private long markForTable() {
        boolean isSameTable = state == State.REGISTERED || view.hasLog();
        return own.isPresent() && isSameTable ? own.get().mark() : random.nextLong();
    }

    private boolean isBehind() {
        return view.isAhead(
                        context.epoch(),
                        context.raft().lastIndex(),
                        context.raft().lastTerm())
                && view.hasLog();
    }

    private boolean hasData() {
        return context.raft().lastIndex() > 0;
    }

    private LogOutline ownLog() {
        return new LogOutline(
                context.epoch(),
                context.raft().firstIndex() - 1,
                context.raft().commit(),
                context.raft().lastIndex(),
                replication::termAt);
    }
}
