package io.arewealive.core.base.wire;

/**
 * The versions of the protocol between nodes, which includes messages, replicated commands and snapshots.
 *
 * <p>Nodes of different versions can form one cluster: each node reports in its heartbeats the highest version that it
 * supports, and no node uses a feature that another node does not support yet. A release that adds a message, a command
 * or a part of the snapshot increments {@link #VERSION} once, and the new feature requires that version. The status
 * that a node reports about itself can be extended at any time.
 */
public final class Protocol {

    /** The first version. Everything without a stated version is supported from this one on. */
    public static final int FIRST = 1;

    /** From this version on, several writes to the key-value store can form one command and publish events. */
    public static final int WRITES_OF_MANY = 2;

    /** From this version on, a clean restart does not count as flapping. */
    public static final int STEADY_RESTARTS = 3;

    /** From this version on, the nodes of a large cluster monitor only their neighbors. */
    public static final int NEIGHBOURS = 4;

    /**
     * From this version on, observers of a large cluster pull the log from each other, and receive renewals of leases
     * in batches.
     */
    public static final int IDLE_PULLS = 5;

    /** From this version on, leadership leases are mostly renewed by keep-alives, which are not written to the log. */
    public static final int KEEP_ALIVES = 6;

    /**
     * From this version on, a cluster of more than twenty nodes has no JGroups view, and observers report to the leader
     * through other nodes.
     */
    public static final int NO_VIEW = 7;

    /** From this version on, the observers of a large cluster may send their heartbeats half as often. */
    public static final int SLOW_HEARTBEATS = 8;

    /**
     * From this version on, the expiry time of a lock is stored in a second key, which is bound to the lock's lease.
     *
     * <p>The expiry time is written only if all nodes support this version. When an earlier version extends a lock, it
     * revokes the old lease, which deletes the second key. The holder would then mistake the revision of that deletion
     * for the revision of the lock.
     */
    public static final int LOCK_ENDS = 9;

    /** From this version on, a node records which jobs it has, and obeys operator requests for those jobs. */
    public static final int STORED_JOBS = 10;

    /**
     * From this version on, the replicated state no longer assumes an old version for an absent node that has never
     * reported its version.
     */
    public static final int UNKNOWN_VERSIONS = 11;

    /** From this version on, the database can be a member of the quorum. */
    public static final int DATABASE_QUORUM = 12;

    /**
     * From this version on, the lease of a leadership can change its duration, and nodes report the cluster-wide
     * settings that their release of the application configures.
     */
    public static final int LEASE_CHANGES = 13;

    /** From this version on, a new log in the database is compressed. */
    public static final int COMPRESSED_LOG = 14;

    /** From this version on, a lease can be longer than 24 hours. */
    public static final int LONG_LEASES = 15;

    /**
     * From this version on, the Raft leader stores the open alerts that are sent to alert receivers. Each node also
     * stores the problems that no other node knows of.
     */
    public static final int ALERTS = 16;

    /** From this version on, flap detection counts a quick series of stalls of one node as a single stall. */
    public static final int STALL_BURSTS = 17;

    /**
     * From this version on, a node publishes alert events, and takes turns with the other nodes to deliver events.
     * Earlier versions ignore the records that this feature stores.
     */
    public static final int ALERT_EVENTS = 17;

    /** From this version on, a new maintenance window of a node is independent of the cluster's maintenance window. */
    public static final int INDEPENDENT_MAINTENANCE = 17;

    /** From this version on, the record of a leadership candidate names its hooks. */
    public static final int NAMED_HOOKS = 17;

    /** From this version on, a check can be limited to some nodes, and can name the service that it repairs. */
    public static final int TARGETED_CHECKS = 18;

    /**
     * From this version on, a node understands the records of slow stops and failed starts of failover packages. It
     * also understands the recorded ids of the nodes that a package lists.
     */
    public static final int PLANNED_OPERATIONS = 18;

    /** From this version on, independent writes to the key-value store can share one command. */
    public static final int SHARED_WRITES = 19;

    /**
     * From this version on, a node keeps the replication state in its service records up to date. Earlier versions
     * ignore that field.
     */
    public static final int REPLICATION_STATES = 20;

    /** From this version on, a node learns from its leader that writes are stalled, and can send the alert. */
    public static final int WRITE_STALLS = 21;

    /** From this version on, a leader commits nothing without the database, if the database is in the quorum. */
    public static final int DATABASE_COMMITS = 22;

    /** From this version on, nodes exchange their health, release and tags. */
    public static final int DESCRIPTIONS = 22;

    /** The version of this software. */
    public static final int VERSION = 22;

    private Protocol() {}
}
