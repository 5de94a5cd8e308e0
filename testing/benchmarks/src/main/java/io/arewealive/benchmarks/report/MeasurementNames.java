package io.arewealive.benchmarks.report;

/** The names of the measurements. Earlier results, such as those in {@code docs/performance.md}, are compared by these names. */
public final class MeasurementNames {

    public static final String START = "start to serving, a new cluster";
    public static final String RESTART = "start to serving, back into its cluster";
    public static final String JVM_START = "start of a JVM with the launcher's options";
    public static final String UPDATE_ACKNOWLEDGED = "edit acknowledged to a JMX client";
    public static final String UPDATE_ON_3_VOTERS = "edit visible on 3 voters";
    public static final String UPDATE_ON_8_NODES = "edit visible on 3 voters and 5 observers";
    public static final String STATUS = "awa status, wall time";
    public static final String CRASH_DETECTED = "kill -9 shown Offline by every survivor";
    public static final String CRASH_NEW_LEADER = "kill -9 of the leader, another leads";
    public static final String HANG_DETECTED = "SIGSTOP shown Offline by every survivor";
    public static final String HANG_NEW_LEADER = "SIGSTOP of the leader, another leads";
    public static final String SERVICE_CRASH_FAILOVER = "kill -9 of the service that leads, another acts";
    /** Without this suffix, the killed service of AWA is also the Raft leader, which is the slower case. */
    public static final String WITHOUT_ELECTION = ", without a Raft election";

