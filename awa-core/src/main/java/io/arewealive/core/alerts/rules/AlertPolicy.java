package io.arewealive.core.alerts.rules;

import io.arewealive.status.ProblemCode;
import java.time.Duration;

/**
 * How the problems of one code become alerts.
 *
 * @param source who knows these problems
 * @param hold how long one must last
 */
public record AlertPolicy(Source source, Hold hold) {

    /** Who knows a problem. */
    public enum Source {
        /** All nodes. The view of the Raft leader counts. */
        CLUSTER,
        /** Only the node that has it, which stores it for the Raft leader. The maintenance of that node mutes it. */
        NODE,
        /** The same, but the problem endangers exclusive work, so that no maintenance mutes it. */
        NODE_UNMUTED,
        /** A node that can store nothing, and therefore notifies its receivers itself. */
        DIRECT
    }

    /** How long a problem must last; at least {@code awa.notify.hold}, if it has a hold. */
    public enum Hold {
        /** The problem is a confirmed fact, which matters however soon it ends. */
        NONE(Duration.ZERO),
        SHORT(Duration.ZERO),
        /** Longer than the election, the retry or the restart that usually ends such a problem. */
        RESTART(Duration.ofMinutes(2)),
        /** Longer than a deployment, in which the nodes differ. */
        DEPLOYMENT(Duration.ofMinutes(15)),
        /** The same, and the status shows the problem as information until then, so that no console alarms either. */
        QUIET_DEPLOYMENT(Duration.ofMinutes(15)),
        /** The problem raises no alert: it is information, a passing state, or the consequence of another one. It keeps an open alert open. */
        NEVER(Duration.ZERO);

        private final Duration minimum;

        Hold(Duration minimum) {
            this.minimum = minimum;
        }

        /** Returns the hold in a cluster with this {@code awa.notify.hold}. */
        public Duration with(Duration notifyHold) {
            return this == NONE || minimum.compareTo(notifyHold) > 0 ? minimum : notifyHold;
        }
    }

