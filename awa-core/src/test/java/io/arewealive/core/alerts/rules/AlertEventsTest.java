package io.arewealive.core.alerts.rules;

import static io.arewealive.status.Severity.CRITICAL;
import static io.arewealive.status.Severity.INFO;
import static io.arewealive.status.Severity.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.internal.AlertDetails;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AlertEventsTest {
    private final List<Event> events = new ArrayList<>();
    private AlertLog log = AlertLog.EMPTY;
    private Instant now = Instant.EPOCH;

    private void publish(EventType type, Severity severity, String subject, Map<String, String> details) {
        events.add(new Event(EventStream.CLUSTER, events.size() + 1, now, type, severity, subject, "", details));
    }

    private Report report(ProblemCode code, Severity severity, String subject) {
        return new Report(new Problem(code, severity, subject, "it is broken", "mend it"), now);
    }

    private Event raise(Report report) {
        return apply(new Changes(Map.of(), List.of(report)));
    }

    private Event clear(Report report) {
        return apply(new Changes(Map.of(report.key(), EndReason.ENDED), List.of()));
    }

    private Event apply(Changes changes) {
        long last = log.last();
        log = log.with(changes, now);
        var draft = AlertEvents.of(log.after(last).get(0), new EventCorrelator(events), List.of());
        var event = new Event(
                EventStream.CLUSTER,
                events.size() + 1,
                now,
                draft.type(),
                draft.severity(),
                draft.subject(),
                draft.message(),
                draft.details());
        events.add(event);
        return event;
    }

    private static String announcer(Event event) {
        return AlertDetails.of(event).orElseThrow().announcedBy().orElse("none");
    }

    @ParameterizedTest
    @EnumSource(ProblemCode.class)
    void everyCodeAlarmsOnceAndItsEventsHaveOneId(ProblemCode code) {
        Report report = report(code, CRITICAL, "schedule x");

        Event raised = raise(report);
        Event cleared = clear(report);

        assertEquals(announcer(raised).equals(AlertDetails.LOCAL) ? INFO : CRITICAL, raised.severity());
        assertEquals(INFO, cleared.severity());
        assertEquals(
                List.of(raised.details().get("alert"), code.word(), "cleared", "true"),
                List.of("alert", "alert_code", "alert_state", "over").stream()
                        .map(cleared.details()::get)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        NODE_OFFLINE,      db-3,               NODE_STATUS, db-3,      awa.node.status
        SERVICE_DOWN,      service web,        SERVICE,     web,       awa.service
        MACHINE_DOWN,      instance m,         INSTANCE,    m,         awa.instance
        CHECK_FAILED,      check disk on db-3, CHECK,       disk/db-3, awa.check
        PACKAGE_FAILED,    package db,         PACKAGE,     db,        awa.package
        ACTION_FAILED,     action 7,           ACTION,      web,       awa.action
        JOB_FAILED,        schedule report,    DEGRADED,    schedule report, awa.degraded
        SERVICE_DOWN,      service web,        SERVICE,     shop,      none
        SERVICE_DOWN,      service web,        PACKAGE,     web,       none
        CLOCK_OFFSET,      db-3,               NODE_STATUS, db-3,      none
        """)
    void alarmOfAnotherEventIsNotRepeated(ProblemCode code, String subject, EventType type, String name, String by) {
        publish(type, WARNING, name, Map.of("id", "7"));

        Event event = raise(report(code, WARNING, subject));

        assertEquals(List.of(by, by.equals("none") ? WARNING : INFO), List.of(announcer(event), event.severity()));
    }

    @Test
    void alarmOfAnEarlierVersionCountsUntilSomethingElseHappens() {
        publish(EventType.DEGRADED, WARNING, "schedule a", Map.of("job", "a"));
        publish(EventType.DEGRADED, WARNING, "schedule b", Map.of("job", "b"));
        publish(EventType.ACTION, INFO, "schedule b", Map.of("job", "b"));
        now = now.plus(Duration.ofDays(3));

        assertEquals(
                INFO,
                raise(report(ProblemCode.JOB_FAILED, WARNING, "schedule a")).severity());
        assertEquals(
                WARNING,
                raise(report(ProblemCode.JOB_FAILED, WARNING, "schedule b")).severity());
        assertEquals(
                "a",
                clear(report(ProblemCode.JOB_FAILED, WARNING, "schedule a"))
                        .details()
                        .get("job"));
    }

    @Test
    void warningDoesNotStandForACriticalProblemAndAnAlarmStandsForOneAlertOnly() {
        publish(EventType.SERVICE, WARNING, "web", Map.of());
        Report down = report(ProblemCode.SERVICE_DOWN, WARNING, "service web");
        assertEquals(INFO, raise(down).severity());
        clear(down);
        assertEquals(WARNING, raise(down).severity());

        publish(EventType.PACKAGE, WARNING, "db", Map.of());
        assertEquals(
                CRITICAL,
                raise(report(ProblemCode.PACKAGE_BLOCKED, CRITICAL, "package db"))
                        .severity());
    }

    @ParameterizedTest
    @CsvSource({"true, true, awa.node.status", "true, false, none", "false, true, none"})
    void endIsGeneralUnlessBothWereReportedByOtherEvents(boolean isLossReported, boolean returns, String by) {
        if (isLossReported) {
            publish(EventType.NODE_STATUS, CRITICAL, "a", Map.of());
        }
        Report offline = report(ProblemCode.NODE_OFFLINE, CRITICAL, "a");
        raise(offline);
        if (returns) {
            publish(EventType.NODE_STATUS, INFO, "a", Map.of());
        }

        assertEquals(by, announcer(clear(offline)));
    }

    @Test
    void problemOfOneNodeHasThatNodeAsItsSubject() {
        Event event = raise(
                report(ProblemCode.HOOK_NOT_STOPPED, CRITICAL, "driver vip").on("a", CRITICAL));

        assertEquals(
                List.of("a", "driver vip on a: it is broken", Optional.of("it is broken")),
                List.of(
                        event.subject(),
                        event.message(),
                        Optional.ofNullable(event.details().get("problem"))));
    }
}
