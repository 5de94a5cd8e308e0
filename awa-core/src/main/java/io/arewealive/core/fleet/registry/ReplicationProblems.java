package io.arewealive.core.fleet.registry;

import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.action.MasterRules;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ReplicationRecord;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reports disconnected replicas, and services whose actual role differs from the expected role. */
public record ReplicationProblems(RegistrySnapshot records, ActionsSnapshot actions, ClusterStatus status) {

    List<Problem> find() {
        List<Problem> problems = new ArrayList<>();
        new TreeMap<>(actions.states()).forEach((key, service) -> {
            ReplicationRecord found = actions.replication(key).orElse(null);
            if (found != null
                    && found.isAbnormal()
                    && found.role().equals(service.info().role())
                    && isKnownToRun(key)) {
                problems.add(problem(key, found));
            }
        });
        return problems.stream()
                .sorted(Comparator.comparing(Problem::severity).reversed())
                .limit(ServiceProblems.MAX_PROBLEMS)
                .toList();
    }

    private Problem problem(String key, ReplicationRecord found) {
        Optional<String> cause = findCause(key, found);
        Severity severity = found.isLasting() && cause.isEmpty() && isRoleManaged(key, found.role())
                ? Severity.WARNING
                : Severity.INFO;
        String subject = SubjectKind.SERVICE.of(Level.nameIn(key));
        String suffix = cause.map(why -> " (" + why + ")").orElse("");
        if (!found.state().contradicts(found.role())) {
            return new Problem(
                    ProblemCode.REPLICA_DISCONNECTED,
                    severity,
                    subject,
                    "the replica is disconnected from its primary, or still in its initial sync" + suffix,
                    "check the log of the replica, and the address and password that it uses for the primary");
        }
        return new Problem(
                ProblemCode.ROLE_MISMATCH,
                severity,
                subject,
                "it runs as a " + (found.state().isReplica() ? "replica" : "primary") + ", but its role in AWA is "
                        + found.role() + suffix,
                "find out which service has the current data; switch to it unless its role is master, and demote any other primary");
    }

    /** Returns a known cause that explains an abnormal replication state. An explained state raises no alert. */
    public Optional<String> findCause(String key, ReplicationRecord found) {
        Optional<String> own = causeOf(key);
        if (own.isPresent() || found.state().contradicts(found.role())) {
            return own;
        }
        MasterRules rules = actions.masterRules();
        return rules.group(key).stream().filter(rules::isMaster).findFirst().flatMap(this::outageOfPrimary);
    }

    private Optional<String> outageOfPrimary(String key) {
        String primary = "the primary " + Level.nameIn(key);
        if (!actions.isServing(key)) {
            return Optional.of(primary + " is down");
        }
        return causeOf(key).map(why -> primary + ": " + why);
    }

    private Optional<String> causeOf(String key) {
        return records.state(key)
                .flatMap(service -> KnownCauses.findCause(key, service.info().host(), records, status, actions.now()));
    }

    private boolean isKnownToRun(String key) {
        return status.quorum()
                && actions.isServing(key)
                && Prober.of(key, actions.available()).isPresent();
    }

    /**
     * Returns true if AWA manages the roles in the service's group. Two conditions must hold: the given role is master
     * or slave, and a service of the group has a promote or demote command. In other groups, another program such as
     * Redis Sentinel may change the roles.
     */
    private boolean isRoleManaged(String key, String role) {
        return (role.equals(ServiceInfo.MASTER) || role.equals(ServiceInfo.SLAVE))
                && (hasRoleCommand(key)
                        || actions.masterRules().group(key).stream().anyMatch(this::hasRoleCommand));
    }

    private boolean hasRoleCommand(String key) {
        return actions.probers().stream()
                .anyMatch(prober ->
                        prober.can(ActionType.PROMOTE.word(), key) || prober.can(ActionType.DEMOTE.word(), key));
    }
}
