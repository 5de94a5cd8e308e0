package io.arewealive.core.problems;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Severity;

/**
 * The kinds of subject that publish their own events in addition to alert events. Such an event may already have
 * reported a problem or its resolution.
 */
public enum EventFamily {
    NODE,
    /** A job. Alarm events for jobs are no longer published, but stored events may include them. */
    JOB,
    PACKAGE,
    /** A service, a machine or a check. */
    SERVICE,
    ACTION,
    /** The node that has the problem publishes a local event. */
    LOCAL,
    NONE;

    /** Returns whether an event is about the subject of a problem. */
    public boolean isAbout(Event event, String subject) {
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

    /**
     * Returns true if an event about the subject tells monitoring systems that the subject's alarm with the given
     * severity is resolved or replaced.
     */
    public boolean reportsEnd(Event event, Severity alarm) {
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
