package io.arewealive.samples.benchmarks.report;

import java.util.Map;
import java.util.Optional;

/**
 * The limit that a measurement has to meet.
 *
 * @param limit in the unit of the measurement
 * @param rule which value the limit applies to
 */
record PerformanceTarget(double limit, Rule rule) {

    /** Which value the limit applies to. */
    enum Rule {
        /** The median must not exceed the limit. */
        MEDIAN_AT_MOST,
        /** No value may exceed the limit. */
        MAXIMUM_AT_MOST,
        /** The median must reach the limit. */
        MEDIAN_AT_LEAST
    }

    private static final Map<String, PerformanceTarget> TARGETS = Map.ofEntries(
            Map.entry(MeasurementNames.START, new PerformanceTarget(600, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.RESTART, new PerformanceTarget(600, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.UPDATE_ON_3_VOTERS, new PerformanceTarget(5, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.UPDATE_ON_8_NODES, new PerformanceTarget(15, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.STATUS, new PerformanceTarget(400, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.PAUSE_REPORTED + " default", new PerformanceTarget(0, Rule.MAXIMUM_AT_MOST)),
            Map.entry(MeasurementNames.CRASH_DETECTED + " default", new PerformanceTarget(200, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.CRASH_DETECTED + " fast", new PerformanceTarget(80, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.CRASH_NEW_LEADER + " default", new PerformanceTarget(300, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.CRASH_NEW_LEADER + " fast", new PerformanceTarget(100, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.HANG_DETECTED + " default", new PerformanceTarget(900, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.HANG_DETECTED + " fast", new PerformanceTarget(400, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.HANG_NEW_LEADER + " default", new PerformanceTarget(900, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.HANG_NEW_LEADER + " fast", new PerformanceTarget(400, Rule.MEDIAN_AT_MOST)),
            Map.entry(
                    MeasurementNames.ISOLATION_DETECTED + " default", new PerformanceTarget(900, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.ISOLATION_DETECTED + " fast", new PerformanceTarget(400, Rule.MEDIAN_AT_MOST)),
            Map.entry(
                    MeasurementNames.SERVICE_CRASH_FAILOVER + " default",
                    new PerformanceTarget(350, Rule.MEDIAN_AT_MOST)),
            Map.entry(
                    MeasurementNames.SERVICE_CRASH_FAILOVER + " fast", new PerformanceTarget(120, Rule.MEDIAN_AT_MOST)),
            Map.entry(
                    MeasurementNames.SERVICE_HANG_FAILOVER + " default",
                    new PerformanceTarget(2_200, Rule.MEDIAN_AT_MOST)),
            Map.entry(
                    MeasurementNames.SERVICE_HANG_FAILOVER + " fast",
                    new PerformanceTarget(1_300, Rule.MEDIAN_AT_MOST)),
            Map.entry(
                    MeasurementNames.SERVICE_ISOLATION_FAILOVER + " default",
                    new PerformanceTarget(2_200, Rule.MEDIAN_AT_MOST)),
            Map.entry(
                    MeasurementNames.SERVICE_ISOLATION_FAILOVER + " fast",
                    new PerformanceTarget(1_300, Rule.MEDIAN_AT_MOST)),
            Map.entry("30" + MeasurementNames.CLUSTER_CHECK, new PerformanceTarget(50, Rule.MEDIAN_AT_MOST)),
            Map.entry("100" + MeasurementNames.CLUSTER_CHECK, new PerformanceTarget(150, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.MONITORING_CPU, new PerformanceTarget(0.3, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.MONITORING_DELAY, new PerformanceTarget(100, Rule.MAXIMUM_AT_MOST)),
            Map.entry(MeasurementNames.MONITORING_LOG_ENTRIES, new PerformanceTarget(0, Rule.MAXIMUM_AT_MOST)),
            Map.entry(MeasurementNames.PARTITION_HEALED, new PerformanceTarget(4000, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.JOIN_CHANGES_WITHOUT_JVM, new PerformanceTarget(800, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.JOIN_KEYS_WITHOUT_JVM, new PerformanceTarget(800, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.IDLE_MEMORY, new PerformanceTarget(110, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.IDLE_CPU + " default", new PerformanceTarget(0.3, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.WRITE_1_CLIENT, new PerformanceTarget(2_500, Rule.MEDIAN_AT_LEAST)),
            Map.entry(MeasurementNames.WRITE_LATENCY, new PerformanceTarget(0.35, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.WRITE_64_CLIENTS, new PerformanceTarget(45_000, Rule.MEDIAN_AT_LEAST)),
            Map.entry(MeasurementNames.WRITE_64_CLIENTS_FOLLOWER, new PerformanceTarget(22_500, Rule.MEDIAN_AT_LEAST)),
            Map.entry(MeasurementNames.READ_64_CLIENTS, new PerformanceTarget(20_000, Rule.MEDIAN_AT_LEAST)),
            Map.entry(MeasurementNames.WRITE_MEMORY_GROWTH, new PerformanceTarget(16, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.CHECK_AWA, new PerformanceTarget(150, Rule.MEDIAN_AT_MOST)),
            Map.entry(MeasurementNames.CONTENTION_FALSE_OFFLINE, new PerformanceTarget(0, Rule.MAXIMUM_AT_MOST)));

    /** Returns the target of a measurement, if it has one. Under CPU contention, the limit is twice that of an idle machine. */
    static Optional<PerformanceTarget> find(String name, String profile) {
        if (name.startsWith(MeasurementNames.CONTENTION_PREFIX) && !TARGETS.containsKey(name)) {
            return find(name.substring(MeasurementNames.CONTENTION_PREFIX.length()), profile)
                    .map(target -> new PerformanceTarget(target.limit * 2, target.rule));
        }
        return Optional.ofNullable(TARGETS.getOrDefault(name + " " + profile, TARGETS.get(name)));
    }

    boolean isMetBy(BenchmarkResult result) {
        return switch (rule) {
            case MEDIAN_AT_MOST -> result.median() <= limit;
            case MAXIMUM_AT_MOST -> result.maximum() <= limit;
            case MEDIAN_AT_LEAST -> result.median() >= limit;
        };
    }
}
