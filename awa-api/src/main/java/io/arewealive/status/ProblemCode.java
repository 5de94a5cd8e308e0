package io.arewealive.status;

import io.arewealive.internal.show.Words;

/**
 * Identifies the type of a {@link Problem}. Unlike messages, codes stay the same in later versions, although new codes
 * may be added. JSON, JMX, SNMP and metrics show {@link #NO_QUORUM} as {@code no-quorum}, and so on. The manual's
 * troubleshooting page has a section for each code.
 */
public enum ProblemCode {
    /**
     * The problem has no code that this version knows. It comes from a node of another version, or from an extension.
     */
    UNKNOWN,
    /** A node is offline. */
    NODE_OFFLINE,
    /** A node is silent, and its failure is not confirmed yet. */
    NODE_SUSPECT,
    /** A permanent node was stopped. */
    NODE_LEFT,
    /** The reporting node has never heard from a node in the node table. */
    NODE_NEVER_HEARD,
    /** The state of a node changes too often. */
    NODE_FLAPPING,
    /** A node has not caught up with the leader. */
    NODE_BEHIND,
    /** The main loop of the reporting node has stopped. */
    NODE_FAILED,
    /** Failure detection has been slowed down after false alarms. */
    DETECTION_SLOWED,
    /** A node, a package or the cluster is in maintenance. */
    MAINTENANCE,
    /** A node's clock differs from the reporting node's clock. */
    CLOCK_OFFSET,
    /** The heap of a node cannot hold a full key-value store. */
    HEAP_TOO_SMALL,
    /** Two nodes have node tables with the same version but different content. */
    TABLE_DIFFERS,
    /** The reporting node has not updated its status for several seconds. */
    STATUS_OUTDATED,
    /** A part of the status cannot be computed. */
    STATUS_INCOMPLETE,
    /** A thread or a listener has thrown an exception. */
    THREAD_FAILED,
    /** A cluster-wide setting overrides the reporting node's local setting. */
    SETTING_OVERRIDDEN,
    /** The reporting node cannot apply cluster-wide settings. */
    SETTINGS_NOT_APPLIED,
    /** A management interface, such as SNMP, cannot be opened. */
    INTERFACE_FAILED,
    /** The SNMP agent does not listen on its default port. */
    SNMP_PORT_CHANGED,
    /** The reporting node has no quorum. */
    NO_QUORUM,
    /** A Raft leader is being elected. */
    NO_LEADER,
    /** Losing one node would block all writes. */
    NO_REDUNDANCY,
    /** The reporting node has not joined a cluster yet. */
    NOT_JOINED,
    /** The cluster refuses to admit the reporting node. */
    NOT_ADMITTED,
    /** A forced recovery was run on two nodes, and both now have the same epoch. */
    RECOVERED_TWICE,
    /** The cluster's log is missing entries that the reporting node has committed. */
    LOG_CONFLICT,
    /** The server that a command queried does not respond. */
    LOCAL_SERVER_DOWN,
    /** The reporting node cannot reach any other node. */
    NODE_ISOLATED,
    /** Messages from a foreign or misconfigured peer were rejected. */
    MESSAGES_REFUSED,
    /** The keys of the reporting node expire soon, or have expired. */
    KEYS_EXPIRING,
    /** Connections are neither encrypted nor authenticated. */
    INSECURE,
    /** A node cannot write its log. */
    LOG_NOT_WRITABLE,
    /** The reporting node cannot write a snapshot. */
    SNAPSHOT_FAILED,
    /** The reporting node cannot write its SQL copy of the tables. */
    STORE_FAILED,
    /** A scheduled backup has failed. */
    BACKUP_FAILED,
    /** The discovery table cannot be used. */
    DATABASE_UNAVAILABLE,
    /** The database lacks acknowledged writes. Only nodes of an earlier version report this problem. */
    DATABASE_BEHIND,
    /** A node prevents the database from counting toward the quorum. */
    DATABASE_EXCLUDED,
    /** The reporting node is waiting before it re-forms the cluster. */
    FORMATION_WAITS,
    /** The reporting node has stopped its work, because other nodes may continue without it. */
    SELF_FENCED,
    /** The database and the data directory belong to different clusters. */
    FOREIGN_CLUSTER,
    /** The tie-breaker cannot be reached. */
    TIE_BREAKER_UNAVAILABLE,
    /** The tie-breaker's record is older than a record that the reporting node has already seen. */
    TIE_BREAKER_OUTDATED,
    /** The other node of a two-node cluster is continuing alone. */
    OTHER_NODE_DECIDES,
    /** The data directory is older than the tie-breaker's record. */
    DATA_OUTDATED,
    /** One of the internal records under {@code awa/} cannot be read. */
    RECORD_UNREADABLE,
    /** A leadership has no leader. */
    LEADERSHIP_VACANT,
    /** Nodes have different schedules for the same job. */
    SCHEDULES_DIFFER,
    /** The last attempt of a job has failed. */
    JOB_FAILED,
    /** The outcome of a run is unknown, or AWA does not catch up on a missed run. */
    JOB_LOST,
    /** A scheduled run is overdue and has not started. */
    JOB_OVERDUE,
    /** A run has not finished within its expected time. */
    JOB_HANGING,
    /** A job is paused. */
    JOB_PAUSED,
    /** A job that the cluster knows is not registered on any instance. */
    JOB_UNREGISTERED,
    /** A hook cannot be started, or its process no longer polls. */
    HOOK_FAILED,
    /** A hook cannot be stopped. */
    HOOK_NOT_STOPPED,
    /** A failover package should be running, but no node is running it. */
    PACKAGE_NOT_RUNNING,
    /** A package has failed, or is only partly running. */
    PACKAGE_FAILED,
    /** A package cannot be stopped on a node. */
    PACKAGE_NOT_STOPPED,
    /** A package may still be running on a node, so no other node starts it. */
    PACKAGE_BLOCKED,
    /** A package is running on one node, and may also be running on another node. */
    PACKAGE_RUNS_TWICE,
    /** The node that runs a package is lost, and the package's lease has not expired yet. */
    PACKAGE_NODE_LOST,
    /** A node cannot run a package. */
    PACKAGE_UNUSABLE,
    /** The state of a package cannot be written. */
    PACKAGE_NOT_RECORDED,
    /** An operator has declared a package stopped, but its node has not confirmed the stop. */
    PACKAGE_UNCONFIRMED,
    /** An operator has bound a package to a node. */
    PACKAGE_BOUND,
    /** The fence agent for a node fails its regular check. */
    FENCE_UNAVAILABLE,
    /** A monitored service is not running correctly, or its state is unknown. */
    SERVICE_DOWN,
    /** A monitored machine is neither running nor stopped. */
    MACHINE_DOWN,
    /** A scheduled check fails, or has no result. */
    CHECK_FAILED,
    /** Additional services, machines or checks have problems that are not listed. */
    MORE_PROBLEMS,
    /** Nodes have different settings for the same service or machine. */
    SERVICE_SETTINGS_DIFFER,
    /** A node cannot reach services that another node can reach. */
    SERVICES_UNREACHABLE,
    /** A group of services has more than one master. */
    SEVERAL_MASTERS,
    /** A handler for service changes is failing. */
    HANDLER_FAILED,
    /** An action on a service or machine has failed, or its outcome is unknown. */
    ACTION_FAILED,
    /** A leader task is still running one minute after it was interrupted. */
    LEADER_TASK_NOT_STOPPED,
    /** Leader tasks have failed on a node, so the node is offered fewer leader tasks. */
    LEADER_TASK_FAILED,
    /** This node is waiting for a connection from the application's connection pool. */
    POOL_EXHAUSTED,
    /** The discovery table has no primary key, for example during a database restore. */
    TABLE_KEY_MISSING,
    /** The discovery table has several rows for the same key. */
    TABLE_DUPLICATES,
    /** An ephemeral node has exited without leaving the cluster, and no replacement has joined. */
    INSTANCE_LOST,
    /** Ephemeral nodes keep exiting without leaving the cluster, whether or not they are replaced. */
    INSTANCES_CRASHING,
    /** Fewer nodes are running than {@code awa.min-instances} requires. */
    TOO_FEW_INSTANCES,
    /** The network interface for a package's virtual IP address has no link. */
    PACKAGE_LINK_DOWN,
    /** A package's files specify different resources on different nodes. */
    PACKAGE_FILES_DIFFER,
    /** Losing one zone would block all writes. */
    ZONE_ESSENTIAL,
    /** The reporting node has recently failed to renew a lease in time, although the node was running. */
    LEASE_LOST,
    /** A service, machine or check changes its state repeatedly. */
    SERVICE_FLAPPING,
    /** The database has no spare connections. */
    CONNECTION_LIMIT,
    /** The reporting node cannot deliver alerts to a receiver. */
    RECEIVER_FAILED,
    /** The cluster cannot store alerts, so no alerts are sent to receivers. */
    ALERTS_NOT_RECORDED,
    /** A hook is not running on any node, because the current leader does not have the hook. */
    HOOK_NOT_RUNNING,
    /** A lock is still held, although its holder is gone and did not ask to keep the lock. */
    LOCK_ORPHANED,
    /** A cluster with the same name is running in another schema of the database. */
    SAME_NAME_CLUSTER,
    /** The application has not become ready, so its annotated methods have not started. */
    TASKS_NOT_STARTED,
    /** An annotated method is not executed when it should be. */
    TASK_SKIPPED,
    /** An annotated method can run on several instances at the same time. */
    TASK_UNPROTECTED,
    /** A service failed recently, and is running again after an automatic restart. */
    SERVICE_RESTARTED,
    /** A scheduled check refers to nodes or a service that do not exist, so the check or its repair does not run. */
    CHECK_UNMATCHED,
    /** A package move or change that an operator requested is still pending. */
    PACKAGE_CHANGE_PENDING,
    /** A node cannot announce a package's virtual IP address, or cannot check the address for duplicates. */
    PACKAGE_ADDRESS_IMPAIRED,
    /** A node has extended its lease because of CPU starvation. */
    LONG_LEASE,
    /** A service runs as a primary although AWA expects a replica, or the reverse. */
    ROLE_MISMATCH,
    /** A replica is disconnected from its primary, or has not finished its initial sync. */
    REPLICA_DISCONNECTED,
    /** No node can run the local commands of a service, because its host matches no node. */
    SERVICE_HOST_UNMATCHED,
    /** A service has been restarted automatically three or more times in a row. */
    SERVICE_CRASH_LOOP,
    /** All nodes had crashed, and the cluster is running again. */
    CLUSTER_OUTAGE,
    /** Work under a lock was skipped, because the node did not join its cluster in time after startup. */
    LOCK_SKIPPED,
    /** The cluster has a quorum, but completes no writes. */
    WRITES_STALLED,
    /** The key-value store or the lease table is close to its limit. */
    KV_NEARLY_FULL,
    /** The leader has not started a script hook, because the hook's program may still be running. */
    HOOK_BLOCKED,
    /** A health check of the application is degraded, down or flapping on at least one instance. */
    HEALTH_CHECK_FAILED;

    /** Returns the code as a word, such as {@code no-quorum}. */
    public String word() {
        return Words.of(this);
    }

    static ProblemCode ofWord(String word) {
        for (ProblemCode code : values()) {
            if (code.word().equals(word)) {
                return code;
            }
        }
        return UNKNOWN;
    }
}