    public static final String SERVICE_HANG_FAILOVER = "SIGSTOP of the service that leads, another acts";
    public static final String SERVICE_ISOLATION_FAILOVER = "the service that leads is cut off, another acts";
    public static final String CLUSTER_CHECK = " nodes in one JVM, a check on all until the last result";
    public static final String SERF_QUERY = " agents of Serf, a query until the last answer";
    public static final String MONITORING_CPU = "1,000 services looked at each second, CPU";
    public static final String MONITORING_DELAY = "1,000 services looked at each second, the latest look at each";
    public static final String MONITORING_LOG_ENTRIES = "1,000 services looked at each second, entries of the log";
    public static final String PAUSE_REPORTED = "SIGSTOP of 300 ms shown by anybody";
    public static final String ISOLATION_DETECTED = "cut off, shown Offline by every survivor";
    public static final String PARTITION_HEALED = "plugged in again, all show all Online";
    public static final String JOIN_CHANGES = "an empty node joins 100,000 changes";
    public static final String JOIN_KEYS = "an empty node joins 100,000 keys";
    public static final String IDLE_MEMORY = "idle with 10,000 changes, resident memory";
    public static final String IDLE_CPU = "idle with 10,000 changes, CPU seconds a minute";
    public static final String IDLE_CPU_WITHOUT_MASTER = "idle without a master, CPU seconds a minute";
    public static final String WRITE_1_CLIENT = "key written, one client inside the leader";
    public static final String WRITE_LATENCY = "key written, one client inside the leader, median";
    public static final String WRITE_64_CLIENTS = "key written, 64 clients inside the leader";
    public static final String WRITE_64_CLIENTS_FOLLOWER = "key written, 64 clients inside a follower";
    public static final String READ_64_CLIENTS = "key read, linear, 64 clients inside the leader";
    public static final String WRITE_MEMORY = "resident memory of the Raft leader, millions of writes: ";
    public static final String WRITE_HEAP = "size of the heap of the Raft leader, millions of writes: ";
    public static final String JOBS_1_000 = "1,000 jobs due at once, ";
    public static final String JOBS_10_000 = "10,000 jobs due at once, ";
    public static final String JOB_MEDIAN_LATENESS = "median lateness";
    public static final String JOB_MAXIMUM_LATENESS = "maximum lateness";
    public static final String JOB_CPU = "CPU of three instances and PostgreSQL for each due time, without JIT";
    public static final String JOB_ENTRIES = "log entries for each run";
    public static final String LOCK = "lock and release, ";
    public static final String DATABASE_LOCK = "lock and release with a database, ";
    public static final String ON_LEADER = "on the leader, ";
    public static final String ON_FOLLOWER = "on a follower, ";
    public static final String LOCK_1_THREAD = "one thread, mean";
    public static final String LOCK_64_THREADS = "64 threads";
    public static final String LOCK_HANDOVERS = LOCK + "8 threads that wait for one lock";
    public static final String WAL_IDLE = "WAL with a daily job, instances: ";
    public static final String WAL_TASK = "WAL with a leader task, instances: ";
    public static final String WAL_JOB = "WAL with a job each second, instances: ";
    public static final String TASKS_RUNNING = "1,000 leader tasks, until all run";
    public static final String TASKS_THREADS = "1,000 leader tasks, threads of each node beyond its running tasks";
    public static final String TASKS_CPU = "1,000 leader tasks, CPU seconds a minute of each node";
    public static final String JOIN_EMPTY = "an empty node joins an empty cluster";
    public static final String SINCE_ADMISSION = ", since its admission";
    public static final String LEASE = "lease of ";
    public static final String FALSE_TAKEOVERS = "takeovers while throttled";
    public static final String THROTTLED = "throttled: ";
    public static final String THROTTLED_WITH_DATABASE = "throttled, with a database: ";
    public static final String SHORT_LEASE_LOSSES = "lost leases of 2 s with a CPU limit of ";
    public static final String LONG_LEASE = "CPU limit of one core: ";
    public static final String UNLIMITED = "eight busy threads, no limit: ";
    public static final String LOST_LEASES = "lost leases";
    public static final String TASK_PAUSE = "longest pause of the task";
    public static final String UNRELATED_PAUSE = "longest pause of an unrelated thread";
    public static final String THROTTLED_PAUSE = "longest pause of the task while throttled";
    public static final String CONTAINER_CRASH_FAILOVER = "kill -9 of the container that leads, another acts";
    public static final String IDLE_CPU_EMBEDDED = "idle embedded node, CPU seconds a minute";
    public static final String IDLE_MEMORY_EMBEDDED = "idle embedded node, resident memory";
    public static final String IDLE_THREADS_EMBEDDED = "idle embedded node, threads of the process";
    public static final String SPRING_START = "start of a Spring Boot application with JPA";
    public static final String SPRING_MAIN_THREAD =
            "start of a Spring Boot application with JPA, CPU of the main thread";
    public static final String SPRING_FIRST_REQUEST = "first request after the start of a Spring Boot application";
    public static final String SPRING_NEXT_REQUESTS = "next 100 requests after the start of a Spring Boot application";
    public static final String SPRING_FIRST_RESPONSE =
            "start of a Spring Boot application with JPA, until its first response";
    public static final String SPRING_RATIO =
            "start of a Spring Boot application with JPA, relative to the same round without the starter";
    public static final String BEFORE_REQUESTS = ", before requests";
    public static final String WITHOUT_STARTER = "without the starter";
    public static final String WITH_CLASS_ARCHIVE = ", with class data sharing";
    public static final String SPRING_JOINED = "start of a Spring Boot application with JPA, until its node has joined";
    public static final String HEALTH_CRASH = "Spring Boot instance killed, visible elsewhere";
    public static final String HEALTH_HANG = "Spring Boot instance hangs, visible elsewhere";
    public static final String HEALTH_FAILED_CHECK = "health indicator down, visible elsewhere";
    public static final String HEALTH_PUSHED_RESULT = "health result pushed, visible elsewhere";
    public static final String HEALTH_MEMORY = "three monitored Spring Boot instances, total resident memory";
    public static final String HEALTH_CHECK_CPU = "idle embedded node, CPU time a minute of AWA's threads";
    public static final String ADMIN_TUNED = "Spring Boot Admin tuned";
    public static final String WITHOUT_CHECKS = "without checks";
    public static final String FLOOR = "floor";
    public static final String CLUSTER_FORMATION = "from the last start until all show all Online";
    public static final String CLUSTER_FALSE_ALARMS = "losses that the first server showed during the starts";
    public static final String CLUSTER_SPLIT = "partition into halves shown by all";
    public static final String CLUSTER_SOCKETS = "sockets of each, at rest";
    public static final String CLUSTER_CPU = "CPU seconds a minute of each, at rest";
    public static final String CLUSTER_LEADER_CPU = "CPU seconds a minute of the Raft leader, at rest";
    public static final String CLUSTER_THREADS = "threads of each, at rest";
    public static final String CLUSTER_MEMORY = "memory of each, at rest (PSS)";
    public static final String CONTENTION_PREFIX = "8 busy threads: ";
    public static final String CONTENTION_FALSE_OFFLINE = CONTENTION_PREFIX + "a live node shown Offline";
    public static final String CONTENTION_FALSE_SUSPECT = CONTENTION_PREFIX + "a live node shown Suspect";
    public static final String GET = "SNMP GET of one object, ";
    public static final String GET_PERCENTILE_99 = "99th percentile of it, ";
    public static final String GET_THROUGHPUT = "SNMP GETs, four consoles, ";
    public static final String WALK = "SNMP walk of 10,000 rows, ";
    public static final String CHECK_AWA = "check_awa, wall time, v3 authPriv";
    public static final String V2C = "v2c";
    public static final String V3 = "v3 authPriv";
    public static final String V3_WITH_WORK = "v3 authPriv, with a service and a lock";

    private MeasurementNames() {}
}
