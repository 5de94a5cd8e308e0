package io.arewealive.core.alerts.rules;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;

/** The things that have events of their own beside those of alerts. Such an event may already have reported a problem, or its end. */
enum Topic {
    NODE,
    /** Only a node of an earlier version publishes alarms for jobs. */
    JOB,
    PACKAGE,
    /** Also a machine or a check. */
    SERVICE,
    ACTION,
    /** The node that has the problem publishes a local event. */
    LOCAL,
    NONE;

    static Topic of(Problem problem) {
        return switch (problem.code()) {
            case NODE_OFFLINE, NODE_FLAPPING, INSTANCE_LOST -> NODE;
            case JOB_FAILED, JOB_LOST, JOB_OVERDUE, JOB_HANGING, JOB_UNREGISTERED -> JOB;
            case PACKAGE_NOT_RUNNING,
                    PACKAGE_FAILED,
                    PACKAGE_NOT_STOPPED,
                    PACKAGE_BLOCKED,
                    PACKAGE_RUNS_TWICE,
                    PACKAGE_LINK_DOWN -> PACKAGE;
            case SERVICE_DOWN, SERVICE_FLAPPING, MACHINE_DOWN, CHECK_FAILED -> SERVICE;
            case ACTION_FAILED -> ACTION;
            case LOG_NOT_WRITABLE, STORE_FAILED, NOT_ADMITTED -> LOCAL;
            default -> NONE;
        };
    }

    /** Returns whether an event is about the subject of a problem. */
    boolean isAbout(Event event, String subject) {
        String name = event.subject();
        return switch (this) {
            case NODE -> event.type() == EventType.NODE_STATUS && name.equals(subject);
            case JOB -> name.equals(subject);
            case PACKAGE ->
                event.type() == EventType.PACKAGE
                        && SubjectKind.PACKAGE.of(name).equals(subject);
            case SERVICE ->
                switch (event.type()) {
                    case SERVICE -> SubjectKind.SERVICE.of(name).equals(subject);
                    case INSTANCE -> SubjectKind.MACHINE.of(name).equals(subject);
                    case CHECK -> SubjectKind.ofCheck(name).equals(subject);
                    default -> false;
                };
            case ACTION ->
                event.type() == EventType.ACTION
                        && SubjectKind.ACTION
                                .of(event.details().getOrDefault("id", ""))
                                .equals(subject);
            case LOCAL, NONE -> false;
        };
    }

    /** Returns whether an event about the subject tells consoles that its alarm with this severity is over, or is replaced. */
    boolean reportsEnd(Event event, Severity alarm) {
        return switch (this) {
            case NODE -> event.severity() != alarm;
            case JOB -> event.details().containsKey("over");
            case SERVICE ->
                event.severity() != alarm
                        && event.details().containsKey("code")
                        && !event.details().containsKey("cause");
            case PACKAGE, ACTION, LOCAL, NONE -> false;
        };
    }
}
