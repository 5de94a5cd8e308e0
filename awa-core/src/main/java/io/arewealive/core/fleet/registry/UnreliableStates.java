package io.arewealive.core.fleet.registry;

import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.RestartRecord;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the problems of services and machines that are failing although their current state looks normal. */
final class UnreliableStates {
    private UnreliableStates() {}

    /**
     * Returns a problem for each flapping target. The individual failures are too short for a polling monitoring system
     * to notice.
     */
    static List<Problem> flapping(
            Map<String, ServiceRecord> records, RegistrySnapshot page, ClusterStatus status, Instant now) {
        return unexplained(records, ServiceRecord::flapping, page, status, now)
                .map(
                        key -> new Problem(
                                ProblemCode.SERVICE_FLAPPING,
                                Severity.WARNING,
                                subject(key),
                                "it is flapping: it repeatedly fails and recovers",
                                "see its events and its own log; this problem is resolved when it has been stable for ten minutes"))
                .toList();
    }

    /**
     * Returns a problem for each service that was recently restarted automatically, because such an outage is too short
     * to raise an alert by itself. An ordinary restart is reported only while the service is running again; a crash
     * loop is also reported while the service is down.
     */
    static List<Problem> restarted(
            Map<String, ServiceRecord> records, RegistrySnapshot page, ClusterStatus status, Instant now) {
        Map<String, ServiceRecord> recent = new TreeMap<>();
        page.restarts().forEach((key, stored) -> {
            ServiceRecord record = records.get(key);
            RestartRecord restarts = stored.record().orElse(null);
            if (record == null || restarts == null || !restarts.shownUntil().isAfter(now)) {
                return;
            }
            if (restarts.isCrashLoop() || record.code() == StateCode.RUNNING) {
                recent.put(key, record);
            }
        });
        return unexplained(recent, any -> true, page, status, now)
                .flatMap(key -> page.restarts(key).map(restarts -> restarted(key, restarts)).stream())
                .toList();
    }

    private static Problem restarted(String key, RestartRecord restarts) {
        int count = restarts.series().count();
        return new Problem(
                restarts.isCrashLoop() ? ProblemCode.SERVICE_CRASH_LOOP : ProblemCode.SERVICE_RESTARTED,
                Severity.WARNING,
                subject(key),
                (restarts.isCrashLoop() ? "it keeps failing, with " : "it is running again after ")
                        + (count == 1 ? "a restart" : count + " restarts in a row, the last") + " by "
                        + restarts.node() + " at " + restarts.series().last().truncatedTo(ChronoUnit.SECONDS)
                        + "; it had failed: " + restarts.reason(),
                "see its own log for the cause; this warning expires at "
                        + restarts.shownUntil().truncatedTo(ChronoUnit.SECONDS));
    }

    /**
     * Returns a problem for each machine that has stopped unexpectedly. Without this problem, the stop would go
     * unnoticed: AWA normally assumes that a machine was stopped on purpose, and mutes the alerts of the machine's
     * services.
     */
    static List<Problem> stoppedUnexpectedly(
            Map<String, ServiceRecord> records, RegistrySnapshot page, ClusterStatus status, Instant now) {
        Predicate<ServiceRecord> isStopped =
                record -> record.hasStoppedUnexpectedly() && record.code() == StateCode.STOPPED;
        return unexplained(records, isStopped, page, status, now)
                .map(
                        key -> new Problem(
                                ProblemCode.MACHINE_DOWN,
                                Severity.WARNING,
                                subject(key),
                                "it has stopped unexpectedly",
                                "start it, or stop it through AWA to mark the stop as intended; if it stops on a schedule, list it in awa.heartbeat.may-stop"))
                .toList();
    }

    /** Returns the keys of the selected records for which no cause is known; none without a quorum. */
    private static Stream<String> unexplained(
            Map<String, ServiceRecord> records,
            Predicate<ServiceRecord> selected,
            RegistrySnapshot page,
            ClusterStatus status,
            Instant now) {
        return records.entrySet().stream()
                .filter(each -> status.quorum() && selected.test(each.getValue()))
                .filter(each -> KnownCauses.findCause(
                                each.getKey(), each.getValue().info().host(), page, status, now)
                        .isEmpty())
                .limit(ServiceProblems.MAX_PROBLEMS)
                .map(Map.Entry::getKey);
    }

    /**
     * Returns a problem for each service that is defined on several hosts with a probe that examines the local host.
     * Each of those hosts runs its own copy of the program, but only one node probes the service.
     */
    static List<Problem> localToSeveral(
            Map<String, ServiceRecord> records, Collection<Prober> available, List<NodeStatus> nodes) {
        return records.entrySet().stream()
                .filter(each -> Level.of(each.getKey()) == Level.SERVICES)
                .map(Map.Entry::getKey)
                .filter(key -> countHosts(key, available, nodes) > 1)
                .limit(ServiceProblems.MAX_PROBLEMS)
                .map(key -> new Problem(
                        ProblemCode.SERVICE_SETTINGS_DIFFER,
                        Severity.WARNING,
                        subject(key),
                        "several hosts have it as a local service, but only one of them probes it",
                        "give it a different name on each host, or use a scheduled check, which every node runs"))
                .toList();
    }

    private static long countHosts(String key, Collection<Prober> available, List<NodeStatus> nodes) {
        return available.stream()
                .filter(prober -> prober.isLocal(Handling.PROBE, key))
                .flatMap(prober -> nodes.stream().filter(node -> node.id().equals(prober.node())))
                .map(NodeStatus::host)
                .filter(host -> !host.startsWith("127.") && !ServiceHosts.isLoopback(host))
                .distinct()
                .count();
    }

    private static String subject(String key) {
        String name = Level.nameIn(key);
        return switch (Level.of(key)) {
            case SERVICES -> SubjectKind.SERVICE.of(name);
            case INSTANCES -> SubjectKind.MACHINE.of(name);
            case CHECKS -> SubjectKind.ofCheck(name);
        };
    }
}
