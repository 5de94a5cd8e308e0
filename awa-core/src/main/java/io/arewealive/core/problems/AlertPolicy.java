package io.arewealive.core.problems;

import io.arewealive.status.ProblemCode;
import java.time.Duration;

/**
 * Defines how the problems with one code become alerts.
 *
 * @param source which nodes know about such a problem
 * @param hold how long a problem must last before it raises an alert
 * @param mute what can reduce a problem to information
 * @param events the other events that may already have reported a problem
 */
public record AlertPolicy(Source source, Hold hold, Mute mute, EventFamily events) {

    private static final Duration DATABASE_RESTART = Duration.ofSeconds(15);

    /** The nodes that know about a problem. */
    public enum Source {
        /** All nodes know about the problem. The Raft leader's view decides. */
        CLUSTER,
        /** Only the affected node knows about the problem, and stores it for the Raft leader. */
        NODE,
        /** The affected node cannot store anything, and therefore notifies its receivers directly. */
        DIRECT
    }

    /**
     * How long a problem must last before it raises an alert. Except for {@link #NONE}, the hold time is at least
     * {@code awa.notify.hold}.
     */
    public enum Hold {
        /** No hold time, because the problem is a confirmed fact that matters however briefly it lasts. */
        NONE(Duration.ZERO),
        SHORT(Duration.ZERO),
        /**
         * Like {@link #SHORT}, but two minutes longer if the failure is unconfirmed, because the subject may just be
         * starting. A failure is confirmed if its subject, such as a node or a service, has published its own failure
         * event and is not flapping.
         */
        ANNOUNCED(Duration.ZERO),

        /** Longer than the election, retry or restart that usually resolves such a problem. */
        RESTART(Duration.ofMinutes(2)),
        /** Longer than a deployment, during which the nodes differ. */
        DEPLOYMENT(Duration.ofMinutes(15)),
        /**
         * Like {@link #DEPLOYMENT}, but the status shows the problem as information during the hold time, so that
         * monitoring systems raise no alarm either.
         */
        QUIET_DEPLOYMENT(Duration.ofMinutes(15)),
        /**
         * The problem raises no alert, because it is information, a transient state, or the consequence of another
         * problem. It does keep an open alert from being resolved.
         */
        NEVER(Duration.ZERO);

        private final Duration minimum;

        Hold(Duration minimum) {
            this.minimum = minimum;
        }

        /** Returns the effective hold time for the given value of {@code awa.notify.hold}. */
        public Duration with(Duration notifyHold) {
            return this == NONE || minimum.compareTo(notifyHold) > 0 ? minimum : notifyHold;
        }
    }

    /** The conditions that mute a problem. {@link Mutes} evaluates them. */
    public enum Mute {
        /** Muted by maintenance of the cluster, or of the affected node. */
        NODE,
        /**
         * Muted by maintenance of the package. A problem on one of the package's hosts is also muted by maintenance of
         * that node.
         */
        PACKAGE,
        /** Muted by a known cause, such as maintenance, which the status of the service, machine or check shows. */
        CAUSE,
        NEVER,
        /**
         * Muted only by maintenance of the whole cluster, because the other nodes take over the work of a single node.
         */
        CLUSTER
    }