    /** Returns the policy of a code. */
    public static AlertPolicy of(ProblemCode code) {
        return switch (code) {
            case JOB_FAILED -> new AlertPolicy(Source.CLUSTER, Hold.NONE);
            case NODE_OFFLINE,
                    NODE_FLAPPING,
                    INSTANCE_LOST,
                    INSTANCES_CRASHING,
                    TABLE_DIFFERS,
                    LOG_NOT_WRITABLE,
                    RECORD_UNREADABLE,
                    LEADER_TASK_FAILED,
                    LEADER_TASK_NOT_STOPPED,
                    JOB_LOST,
                    JOB_OVERDUE,
                    JOB_HANGING,
                    PACKAGE_NOT_RUNNING,
                    PACKAGE_FAILED,
                    PACKAGE_NOT_STOPPED,
                    PACKAGE_BLOCKED,
                    PACKAGE_RUNS_TWICE,
                    PACKAGE_LINK_DOWN,
                    SERVICE_DOWN,
                    SERVICE_FLAPPING,
                    MACHINE_DOWN,
                    CHECK_FAILED,
                    MORE_PROBLEMS,
                    SEVERAL_MASTERS,
                    ACTION_FAILED -> new AlertPolicy(Source.CLUSTER, Hold.SHORT);
            case TOO_FEW_INSTANCES,
                    NODE_BEHIND,
                    CLOCK_OFFSET,
                    DETECTION_SLOWED,
                    LEADERSHIP_VACANT,
                    JOB_UNREGISTERED,
                    PACKAGE_UNCONFIRMED,
                    SERVICES_UNREACHABLE,
                    HANDLER_FAILED -> new AlertPolicy(Source.CLUSTER, Hold.RESTART);
            case HEAP_TOO_SMALL, INSECURE, PACKAGE_FILES_DIFFER, SERVICE_SETTINGS_DIFFER ->
                new AlertPolicy(Source.CLUSTER, Hold.DEPLOYMENT);
            case HOOK_NOT_RUNNING, LOCK_ORPHANED -> new AlertPolicy(Source.CLUSTER, Hold.QUIET_DEPLOYMENT);
            case NODE_SUSPECT,
                    NODE_LEFT,
                    NODE_NEVER_HEARD,
                    NODE_ISOLATED,
                    NO_LEADER,
                    NO_REDUNDANCY,
                    ZONE_ESSENTIAL,
                    MAINTENANCE,
                    SETTING_OVERRIDDEN,
                    SNMP_PORT_CHANGED,
                    DATABASE_EXCLUDED,
                    SAME_NAME_CLUSTER,
                    LOCAL_SERVER_DOWN,
                    JOB_PAUSED,
                    PACKAGE_NODE_LOST,
                    PACKAGE_BOUND -> new AlertPolicy(Source.CLUSTER, Hold.NEVER);
            case UNKNOWN,
                    STATUS_INCOMPLETE,
                    THREAD_FAILED,
                    SETTINGS_NOT_APPLIED,
                    INTERFACE_FAILED,
                    NOT_ADMITTED,
                    RECOVERED_TWICE,
                    LOG_CONFLICT,
                    KEYS_EXPIRING,
                    SNAPSHOT_FAILED,
                    STORE_FAILED,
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
                    HOOK_FAILED,
                    FENCE_UNAVAILABLE,
                    PACKAGE_NOT_RECORDED -> new AlertPolicy(Source.NODE, Hold.SHORT);
            case NOT_JOINED, FORMATION_WAITS, MESSAGES_REFUSED, DATABASE_BEHIND, PACKAGE_UNUSABLE, RECEIVER_FAILED ->
                new AlertPolicy(Source.NODE, Hold.RESTART);
            case SCHEDULES_DIFFER -> new AlertPolicy(Source.NODE, Hold.DEPLOYMENT);
            case TASKS_NOT_STARTED, TASK_SKIPPED, TASK_UNPROTECTED ->
                new AlertPolicy(Source.NODE, Hold.QUIET_DEPLOYMENT);
            case HOOK_NOT_STOPPED -> new AlertPolicy(Source.NODE_UNMUTED, Hold.NONE);
            case NO_QUORUM, NODE_FAILED, STATUS_OUTDATED, ALERTS_NOT_RECORDED ->
                new AlertPolicy(Source.DIRECT, Hold.SHORT);
        };
    }

    /** Returns whether only the node that has such a problem knows it, and stores it for the Raft leader. */
    public boolean isOfNode() {
        return source == Source.NODE || source == Source.NODE_UNMUTED;
    }

    /** Returns the hold of a problem while its subject flaps, which has an alert of its own. */
    static Hold holdWhileFlapping(ProblemCode code) {
        return switch (code) {
            case NODE_OFFLINE, SERVICE_DOWN, MACHINE_DOWN, CHECK_FAILED -> Hold.RESTART;
            default -> of(code).hold();
        };
    }

    /** Returns whether the hold is two minutes longer unless the subject of such a problem has alarmed by an event of its own. */
    public static boolean awaitsEvent(ProblemCode code) {
        return switch (code) {
            case NODE_OFFLINE, PACKAGE_NOT_RUNNING, SERVICE_DOWN, MACHINE_DOWN, CHECK_FAILED -> true;
            default -> false;
        };
    }

    static boolean isFlapping(ProblemCode code) {
        return code == ProblemCode.NODE_FLAPPING || code == ProblemCode.SERVICE_FLAPPING;
    }

    /** Returns whether a problem explains the others with its key, so that their alert should have its code. */
    public static boolean isCause(ProblemCode code) {
        return code == ProblemCode.POOL_EXHAUSTED;
    }

    /** Returns whether a status with the first code may lack a problem with the second one that still exists. */
    static boolean hides(ProblemCode reported, ProblemCode missing) {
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
    static boolean explainsMissingQuorum(ProblemCode code) {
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
