package io.arewealive.samples.benchmarks;

/** The names of the measurements. Earlier results, such as those in {@code docs/performance.md}, are compared by these names. */
final class MeasurementNames {

    static final String START = "start to serving, a new cluster";
    static final String RESTART = "start to serving, back into its cluster";
    static final String JVM_START = "start of a JVM with the launcher's options";
    static final String UPDATE_ACKNOWLEDGED = "edit acknowledged to a JMX client";
    static final String UPDATE_ON_3_VOTERS = "edit visible on 3 voters";
    static final String UPDATE_ON_8_NODES = "edit visible on 3 voters and 5 observers";
    static final String STATUS = "awa status, wall time";
    static final String CRASH_DETECTED = "kill -9 shown Offline by every survivor";
    static final String CRASH_NEW_LEADER = "kill -9 of the leader, another leads";
    static final String HANG_DETECTED = "SIGSTOP shown Offline by every survivor";
    static final String HANG_NEW_LEADER = "SIGSTOP of the leader, another leads";
    static final String SERVICE_CRASH_FAILOVER = "kill -9 of the service that leads, another acts";
    static final String SERVICE_HANG_FAILOVER = "SIGSTOP of the service that leads, another acts";
    static final String SERVICE_ISOLATION_FAILOVER = "the service that leads is cut off, another acts";
    static final String CLUSTER_CHECK = " nodes in one JVM, a check on all until the last result";
    static final String SERF_QUERY = " agents of Serf, a query until the last answer";
    static final String MONITORING_CPU = "1,000 services looked at each second, CPU";
    static final String MONITORING_DELAY = "1,000 services looked at each second, the latest look at each";
    static final String MONITORING_LOG_ENTRIES = "1,000 services looked at each second, entries of the log";
    static final String PAUSE_REPORTED = "SIGSTOP of 300 ms shown by anybody";
    static final String ISOLATION_DETECTED = "cut off, shown Offline by every survivor";
    static final String PARTITION_HEALED = "plugged in again, all show all Online";
    static final String JOIN_CHANGES = "an empty node joins 100,000 changes";
    static final String JOIN_CHANGES_WITHOUT_JVM = "an empty node joins 100,000 changes, beyond JVM start";
    static final String JOIN_KEYS = "an empty node joins 100,000 keys";
    static final String JOIN_KEYS_WITHOUT_JVM = "an empty node joins 100,000 keys, beyond JVM start";
    static final String IDLE_MEMORY = "idle with 10,000 changes, resident memory";
    static final String IDLE_CPU = "idle with 10,000 changes, CPU seconds a minute";
    static final String IDLE_CPU_WITHOUT_MASTER = "idle without a master, CPU seconds a minute";
    static final String WRITE_1_CLIENT = "key written, one client inside the leader";
    static final String WRITE_LATENCY = "key written, one client inside the leader, median";
    static final String WRITE_64_CLIENTS = "key written, 64 clients inside the leader";
    static final String WRITE_64_CLIENTS_FOLLOWER = "key written, 64 clients inside a follower";
    static final String READ_64_CLIENTS = "key read, linear, 64 clients inside the leader";
    static final String WRITE_MEMORY_GROWTH = "resident memory gained by a million writes";
    static final String JOBS_1_000 = "1,000 jobs due at once, ";
    static final String JOBS_10_000 = "10,000 jobs due at once, ";
    static final String JOB_MEDIAN_LATENESS = "median lateness";
    static final String JOB_MAXIMUM_LATENESS = "maximum lateness";
    static final String JOB_CPU = "CPU of three instances for each due time, without JIT";
    static final String LOCK = "lock and release, ";
    static final String DATABASE_LOCK = "lock and release with a database, ";
    static final String ON_LEADER = "on the leader, ";
    static final String ON_FOLLOWER = "on a follower, ";
    static final String LOCK_1_THREAD = "one thread, mean";
    static final String LOCK_64_THREADS = "64 threads";
    static final String TASKS_RUNNING = "1,000 leader tasks, until all run";
    static final String TASKS_THREADS = "1,000 leader tasks, threads of each node beyond its running tasks";
    static final String TASKS_CPU = "1,000 leader tasks, CPU seconds a minute of each node";
    static final String CLUSTER_FORMATION = "from the last start until all show all Online";
    static final String CLUSTER_FALSE_ALARMS = "losses that the first server showed during the starts";
    static final String CLUSTER_SPLIT = "partition into halves shown by all";
    static final String CLUSTER_SOCKETS = "sockets of each, at rest";
    static final String CLUSTER_CPU = "CPU seconds a minute of each, at rest";
    static final String CLUSTER_LEADER_CPU = "CPU seconds a minute of the Raft leader, at rest";
    static final String CLUSTER_THREADS = "threads of each, at rest";
    static final String CLUSTER_MEMORY = "memory of each, at rest (PSS)";
    static final String CONTENTION_PREFIX = "8 busy threads: ";
    static final String CONTENTION_FALSE_OFFLINE = CONTENTION_PREFIX + "a live node shown Offline";
    static final String CONTENTION_FALSE_SUSPECT = CONTENTION_PREFIX + "a live node shown Suspect";
    static final String GET = "SNMP GET of one object, ";
    static final String GET_PERCENTILE_99 = "99th percentile of it, ";
    static final String GET_THROUGHPUT = "SNMP GETs, four consoles, ";
    static final String WALK = "SNMP walk of 10,000 rows, ";
    static final String CHECK_AWA = "check_awa, wall time, v3 authPriv";
    static final String V2C = "v2c";
    static final String V3 = "v3 authPriv";

    private MeasurementNames() {}
}
