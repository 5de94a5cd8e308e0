package io.arewealive.core.alerts.receivers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.event.Event;
import io.arewealive.spi.EventReceiver;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ExtensionReceiverTest implements EventReceiver {

    private final List<String> sent = new ArrayList<>();
    private final List<SendResult> results = new ArrayList<>();
    private final ExtensionReceiver receiver = new ExtensionReceiver("traps", this, Instant.EPOCH);
    private Supplier<Optional<String>> failure = Optional::empty;

    @Override
    public boolean accepts(Event event) {
        return !event.subject().equals("unwanted");
    }

    @Override
    public void send(List<Event> events, Consumer<Optional<String>> then) {
        sent.add(events.stream().map(Event::subject).collect(Collectors.joining(" ")));
        then.accept(failure.get());
    }

    private static Alert alert(String subject) {
        return new Alert(
                subject,
                1,
                new Report(new Problem(ProblemCode.NO_QUORUM, Severity.CRITICAL, subject, "", ""), Instant.EPOCH),
                Optional.empty());
    }

    @Test
    void getsEachAcceptedAlertOfASummaryOnce() {
        receiver.send(new Notice.Transition(alert("unwanted")), results::add);
        receiver.send(
                new Notice.Summary(
                        "s",
                        Instant.EPOCH,
                        List.of(alert("a"), alert("b")),
                        List.of(alert("b"), alert("unwanted"), alert("c")),
                        false),
                results::add);

        assertEquals(List.of("a b c"), sent);
        assertEquals(Collections.nCopies(2, SendResult.DELIVERED), results);
    }

    @Test
    void failureOrExceptionIsNoDelivery() {
        failure = () -> Optional.of("no answer");
        receiver.send(new Notice.Transition(alert("a")), results::add);
        failure = () -> {
            throw new IllegalStateException("closed");
        };
        receiver.send(new Notice.Transition(alert("a")), results::add);

        assertEquals(
                List.of(SendResult.failed("no answer"), SendResult.failed("java.lang.IllegalStateException: closed")),
                results);
    }
}
