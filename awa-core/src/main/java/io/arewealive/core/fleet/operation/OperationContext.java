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
 * Access of operations to the node that executes them.
 *
 * @param status returns the status of the cluster
 * @param updates writes on behalf of the author
 * @param checks validates checks
 * @param clock returns the time of the cluster
 * @param author who requested the operation
 */
public record OperationContext(
        Supplier<ClusterStatus> status,
        RecordUpdates updates,
        CheckService checks,
        Supplier<Instant> clock,
        String author) {

    /**
     * Applies a change.
     *
     * @throws RejectedException if it was not written
     */
    void require(Function<RecordSnapshot, Change> change) {
        boolean unused = updates.compute(records -> new Computed<>(true, change.apply(records)));
    }

    RegistrySnapshot registry() {
        return RegistrySnapshot.of(updates.current());
    }

    /** Returns the input for decisions about actions. */
    ActionsSnapshot actions() {
        return registry().actionsSnapshot(status.get(), clock.get());
    }
}
