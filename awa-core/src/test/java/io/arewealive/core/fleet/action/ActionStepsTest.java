package io.arewealive.core.fleet.action;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActionStepsTest {
    private final List<String> log = new ArrayList<>();
    private boolean isDemoted;
    private long nanos;

    /** Executes steps in virtual time. The probes find these presences in turn, and then the last one again. */
    private String execute(Function<ActionSteps, Step> first, boolean stopFails, String presences) {
        ServiceAction unused = environment -> {};
        var target = new ServiceDefinition(
                Level.SERVICES,
                Service.named("web"),
                (now, timeout) -> Finding.RUNNING,
                Map.of("start", unused, "stop", unused, "demote", unused),
                Duration.ofMinutes(5));
        Deque<String> results = new ArrayDeque<>(List.of(presences.split(" ", -1)));
        Step step = first.apply(new ActionSteps(target, isDemoted));
        while (!(step instanceof Step.End end)) {
            if (step instanceof Step.Observe observe) {
                Presence presence = Presence.valueOf(results.size() > 1 ? results.remove() : results.element());
                JustifiedRepair justifiedRepair =
                        presence == Presence.SERVING ? JustifiedRepair.NONE : JustifiedRepair.RESTART;
                step = observe.next()
                        .after(Observation.of(StateCode.DEGRADED, "it says so", presence, justifiedRepair), nanos);
            } else if (step instanceof Step.Run run) {
                log.add(run.command().word() + " at " + Duration.ofNanos(nanos).toMillis());
                boolean fails = stopFails && run.command() == ActionType.STOP;
                step = run.next().after(Optional.of("refused").filter(any -> fails), nanos);
            } else if (step instanceof Step.Pause pause) {
                nanos += pause.time().toNanos();
                step = pause.next().apply(nanos);
            }
        }
        log.add(end.failure().isEmpty() ? "done" : "failed");
        return String.join("; ", log);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        START,   false, SERVING,                                     done
        START,   false, REFUSED ANSWERING SERVING,                   start at 0; done
        START,   false, REFUSED,                                     start at 0; failed
        STOP,    false, SERVING,                                     stop at 0; failed
        STOP,    false, SERVING ANSWERING,                           stop at 0; done
        STOP,    true,  SERVING REFUSED,                             stop at 0; failed
        STOP,    true,  REFUSED,                                     stop at 0; done
        STOP,    true,  ABSENT,                                      stop at 0; done
        STOP,    true,  ANSWERING,                                   stop at 0; failed
        STOP,    true,  SILENT,                                      stop at 0; failed
        STOP,    true,  UNKNOWN,                                     stop at 0; failed
        RESTART, true,  UNKNOWN UNKNOWN SERVING,                     stop at 0; start at 0; done
        RESTART, false, SERVING ANSWERING ANSWERING REFUSED SERVING, stop at 0; start at 200; done
        RESTART, false, SERVING ANSWERING,                           stop at 0; start at 30000; failed
        PROMOTE, false, ANSWERING,                                   failed
        """)
    void actionEndsAsItsProbesProve(ActionType type, boolean stopFails, String presences, String expected) {
        var order = new ActionOrder(Level.SERVICES, type, "web");

        assertEquals(expected, execute(steps -> steps.of(order), stopFails, presences));
    }

    @Test
    void formerMasterIsDemotedAgainAfterItsStart() {
        var order = new ActionOrder(Level.SERVICES, ActionType.START, "web");
        isDemoted = true;

        assertEquals("start at 0; demote at 0; done", execute(steps -> steps.of(order), false, "REFUSED SERVING"));
    }

    @Test
    void retryDemotesAFormerMasterThatTheFailedAttemptHasStarted() {
        var order = new ActionOrder(Level.SERVICES, ActionType.START, "web");
        isDemoted = true;

        assertEquals("demote at 0; done", execute(steps -> steps.ofRetry(order), false, "SERVING"));
    }

    @Test
    void firstStartLeavesAFormerMasterAloneThatRuns() {
        var order = new ActionOrder(Level.SERVICES, ActionType.START, "web");
        isDemoted = true;

        assertEquals("done", execute(steps -> steps.of(order), false, "SERVING"));
    }

    @Test
    void repairLeavesAServiceAloneThatHasRecovered() {
        assertEquals("failed", execute(ActionSteps::ofRepair, false, "SERVING"));
    }
}