    /** Returns the policy of a code. */
    public static AlertPolicy of(ProblemCode code) {
        return switch (code) {
            case NODE_FLAPPING, INSTANCE_LOST ->
                new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.NODE, EventFamily.NODE);
            case NODE_OFFLINE -> new AlertPolicy(Source.CLUSTER, Hold.ANNOUNCED, Mute.NODE, EventFamily.NODE);
            case JOB_FAILED -> new AlertPolicy(Source.CLUSTER, Hold.NONE, Mute.CLUSTER, EventFamily.JOB);
            case JOB_LOST, JOB_OVERDUE, JOB_HANGING ->
                new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.CLUSTER, EventFamily.JOB);
            case JOB_UNREGISTERED -> new AlertPolicy(Source.CLUSTER, Hold.RESTART, Mute.CLUSTER, EventFamily.JOB);
            case PACKAGE_NOT_STOPPED, PACKAGE_BLOCKED, PACKAGE_RUNS_TWICE ->
                new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.NEVER, EventFamily.PACKAGE);
            case PACKAGE_FAILED, PACKAGE_LINK_DOWN ->
                new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.PACKAGE, EventFamily.PACKAGE);
            case PACKAGE_NOT_RUNNING ->
                new AlertPolicy(Source.CLUSTER, Hold.ANNOUNCED, Mute.NEVER, EventFamily.PACKAGE);
            case SERVICE_FLAPPING, SERVICE_RESTARTED ->
                new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.CAUSE, EventFamily.SERVICE);
            case SERVICE_DOWN, MACHINE_DOWN, CHECK_FAILED ->
                new AlertPolicy(Source.CLUSTER, Hold.ANNOUNCED, Mute.CAUSE, EventFamily.SERVICE);
            case ACTION_FAILED -> new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.NEVER, EventFamily.ACTION);
            case LOG_NOT_WRITABLE -> new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.NODE, EventFamily.LOCAL);
            case RECORD_UNREADABLE, MORE_PROBLEMS, SEVERAL_MASTERS ->
                new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.NEVER, EventFamily.NONE);
            case INSTANCES_CRASHING, TABLE_DIFFERS, LEADER_TASK_FAILED, KV_NEARLY_FULL ->
                new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.NODE, EventFamily.NONE);
            case HEALTH_CHECK_FAILED -> new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.CLUSTER, EventFamily.NONE);
            case HANDLER_FAILED -> new AlertPolicy(Source.CLUSTER, Hold.RESTART, Mute.CLUSTER, EventFamily.NONE);
            case LEADERSHIP_VACANT, PACKAGE_UNCONFIRMED ->
                new AlertPolicy(Source.CLUSTER, Hold.RESTART, Mute.NEVER, EventFamily.NONE);
            case TOO_FEW_INSTANCES, NODE_BEHIND, CLOCK_OFFSET, DETECTION_SLOWED, SERVICES_UNREACHABLE ->
                new AlertPolicy(Source.CLUSTER, Hold.RESTART, Mute.NODE, EventFamily.NONE);
            case SERVICE_CRASH_LOOP, ROLE_MISMATCH, REPLICA_DISCONNECTED ->
                new AlertPolicy(Source.CLUSTER, Hold.SHORT, Mute.CAUSE, EventFamily.NONE);
            case SERVICE_SETTINGS_DIFFER, SERVICE_HOST_UNMATCHED ->
                new AlertPolicy(Source.CLUSTER, Hold.DEPLOYMENT, Mute.NEVER, EventFamily.NONE);
            case HEAP_TOO_SMALL, INSECURE ->
                new AlertPolicy(Source.CLUSTER, Hold.DEPLOYMENT, Mute.NODE, EventFamily.NONE);
            case PACKAGE_FILES_DIFFER ->
                new AlertPolicy(Source.CLUSTER, Hold.DEPLOYMENT, Mute.PACKAGE, EventFamily.NONE);
            case HOOK_NOT_RUNNING, LOCK_ORPHANED ->
                new AlertPolicy(Source.CLUSTER, Hold.QUIET_DEPLOYMENT, Mute.CLUSTER, EventFamily.NONE);
            case CHECK_UNMATCHED ->
                new AlertPolicy(Source.CLUSTER, Hold.QUIET_DEPLOYMENT, Mute.NEVER, EventFamily.NONE);
            case MAINTENANCE, JOB_PAUSED, PACKAGE_NODE_LOST, PACKAGE_BOUND, PACKAGE_CHANGE_PENDING ->
                new AlertPolicy(Source.CLUSTER, Hold.NEVER, Mute.NEVER, EventFamily.NONE);
            case NODE_SUSPECT,
                    NODE_LEFT,
                    NODE_NEVER_HEARD,
                    NODE_ISOLATED,
                    NO_LEADER,
                    NO_REDUNDANCY,
                    ZONE_ESSENTIAL,
                    SETTING_OVERRIDDEN,
                    SNMP_PORT_CHANGED,
                    LONG_LEASE,
                    DATABASE_EXCLUDED,
                    SAME_NAME_CLUSTER,
                    LOCAL_SERVER_DOWN -> new AlertPolicy(Source.CLUSTER, Hold.NEVER, Mute.NODE, EventFamily.NONE);
            case NOT_ADMITTED, STORE_FAILED -> new AlertPolicy(Source.NODE, Hold.SHORT, Mute.NODE, EventFamily.LOCAL);
            case CLUSTER_OUTAGE -> new AlertPolicy(Source.NODE, Hold.NONE, Mute.NODE, EventFamily.NONE);
            case LEADER_TASK_NOT_STOPPED -> new AlertPolicy(Source.NODE, Hold.SHORT, Mute.NEVER, EventFamily.NONE);
            case HOOK_NOT_STOPPED, HOOK_BLOCKED ->
                new AlertPolicy(Source.NODE, Hold.NONE, Mute.NEVER, EventFamily.NONE);
            case UNKNOWN,
                    STATUS_INCOMPLETE,
                    THREAD_FAILED,
                    SETTINGS_NOT_APPLIED,
                    INTERFACE_FAILED,
                    RECOVERED_TWICE,
                    LOG_CONFLICT,
                    KEYS_EXPIRING,
                    SNAPSHOT_FAILED,
                    BACKUP_FAILED,
                    DATABASE_UNAVAILABLE,
                    FOREIGN_CLUSTER,
                    SELF_FENCED,
                    TABLE_KEY_MISSING,
                    TABLE_DUPLICATES,
                    POOL_EXHAUSTED,
                    CONNECTION_LIMIT,
                    TIE_BREAKER_UNAVAILABLE,
                    TIE_BREAKER_OUTDATED,
                    OTHER_NODE_DECIDES,
                    DATA_OUTDATED,
                    LEASE_LOST,
                    LOCK_SKIPPED,
                    HOOK_FAILED,
                    FENCE_UNAVAILABLE,
                    PACKAGE_NOT_RECORDED -> new AlertPolicy(Source.NODE, Hold.SHORT, Mute.NODE, EventFamily.NONE);
            case NOT_JOINED,
                    FORMATION_WAITS,
                    MESSAGES_REFUSED,
                    DATABASE_BEHIND,
                    RECEIVER_FAILED,
                    PACKAGE_ADDRESS_IMPAIRED -> new AlertPolicy(Source.NODE, Hold.RESTART, Mute.NODE, EventFamily.NONE);
            case PACKAGE_UNUSABLE -> new AlertPolicy(Source.NODE, Hold.RESTART, Mute.PACKAGE, EventFamily.NONE);
            case SCHEDULES_DIFFER -> new AlertPolicy(Source.NODE, Hold.DEPLOYMENT, Mute.NODE, EventFamily.NONE);
            case TASKS_NOT_STARTED, TASK_SKIPPED, TASK_UNPROTECTED ->
                new AlertPolicy(Source.NODE, Hold.QUIET_DEPLOYMENT, Mute.NODE, EventFamily.NONE);
            case NODE_FAILED, STATUS_OUTDATED, ALERTS_NOT_RECORDED ->
                new AlertPolicy(Source.DIRECT, Hold.SHORT, Mute.NEVER, EventFamily.NONE);
            case NO_QUORUM, WRITES_STALLED -> new AlertPolicy(Source.DIRECT, Hold.SHORT, Mute.NODE, EventFamily.NONE);
        };
    }

    /** Returns the hold time for a quorum that was lost together with the database. It outlasts a database restart. */
    public static Duration holdWithoutDatabase(Duration notifyHold) {
        return notifyHold.compareTo(DATABASE_RESTART) > 0 ? notifyHold : DATABASE_RESTART;
    }

    /** Returns true if only the affected node knows about such a problem, and stores it for the Raft leader. */
    public boolean isOfNode() {
        return source == Source.NODE;
    }

    public static boolean isFlapping(ProblemCode code) {
        return code == ProblemCode.NODE_FLAPPING
                || code == ProblemCode.SERVICE_FLAPPING
                || code == ProblemCode.SERVICE_CRASH_LOOP;
    }

    /**
     * Returns true if a problem with this code is the root cause of the other problems that have the same alert key.
     * Their shared alert should then have this code.
     */
    public static boolean isCause(ProblemCode code) {
        return code == ProblemCode.POOL_EXHAUSTED;
    }

    /**
     * Returns true if the code {@code reported} in a status can hide a problem with the code {@code missing}. The
     * absence of such a problem from the status then does not mean that it is resolved. For example,
     * {@code MORE_PROBLEMS} can hide {@code SERVICE_DOWN}.
     */
    public static boolean hides(ProblemCode reported, ProblemCode missing) {
        return switch (reported) {
            case STATUS_INCOMPLETE -> missing != ProblemCode.STATUS_INCOMPLETE;
            case MORE_PROBLEMS ->
                missing == ProblemCode.SERVICE_DOWN
                        || missing == ProblemCode.MACHINE_DOWN
                        || missing == ProblemCode.CHECK_FAILED;
            default -> false;
        };
    }

    /** Returns whether a problem with this code can be the reason why a node has no quorum. */
    public static boolean explainsMissingQuorum(ProblemCode code) {
        return switch (code) {
            case NOT_JOINED,
                    NOT_ADMITTED,
                    RECOVERED_TWICE,
                    LOG_CONFLICT,
                    LOG_NOT_WRITABLE,
                    DATABASE_UNAVAILABLE,
                    FORMATION_WAITS,
                    FOREIGN_CLUSTER,
                    SELF_FENCED,
                    TABLE_KEY_MISSING,
                    TABLE_DUPLICATES,
                    POOL_EXHAUSTED,
                    TIE_BREAKER_UNAVAILABLE,
                    TIE_BREAKER_OUTDATED,
                    OTHER_NODE_DECIDES,
                    DATA_OUTDATED -> true;
            default -> false;
        };
    }
}
