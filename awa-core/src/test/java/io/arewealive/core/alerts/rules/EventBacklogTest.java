package io.arewealive.core.alerts.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventBacklogTest {
    private static final String UNWANTED = "unwanted";

    private final List<Event> events = new ArrayList<>();
    private AlertLog log = AlertLog.EMPTY;
    private Position position = new Position(1, 0);
    private Instant now = Instant.EPOCH;
    private long last;
    private long epoch = 1;

    private void publish(String subject, Map<String, String> details) {
        events.add(new Event(EventStream.CLUSTER, ++last, now, EventType.SERVICE, Severity.INFO, subject, "", details));
    }

    private void publish(String... subjects) {
        List.of(subjects).forEach(each -> publish(each, Map.of()));
    }

    private EventBacklog backlog() {
        var filter = new EventBacklog.Filter(event -> !event.subject().equals(UNWANTED), Instant.ofEpochSecond(60));
        return new EventBacklog(events, epoch, log, filter);
    }

    /** Returns the subjects and numbers of each batch. */
    private List<List<String>> deliver() {
        List<List<String>> batches = new ArrayList<>();
        while (backlog().isPending(position)) {
            var step = backlog().next(position, 1, now, now);
            position = step.map(Delivery.Step::next).orElse(backlog().end());
            step.ifPresent(each -> batches.add(((Notice.Events) each.notice())
                    .events().stream()
                            .map(event -> event.subject() + event.number())
                            .toList()));
        }
        return batches;
    }

    @Test
    void burstArrivesCompletelyInBatches() {
        IntStream.range(0, 150).forEach(i -> publish("a", UNWANTED));

        assertEquals(List.of(64, 64, 22), deliver().stream().map(List::size).toList());
    }

    @Test
    void unwantedEventsMoveThePositionOnlyBeforeTheyWouldBeAGap() {
        IntStream.range(0, 1_000).forEach(i -> publish(UNWANTED));
        assertFalse(backlog().isPending(position));
        IntStream.range(0, 100).forEach(i -> publish(UNWANTED));

        assertEquals(List.of(), deliver());
        assertEquals(1_100, position.number());
    }

    @Test
    void newReceiverGetsNoEarlierEvents() {
        publish("a");
        now = now.plusSeconds(60);
        publish("b");
        position = backlog().initial();

        assertEquals(List.of(List.of("b2")), deliver());
    }

    @Test
    void gapAndNewEpochAreFollowedByTheOpenAlerts() {
        var problem = new Problem(ProblemCode.SEVERAL_MASTERS, Severity.CRITICAL, "open", "two", "stop one");
        log = log.with(new Changes(Map.of(), List.of(new Report(problem, now))), now);
        publish("a", "b");
        events.remove(0);
        assertEquals(List.of(List.of("b2", "alerts0", "open0")), deliver());

        epoch++;
        assertEquals(List.of(List.of("alerts0", "open0")), deliver());
    }
}
