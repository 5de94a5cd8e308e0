package io.arewealive.core.fleet.operation;

import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.check.CheckService;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RecordUpdates.Computed;
import io.arewealive.core.records.RejectedException;
import io.arewealive.status.ClusterStatus;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives operations access to the node that executes them.
 *
 * @param status returns the status of the cluster
 * @param updates writes on behalf of the author
 * @param checks validates checks
 * @param clock returns the cluster time
 * @param author who requested the operation
 */
public record OperationContext(
        Supplier<ClusterStatus> status,
        RecordUpdates updates,
        CheckService checks,
        Supplier<Instant> clock,
        String author) {

    /**
     * Computes a change from the current records and writes it.
     *
     * @throws RejectedException if the change was not written
     */
    void require(Function<RecordSnapshot, Change> change) {
        boolean unused = updates.compute(records -> new Computed<>(true, change.apply(records)));
    }

    RegistrySnapshot registry() {
        return RegistrySnapshot.of(updates.current());
    }

    /**
     * Returns a snapshot of the current actions, nodes and service states, on which decisions about actions are based.
     */
    ActionsSnapshot actions() {
        return registry().actionsSnapshot(status.get(), clock.get());
    }
}
