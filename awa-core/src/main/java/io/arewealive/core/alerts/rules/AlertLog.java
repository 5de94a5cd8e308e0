package io.arewealive.core.alerts.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The open alerts, and the cleared alerts that a receiver may still need. Raising or clearing an alert is a transition;
 * transitions are numbered from 1.
 *
 * @param last the number of the latest transition
 * @param dropped the highest number of a transition that is no longer in the log
 */
public record AlertLog(long last, long dropped, List<Alert> alerts) {
    public static final AlertLog EMPTY = new AlertLog(0, 0, List.of());

    /** How long a cleared alert is kept for a receiver that has not received it yet. */
    public static final Duration BACKLOG = Duration.ofMinutes(15);

    private static final int MAX_CLEARED = 200;

    public AlertLog {
        alerts = alerts.stream().sorted(Comparator.comparingLong(Alert::number)).toList();
    }

    public List<Alert> open() {
        return alerts.stream().filter(Alert::isOpen).toList();
    }

    public List<Report> openReports() {
        return open().stream().map(Alert::report).toList();
    }

    /**
     * Returns the transitions after the given number, in order. Each transition is represented by the alert as it was
     * right after that transition.
     */
    public List<Alert> after(long number) {
        return alerts.stream()
                .flatMap(each -> each.isOpen() ? Stream.of(each) : Stream.of(each.asRaised(), each))
                .filter(each -> each.lastNumber() > number)
                .sorted(Comparator.comparingLong(Alert::lastNumber))
                .toList();
    }

    /** Returns the log after these changes. */
    public AlertLog with(Changes changes, Instant now) {
        return with(changes, now, number -> Alert.stamp(now) + "-" + number);
    }

    /**
     * Returns the log after these changes, with custom ids for the new alerts.
     *
     * @param ids returns the id of a new alert, given the number of the transition that raises it
     */
    AlertLog with(Changes changes, Instant now, LongFunction<String> ids) {
        long number = last;
        List<Alert> next = new ArrayList<>();
        for (Alert alert : alerts) {
            EndReason reason = changes.cleared().get(alert.report().key());
            if (alert.isOpen() && reason != null) {
                number++;
                next.add(new Alert(
                        alert.id(), alert.number(), alert.report(), Optional.of(new Alert.End(number, now, reason))));
            } else {
                next.add(alert);
            }
        }
        for (Report report : changes.raised()) {
            number++;
            next.add(new Alert(ids.apply(number), number, report, Optional.empty()));
        }
        return new AlertLog(number, dropped, next);
    }

    /**
     * Returns the log without the cleared alerts that have been delivered, are too old, or exceed the size limit.
     *
     * @param delivered the number of the last transition that all receivers have received
     */
    public AlertLog pruned(long delivered, Instant now) {
        List<Alert.End> ends = alerts.stream()
                .flatMap(each -> each.end().stream())
                .sorted(Comparator.comparingLong(Alert.End::number))
                .toList();
        long upTo = dropped;
        for (int i = 0; i < ends.size(); i++) {
            Alert.End end = ends.get(i);
            boolean isOld = Duration.between(end.time(), now).abs().compareTo(BACKLOG) > 0;
            if (end.number() <= delivered || isOld || ends.size() - i > MAX_CLEARED) {
                upTo = Math.max(upTo, end.number());
            }
        }
        long limit = upTo;
        return new AlertLog(
                last,
                limit,
                alerts.stream()
                        .filter(each -> each.isOpen() || each.lastNumber() > limit)
                        .toList());
    }
}
