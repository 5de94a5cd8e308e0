package io.arewealive.benchmarks.report;

import static io.arewealive.benchmarks.report.PerformanceTarget.baseline;
import static io.arewealive.benchmarks.report.PerformanceTarget.bestPeer;
import static io.arewealive.benchmarks.report.PerformanceTarget.figure;
import static io.arewealive.benchmarks.report.PerformanceTarget.peer;

import java.util.List;

/** The targets of all measurements. Those without one are only compared with the baseline. */
final class PerformanceTargets {

    private PerformanceTargets() {}

    static List<PerformanceTarget> of(String name, String profile) {
        return switch (name) {
            case MeasurementNames.START,
                    MeasurementNames.IDLE_MEMORY,
                    MeasurementNames.CRASH_DETECTED,
                    MeasurementNames.HANG_DETECTED,
                    MeasurementNames.SERVICE_CRASH_FAILOVER -> List.of(bestPeer(1));
            case MeasurementNames.RESTART -> List.of(peer(1.5, MeasurementNames.FLOOR));
            case MeasurementNames.STATUS ->
                List.of(peer(1, MeasurementNames.FLOOR, MeasurementNames.RESTART), baseline(0.6)); // of 13aaea89
            case MeasurementNames.TASKS_RUNNING -> List.of(baseline(0.33)); // of 13aaea89
            case MeasurementNames.LOCK_HANDOVERS -> List.of(peer(2, "Curator"));
            case MeasurementNames.CHECK_AWA -> List.of(figure(0.4, MeasurementNames.STATUS));
            case MeasurementNames.SPRING_START -> List.of(peer(1.06, MeasurementNames.WITHOUT_STARTER));
            case MeasurementNames.SPRING_JOINED -> List.of(baseline(1.05));
            case MeasurementNames.HEALTH_CRASH, MeasurementNames.HEALTH_PUSHED_RESULT ->
                List.of(peer(0.1, MeasurementNames.ADMIN_TUNED));
            case MeasurementNames.HEALTH_HANG -> List.of(peer(0.5, MeasurementNames.ADMIN_TUNED));
            case MeasurementNames.HEALTH_CHECK_CPU -> List.of(peer(1.1, MeasurementNames.WITHOUT_CHECKS));
            case MeasurementNames.UPDATE_ON_3_VOTERS -> List.of(figure(2, MeasurementNames.UPDATE_ACKNOWLEDGED));
            case MeasurementNames.UPDATE_ON_8_NODES -> List.of(figure(3, MeasurementNames.UPDATE_ON_3_VOTERS));
            case MeasurementNames.CRASH_NEW_LEADER -> List.of(peer(1.3, "etcd tuned"));
            case MeasurementNames.HANG_NEW_LEADER, MeasurementNames.ISOLATION_DETECTED ->
                List.of(figure(1.25, MeasurementNames.HANG_DETECTED));
            case MeasurementNames.PARTITION_HEALED -> List.of(figure(4.5, MeasurementNames.ISOLATION_DETECTED));
            case MeasurementNames.SERVICE_HANG_FAILOVER -> List.of(peer(1, "Hazelcast tuned"));
            case MeasurementNames.SERVICE_ISOLATION_FAILOVER, MeasurementNames.CONTAINER_CRASH_FAILOVER ->
                List.of(figure(1.25, MeasurementNames.SERVICE_HANG_FAILOVER));
            case 30 + MeasurementNames.CLUSTER_CHECK -> List.of(figure(0.25, 30 + MeasurementNames.SERF_QUERY));
            case 100 + MeasurementNames.CLUSTER_CHECK -> List.of(figure(0.25, 100 + MeasurementNames.SERF_QUERY));
            case MeasurementNames.JOIN_KEYS + MeasurementNames.SINCE_ADMISSION -> List.of(peer(1, "etcd"));
            case MeasurementNames.IDLE_CPU, MeasurementNames.IDLE_CPU_WITHOUT_MASTER ->
                List.of(bestPeer(1), baseline(1));
            case MeasurementNames.IDLE_CPU_EMBEDDED -> List.of(bestPeer(0.6), baseline(1));
            case MeasurementNames.IDLE_MEMORY_EMBEDDED, MeasurementNames.IDLE_THREADS_EMBEDDED -> List.of(baseline(1));
            case MeasurementNames.WAL_IDLE + 1 -> List.of(figure(1, MeasurementNames.WAL_IDLE + 3));
            case MeasurementNames.WAL_JOB + 1 -> List.of(peer(1, "db-scheduler tuned"));
            case MeasurementNames.WAL_JOB + 3 -> List.of(peer(2, "db-scheduler tuned"));
            case MeasurementNames.WRITE_1_CLIENT, MeasurementNames.WRITE_LATENCY, MeasurementNames.WRITE_64_CLIENTS ->
                List.of(peer(1, "etcd"));
            case MeasurementNames.WRITE_64_CLIENTS_FOLLOWER -> List.of(figure(0.5, MeasurementNames.WRITE_64_CLIENTS));
            case MeasurementNames.READ_64_CLIENTS -> List.of(figure(1, MeasurementNames.WRITE_64_CLIENTS));
            case MeasurementNames.JOBS_1_000 + MeasurementNames.JOB_MEDIAN_LATENESS,
                    MeasurementNames.JOBS_1_000 + MeasurementNames.JOB_MAXIMUM_LATENESS,
                    MeasurementNames.JOBS_1_000 + MeasurementNames.JOB_CPU -> List.of(peer(1, "db-scheduler tuned"));
            case MeasurementNames.JOBS_1_000 + MeasurementNames.JOB_ENTRIES ->
                List.of(new PerformanceTarget.Count(0.25));
            case MeasurementNames.JOBS_10_000 + MeasurementNames.JOB_CPU ->
                List.of(figure(11, MeasurementNames.JOBS_1_000 + MeasurementNames.JOB_CPU));
            case MeasurementNames.THROTTLED + MeasurementNames.LOST_LEASES,
                    MeasurementNames.THROTTLED_WITH_DATABASE + MeasurementNames.LOST_LEASES ->
                List.of(new PerformanceTarget.Count(0));
            case MeasurementNames.UNLIMITED + MeasurementNames.LOST_LEASES -> List.of(new PerformanceTarget.Count(1));
            case MeasurementNames.TASKS_THREADS -> List.of(new PerformanceTarget.Count(30));
            case MeasurementNames.MONITORING_LOG_ENTRIES, MeasurementNames.CONTENTION_FALSE_OFFLINE ->
                List.of(new PerformanceTarget.Count(0));
            case MeasurementNames.PAUSE_REPORTED ->
                profile.equals("default") ? List.of(new PerformanceTarget.Count(0)) : List.of();
            default -> byPrefix(name);
        };
    }

    private static List<PerformanceTarget> byPrefix(String name) {
        if (name.startsWith(MeasurementNames.LEASE)) {
            return List.of(bestPeer(1));
        }
        if (name.endsWith(MeasurementNames.TASK_PAUSE)) {
            return List.of(figure(2, name.replace(MeasurementNames.TASK_PAUSE, MeasurementNames.UNRELATED_PAUSE)));
        }
        if (name.startsWith(MeasurementNames.LOCK)) {
            return List.of(peer(1, "Curator"));
        }
        if (name.startsWith(MeasurementNames.DATABASE_LOCK)) {
            return List.of(peer(name.endsWith(MeasurementNames.LOCK_1_THREAD) ? 2 : 1, "ShedLock"));
        }
        if (name.startsWith(MeasurementNames.CONTENTION_PREFIX)
                && !name.equals(MeasurementNames.CONTENTION_FALSE_SUSPECT)) {
            return List.of(figure(2, name.substring(MeasurementNames.CONTENTION_PREFIX.length())));
        }
        return List.of();
    }
}
