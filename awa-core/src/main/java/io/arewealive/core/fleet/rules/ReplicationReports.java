package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.registry.ReplicationProblems;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ReplicationRecord;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceEvents;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Decides which replication state the monitoring node stores for a service. Not thread-safe. */
final class ReplicationReports {

    /**
     * How long an abnormal replication state must persist before it is marked as
     * {@linkplain ReplicationRecord#isLasting lasting}. This is longer than a replica usually needs to reconnect after
     * a restart or a master switch.
     */
    private static final long LASTING_NANOS = Duration.ofSeconds(30).toNanos();

    /**
     * How long a master switch keeps waiting if probes of the service no longer return a replication state. A replica
     * may be slow to answer while it is syncing, so a later probe may return the state again.
     */
    private static final long RETRY_NANOS = Duration.ofSeconds(10).toNanos();

    private final ServiceDefinition definition;

    /** The result of the latest probe that found the service running. */
    private Optional<Observation> latest = Optional.empty();

    private OptionalLong unreadableSinceNanos = OptionalLong.empty();
    private long probeNanos;
    private long requestedFor;
    private long checkedFor;
    private @Nullable ReplicationRecord current;
    private long unexplainedSinceNanos;

    ReplicationReports(ServiceDefinition definition) {
        this.definition = definition;
    }

    void observed(Observation found, long nanos) {
        if (!found.serves()) {
            checkedFor = 0;
            return;
        }
        if (hasKnownState(found)) {
            unreadableSinceNanos = OptionalLong.empty();
        } else if (latest.isPresent() && hasKnownState(latest.get())) {
            unreadableSinceNanos = OptionalLong.of(nanos);
        }
        boolean isRetrying = unreadableSinceNanos.isPresent() && nanos - unreadableSinceNanos.getAsLong() < RETRY_NANOS;
        checkedFor = isRetrying ? 0 : requestedFor;
        latest = Optional.of(found);
        probeNanos = nanos;
    }

    private static boolean hasKnownState(Observation found) {
        return found.replication().orElse(ReplicationState.UNKNOWN) != ReplicationState.UNKNOWN;
    }

    /**
     * Returns true if a master switch to this service has started since the last call. The caller must then discard any
     * running probe and start a new one.
     */
    boolean takeRequest(FleetView view) {
        long before = requestedFor;
        requestedFor = 0;
        if (current != null) {
            view.records().actions().values().stream()
                    .filter(stored ->
                            stored.record().filter(this::isSwitchToThis).isPresent())
                    .findFirst()
                    .ifPresent(stored -> requestedFor = stored.revision());
        }
        return requestedFor != 0 && requestedFor != before;
    }

    private boolean isSwitchToThis(Action action) {
        return action.is(ActionState.RUNNING)
                && action.order().type() == ActionType.DEMOTE
                && action.order().counterpart().equals(Optional.of(definition.name()));
    }

    /** Returns true if a master switch is waiting for this service's probe results. */
    boolean isRequested() {
        return requestedFor != 0;
    }

    /**
     * Adds the replication state to a pending change of the service's record. If no change is pending but the
     * replication state differs from the stored replication state, returns a new change that updates only the
     * replication state.
     */
    Optional<ServiceEvents> addTo(Optional<ServiceEvents> change, FleetView view, long nanos) {
        String key = definition.key();
        Optional<ServiceRecord> stored = view.records().state(key);
        ServiceRecord record =
                change.map(ServiceEvents::record).or(() -> stored).orElse(null);
        if (record == null) {
            return change;
        }
        Optional<ReplicationRecord> before = stored.flatMap(ServiceRecord::replication);
        Optional<ReplicationRecord> now = stateOf(record, before).map(state -> describe(state, before, view, nanos));
        current = now.orElse(null);
        // If only the replication state has changed, skip the write while the service is stopped or an action is
        // running on the service. The record may still say "running", and rewriting the record would make the service
        // appear to have started again.
        if (change.isEmpty()
                && (now.equals(before)
                        || view.records().desiredState(key).stopped()
                        || view.actions().runningOn(key).isPresent())) {
            return change;
        }
        return Optional.of(new ServiceEvents(record.withReplication(now), change.flatMap(ServiceEvents::notice)));
    }

    private Optional<ReplicationState> stateOf(ServiceRecord record, Optional<ReplicationRecord> before) {
        return record.responds() && latest.isPresent()
                ? latest.get().replication()
                : before.map(any -> ReplicationState.UNKNOWN);
    }

    private ReplicationRecord describe(
            ReplicationState state, Optional<ReplicationRecord> before, FleetView view, long nanos) {
        String role = view.records()
                .desiredState(definition.key())
                .role()
                .orElse(definition.info().role());
        boolean isProbed = latest.flatMap(Observation::replication).equals(Optional.of(state));
        var fresh = new ReplicationRecord(state, role, false, isProbed ? checkedFor : 0);
        boolean isUnexplained = fresh.isAbnormal()
                && new ReplicationProblems(view.records(), view.actions(), view.status())
                        .findCause(definition.key(), fresh)
                        .isEmpty();
        if (!isUnexplained || current == null || !isSameState(current, fresh)) {
            unexplainedSinceNanos = nanos;
        }
        boolean wasLasting = before.filter(known -> known.isLasting() && isSameState(known, fresh))
                .isPresent();
        boolean isLasting = isUnexplained && (wasLasting || probeNanos - unexplainedSinceNanos >= LASTING_NANOS);
        return new ReplicationRecord(state, role, isLasting, fresh.checkedFor());
    }

    private static boolean isSameState(ReplicationRecord one, ReplicationRecord other) {
        return one.state() == other.state() && one.role().equals(other.role());
    }
}
