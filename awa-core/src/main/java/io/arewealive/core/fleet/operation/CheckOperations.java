package io.arewealive.core.fleet.operation;

import io.arewealive.check.CheckSeal;
import io.arewealive.check.CheckStatus;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.fleet.check.CheckPasswords;
import io.arewealive.core.fleet.check.ScheduledChecks;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.DesiredServiceState.Acknowledgement;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceEvents;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RecordUpdates.Computed;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.kv.KvWrite;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.status.Section;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Schedules checks on all nodes, and acknowledges or silences their problems. The methods throw a {@link
 * RejectedException} if the operation is not possible.
 *
 * @param context the node that executes the operations
 */
public record CheckOperations(OperationContext context) {

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_INTERVAL = Duration.ofHours(1);

    /**
     * Schedules the given checks. If any check is invalid, none is scheduled.
     *
     * @param checks the definitions, by name
     * @param seals the signatures of the signed checks, by name
     * @return the scheduled checks
     */
    public Collection<ScheduledCheck> schedule(JsonObject checks, Map<String, CheckSeal> seals, Duration interval) {
        if (interval.compareTo(MIN_INTERVAL) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
            throw new RejectedException("the interval must be between 1s and 1h, not " + Units.format(interval));
        }
        Instant now = context.clock().get();
        try {
            context.checks().requireValid(checks.toString());
            CheckPasswords passwords = context.checks().passwords();
            return context.updates().<Collection<ScheduledCheck>>compute(records -> {
                SortedMap<String, ScheduledCheck> all =
                        ScheduledChecks.of(records, checks, seals, interval, context.author(), now);
                List<KvWrite> writes = new ArrayList<>();
                List<ClusterEventDraft> events = new ArrayList<>();
                all.forEach((name, check) -> {
                    ScheduledCheck next = passwords.encrypt(name, check);
                    Optional<ScheduledCheck> stored = records.find(ServiceRecords.CHECKS, name);
                    Optional<ScheduledCheck> previous = stored.flatMap(old -> passwords.decrypt(name, old));
                    boolean changesEncryption = stored.equals(previous) != next.equals(check);
                    if (previous.filter(check::isEquivalent).isPresent() && !changesEncryption) {
                        return;
                    }
                    writes.add(
                            ServiceRecords.CHECKS.writeAt(records.revision(ServiceRecords.CHECKS, name), name, next));
                    if (previous.filter(old -> old.check().equals(check.check()))
                            .isEmpty()) {
                        deleteResults(
                                name,
                                " was replaced by a different check",
                                RegistrySnapshot.of(records),
                                writes,
                                events);
                    }
                });
                return new Computed<>(all.values(), new Change(writes, events));
            });
        } catch (IllegalArgumentException e) {
            throw new RejectedException(String.valueOf(e.getMessage()));
        }
    }

    /** Unschedules a check on all nodes, and deletes its results. */
    public void unschedule(String name) {
        context.require(records -> {
            long revision = records.revision(ServiceRecords.CHECKS, name);
            if (revision == 0) {
                throw new RejectedException(wording ->
                        "no check " + name + " is scheduled; " + wording.name(Remedies.listChecks()) + " shows all");
            }
            ScheduledChecks.dependentOn(records, name).ifPresent(other -> {
                throw new RejectedException(
                        "the check " + other + " depends on " + name + "; unschedule that one first: ",
                        Remedies.unscheduleCheck(other));
            });
            List<KvWrite> writes = new ArrayList<>(List.of(ServiceRecords.CHECKS.deleteAt(revision, name)));
            List<ClusterEventDraft> events = new ArrayList<>();
            RegistrySnapshot registry = RegistrySnapshot.of(records);
            deleteResults(name, " is no longer monitored", registry, writes, events);
            registry.desiredStates().forEach((key, stored) -> {
                if (isOf(name, key)) {
                    writes.add(ServiceRecords.DESIRED_STATES.deleteAt(stored.revision(), key));
                }
            });
            return new Change(writes, events);
        });
    }

