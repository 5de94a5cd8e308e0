package io.arewealive.core.controller;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.process.guard.CrashNotifier;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives a controller access to its node.
 *
 * @param incarnation the incarnation of the node, which increases with each start
 * @param snapshot returns the latest snapshot of the node
 * @param records the replicated records
 * @param store submits commands to the replicated log
 * @param guard the guard process, if any, which notifies other nodes when this process exits
 * @param nanos the monotonic clock
 * @param wall the wall clock
 */
public record ControllerContext(
        long incarnation,
        Supplier<NodeSnapshot> snapshot,
        ReplicatedRecords records,
        Store store,
        Optional<CrashNotifier> guard,
        LongSupplier nanos,
        Supplier<Instant> wall) {

    /** Returns whether this node or the whole cluster is in maintenance. */
    public boolean isInMaintenance() {
        ClusterStatus status = snapshot.get().status();
        return status.nodes().stream()
                .anyMatch(node -> node.id().equals(status.viewerId())
                        && node.maintenance().isPresent());
    }

    /**
     * Returns the cluster time, which is the median of the nodes' clocks, so that a single wrong clock has no effect.
     */
    public Instant clusterTime() {
        return MajorityClock.timeAt(snapshot.get(), nanos.getAsLong(), wall.get());
    }

    /** Submits a write, and returns immediately. */
    public void write(KvWrite write, Duration timeout, Consumer<Outcome> then) {
        store.submit(new Command.Write(write), timeout, then);
    }

    public boolean hasQuorum() {
        return snapshot.get().status().quorum();
    }

    public ControllerContext withStore(Store other) {
        return new ControllerContext(incarnation, snapshot, records, other, guard, nanos, wall);
    }

    /** Submits commands to the replicated log. */
    @FunctionalInterface
    public interface Store {
        /** Submits a command and returns immediately. The outcome is passed to {@code then} on any thread. */
        default void submit(Command command, Duration timeout, Consumer<Outcome> then) {
            submit(Optional.empty(), command, timeout, then);
        }

        /**
         * Submits a command, optionally with the id of an earlier command. Only the first command with a given id is
         * applied, and each retry receives that command's outcome.
         */
        void submit(Optional<CommandId> earlier, Command command, Duration timeout, Consumer<Outcome> then);
    }
}
