package io.arewealive.core.alerts.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Remembers the messages that a receiver has permanently rejected, until the receiver accepts a summary in their place.
 * Not thread-safe.
 */
final class SkippedMessages {

    private static final int MAX_LISTED = 20;
    private static final Duration FIRST_DELAY = Duration.ofSeconds(30);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

    private final List<Alert> transitions = new ArrayList<>();
    private Optional<String> cause = Optional.empty();
    private long dueNanos;

    void add(List<Alert> skipped, String why, long nowNanos) {
        if (cause.isEmpty()) {
            dueNanos = nowNanos + FIRST_DELAY.toNanos();
        }
        cause = Optional.of(why);
        update(skipped);
        skipped.stream()
                .filter(each -> !transitions.contains(each))
                .limit(MAX_LISTED - transitions.size())
                .toList()
                .forEach(transitions::add);
    }

    /**
     * Replaces skipped alerts with their newer versions, so that the summary also lists a skipped alert that has since
     * been cleared.
     */
    void update(List<Alert> later) {
        for (Alert alert : later) {
            transitions.replaceAll(each -> each.id().equals(alert.id()) ? alert : each);
        }
    }

    /** Returns the summary if it is due. The caller adds the open alerts. */
    Optional<Notice> summary(long nowNanos, Instant now) {
        if (cause.isEmpty() || nowNanos - dueNanos < 0) {
            return Optional.empty();
        }
        List<Alert> cleared =
                transitions.stream().filter(each -> !each.isOpen()).toList();
        return Optional.of(new Notice.Summary(Alert.stamp(now) + "-r", now, cleared, List.of(), false));
    }

    void summaryRejected(String why, long nowNanos) {
        cause = Optional.of(why);
        dueNanos = nowNanos + RETRY_DELAY.toNanos();
    }

    void summaryDelivered() {
        cause = Optional.empty();
        transitions.clear();
    }

    Optional<String> cause() {
        return cause;
    }
}