    /** Deletes the results of a check on all nodes. */
    private static void deleteResults(
            String name,
            String event,
            RegistrySnapshot registry,
            List<KvWrite> writes,
            List<ClusterEventDraft> events) {
        registry.states().forEach((key, stored) -> {
            if (isOf(name, key)) {
                writes.add(ServiceRecords.STATES.deleteAt(stored.revision(), key));
                stored.record()
                        .flatMap(record -> ServiceEvents.removed(key, record, event))
                        .ifPresent(events::add);
            }
        });
    }

    private static boolean isOf(String check, String key) {
        return Level.of(key) == Level.CHECKS && LocalCheck.of(key).check().equals(check);
    }

    /**
     * Acknowledges failing checks, which suppresses their alerts until their states change. Returns the number of
     * acknowledged checks.
     *
     * @param name a check name, or {@code all}
     * @param node a node name, or {@code all}
     */
    public int acknowledge(String name, String node) {
        return change(
                name,
                node,
                check -> check.code() != StateCode.RUNNING && check.code() != StateCode.NO_HEARTBEAT,
                (check, desired) -> desired.acknowledgement(new Acknowledgement(context.author(), check.since())));
    }

    /**
     * Suppresses the alerts of checks for the given time. Returns the number of silenced checks and the expiry time.
     * The checks are selected by name and node, as in {@link #acknowledge}.
     */
    public Silence silence(String name, String node, Duration time) {
        Instant until = context.clock().get().plus(Maintenance.requireTime(time));
        var window = new ResourceMaintenance(until, "silenced by " + context.author());
        int count = change(name, node, check -> true, (check, desired) -> desired.withMaintenance(Optional.of(window)));
        return new Silence(count, until);
    }

    /** How many checks are silenced, and until when. */
    public record Silence(int count, Instant until) {}

    /**
     * Cancels the silence of checks, and returns the number of selected checks. The checks are selected by name and
     * node, as in {@link #acknowledge}.
     */
    public int endSilence(String name, String node) {
        return change(name, node, check -> true, (check, desired) -> desired.withMaintenance(Optional.empty()));
    }

    private int change(
            String name,
            String node,
            Predicate<CheckStatus> isMeant,
            BiFunction<CheckStatus, DesiredServiceState, DesiredServiceState> change) {
        List<CheckStatus> selected = select(name, node).stream().filter(isMeant).toList();
        if (selected.isEmpty()) {
            throw new RejectedException(wording -> "none of these checks is failing; "
                    + wording.name(Remedies.listChecks()) + " shows the state of all");
        }
        context.require(records -> {
            RegistrySnapshot registry = RegistrySnapshot.of(records);
            List<KvWrite> writes = new ArrayList<>();
            for (CheckStatus check : selected) {
                String key = Level.CHECKS.key(check.subject());
                DesiredServiceState previous = registry.desiredState(key);
                DesiredServiceState next = change.apply(check, previous);
                if (!next.equals(previous)) {
                    writes.add(ServiceRecords.DESIRED_STATES.writeAt(
                            records.revision(ServiceRecords.DESIRED_STATES, key), key, next));
                }
            }
            return new Change(writes, List.of());
        });
        return selected.size();
    }

    private List<CheckStatus> select(String name, String node) {
        List<CheckStatus> named = context.status().get().sections().of(Section.CHECKS).stream()
                .filter(check -> name.equals(TargetSelection.ALL) || name.equals(check.name()))
                .toList();
        if (named.isEmpty()) {
            throw new RejectedException(
                    wording -> (name.equals(TargetSelection.ALL) ? "no check is" : "no check " + name + " is")
                            + " scheduled; " + wording.name(Remedies.listChecks()) + " shows all");
        }
        List<CheckStatus> selected = named.stream()
                .filter(check -> node.equals(TargetSelection.ALL) || node.equals(check.node()))
                .toList();
        if (selected.isEmpty()) {
            throw new RejectedException(wording ->
                    "no node " + node + " runs it; " + wording.name(Remedies.listNodes()) + " shows all nodes");
        }
        return selected;
    }
}
