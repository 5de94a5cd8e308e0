package io.arewealive.benchmarks.options;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The benchmarks, in the order in which they run. */
public enum BenchmarkType {
    /** Startup of a server. */
    START,
    /** Updates of the node table. */
    EDIT,
    /** The command {@code awa status}. */
    STATUS,
    /** Detection of a crash, and the election of a new leader. */
    KILL,
    /** Detection of a hang, and the election of a new leader. */
    HANG,
    /** False alarms caused by a short pause of a process. */
    PAUSE,
    /** Detection of a network partition, and recovery from it. */
    HEAL,
    /** A new server that joins a cluster with much data. */
    JOIN,
    /** Resources of idle servers. */
    IDLE,
    /** Reads and writes of the key-value store. */
    KV,
    /** Memory during ten million writes. */
    MEMORY,
    /** Writes with a database in the quorum. */
    DATABASE,
    /** The WAL of PostgreSQL. */
    WAL,
    /** Many jobs that are due at the same time. */
    JOBS,
    /** Acquiring and releasing locks. */
    LOCKS,
    /** One lock for which several threads wait. */
    QUEUE,
    /** Many leader tasks. */
    TASKS,
    /** The start of a Spring Boot application. */
    SPRING,
    /** Detection of failures in a Spring Boot application, and the cost of health checks. */
    HEALTH,
    /** Failover between three services after a crash of the leader. */
    LEAD,
    /** Failover between three services when the leader hangs or is isolated from the network. */
    STALL,
    /** Failover and false takeovers with the same lease as the peers. */
    LEASES,
    /** A leader task of services that use up their CPU limit. */
    THROTTLED,
    /** The same without a limit. */
    STARVED,
    /** The CPU limits that need the long lease, and takeovers with it. */
    QUOTA,
    /** One server that monitors a thousand services. */
    SERVICES,
    /** A check that runs on many nodes. */
    CHECKS,
    /** False alarms and failure detection under CPU contention. */
    BUSY,
    /** Many servers on one machine. */
    LARGE,
    /** Still more nodes in the simulator. */
    SIMULATED,
    /** Microbenchmarks of the components of a node. */
    JMH,
    /** Reads of JMX attributes. */
    BEANS,
    /** SNMP requests. */
    SNMP,
    /** HTTP requests. */
    HTTP;

    /** Returns the benchmarks that run if the option {@code --only} is missing. */
    static Set<BenchmarkType> defaults() {
        return EnumSet.range(START, KV);
    }

    public static Set<BenchmarkType> parse(String text) {
        if (text.equals("all")) {
            return EnumSet.allOf(BenchmarkType.class);
        }
        Set<BenchmarkType> types = EnumSet.noneOf(BenchmarkType.class);
        for (String word : text.split(",", -1)) {
            if (word.equals("headline")) {
                types.addAll(List.of(KILL, DATABASE, LEAD));
                continue;
            }
            types.add(Arrays.stream(values())
                    .filter(type -> type.optionValue().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("--only=" + text + ": \"" + word
                            + "\" is not a benchmark; available: " + available() + ", headline, all")));
        }
        if (types.contains(LARGE)) {
            types.add(SIMULATED);
        }
        return types;
    }

    /** Returns whether the benchmark is repeated for a baseline. The others repeat such a comparison, or need this source tree. */
    public boolean isComparedWithBaseline() {
        return !EnumSet.of(LEASES, QUOTA, MEMORY, SPRING, HEALTH, SIMULATED, JMH, SNMP)
                .contains(this);
    }

    public String optionValue() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static String available() {
        return Arrays.stream(values()).map(BenchmarkType::optionValue).collect(Collectors.joining(", "));
    }
}
