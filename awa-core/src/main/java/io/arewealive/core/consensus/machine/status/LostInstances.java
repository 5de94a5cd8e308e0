package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.consensus.state.Turnover;
import io.arewealive.core.consensus.state.TurnoverHistory;
import io.arewealive.core.problems.FailureSeries;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Pairs departed instances with newly joined instances, to find the losses that have no replacement.
 *
 * <p>An instance that stopped cleanly is paired with a new instance too. Otherwise the new instances of a rolling
 * update would remain unpaired, and would count as replacements for a crash directly after the update.
 *
 * <p>An instance that stops within a minute of joining does not count as a replacement. For example, a killed instance
 * restarts and joins, but its application fails during startup and closes AWA.
 */
final class LostInstances {
    /** How long a loss is reported. */
    static final Duration SHOWN = Duration.ofMinutes(10);

    /**
     * How early a replacement may join. A new instance can replace a departing instance if it joined at most this long
     * before the departure. However, two instances that joined within this time of each other are assumed to run side
     * by side, and neither replaces the other.
     */
    private static final Duration OVERLAP = Duration.ofMinutes(1);

    /** Losses within this time of each other are assumed to have one cause, such as a failed host. */
    private static final Duration TOGETHER = Duration.ofSeconds(10);

    private final Map<NodeId, Instant> departed = new HashMap<>();
    private final Map<NodeId, Instant> joined = new HashMap<>();
    private final Map<NodeId, Turnover> lossByReplacement = new HashMap<>();
    private final List<Turnover> spare = new ArrayList<>();
    private final Deque<Turnover> stopped = new ArrayDeque<>();
    private final Deque<Turnover> lost = new ArrayDeque<>();
    private FailureSeries crashes = FailureSeries.NONE;
    private Optional<Turnover> lastCrash = Optional.empty();

    /**
     * Evaluates a history of arrivals and departures.
     *
     * @param dismissed the event number up to which losses have been dismissed, and count as clean stops
     */
    LostInstances(List<Turnover> history, long dismissed) {
        history.stream()
                .filter(each -> each.kind() == Turnover.Kind.LOST)
                .forEach(each -> departed.put(each.node(), each.time()));
        for (Turnover each : history) {
            if (each.kind() == Turnover.Kind.JOINED) {
                arrive(each);
            } else {
                depart(each, each.kind() == Turnover.Kind.LOST && each.event() > dismissed);
            }
        }
    }

    /** Returns the recent losses without a replacement, oldest first. */
    List<Turnover> unreplaced(Instant now) {
        return lost.stream().filter(each -> isRecent(each, now)).toList();
    }

    /** Returns the latest series of crashes. Simultaneous crashes count as one. */
    FailureSeries crashes() {
        return crashes;
    }

    Optional<Turnover> lastCrash() {
        return lastCrash;
    }

    /** Returns the names of the instances that have gone without a replacement, the latest first. */
    List<String> missing() {
        return Stream.concat(lost.stream(), stopped.stream())
                .sorted(Comparator.comparingLong(Turnover::event).reversed())
                .map(Turnover::name)
                .toList();
    }

    private void arrive(Turnover arrival) {
        joined.put(arrival.node(), arrival.time());
        spare.removeIf(each -> !isRecent(each, arrival.time()));
        lost.removeIf(each -> !isRecent(each, arrival.time()));
        stopped.removeIf(each -> each.time().plus(OVERLAP).isBefore(arrival.time()));
        // A restarted instance replaces itself, so that a running instance is not reported as lost.
        Turnover loss = lost.stream()
                .filter(each -> each.name().equals(arrival.name()))
                .findFirst()
                .orElse(lost.peek());
        if (loss != null) {
            lost.remove(loss);
            lossByReplacement.put(arrival.node(), loss);
        } else if (stopped.poll() == null) {
            spare.add(arrival);
        }
    }

    private void depart(Turnover departure, boolean isLoss) {
        spare.removeIf(each -> each.node().equals(departure.node()));
        Turnover replaced = lossByReplacement.remove(departure.node());
        if (departure.kind() == Turnover.Kind.LEFT
                && replaced != null
                && departure.time().isBefore(joinOf(departure).plus(TurnoverHistory.STARTUP))) {
            takeReplacement(replaced, each -> each.time().isAfter(joinOf(departure)), lost)
                    .ifPresent(each -> lossByReplacement.put(each.node(), replaced));
            return;
        }
        if (!isLoss) {
            takeReplacement(departure, each -> each.time().isAfter(joinOf(departure)), stopped);
            return;
        }
        boolean isTimeKnown = OfflineReason.of(departure.reason()) != OfflineReason.NOT_HEARD;
        Optional<Turnover> replacement = takeReplacement(
                departure, each -> isTimeKnown ? !isPeer(each, departure) : !isLostWith(each, departure), lost);
        replacement.ifPresent(each -> lossByReplacement.put(each.node(), departure));
        // Do not count the loss as a crash if its replacement joined first, because a deployment starts the new
        // instance and may then kill the old one.
        boolean isDeployment = isTimeKnown
                && replacement
                        .filter(each -> each.time().isBefore(departure.time()))
                        .isPresent();
        if (!isDeployment && !(crashes.count() > 0 && areTogether(crashes.last(), departure.time()))) {
            crashes = crashes.with(departure.time());
            lastCrash = Optional.of(departure);
        }
    }

    /**
     * Takes the first matching spare instance as the replacement for a departure. If there is none, adds the departure
     * to the waiting queue.
     */
    private Optional<Turnover> takeReplacement(Turnover departure, Predicate<Turnover> fits, Deque<Turnover> waiting) {
        Optional<Turnover> found = spare.stream()
                .filter(each -> each.time().plus(OVERLAP).isAfter(departure.time()))
                .filter(fits)
                .findFirst();
        found.ifPresentOrElse(spare::remove, () -> waiting.add(departure));
        return found;
    }

    private boolean isPeer(Turnover arrival, Turnover departure) {
        return arrival.time().isBefore(departure.time())
                && arrival.time().isBefore(joinOf(departure).plus(OVERLAP));
    }

    private boolean isLostWith(Turnover arrival, Turnover departure) {
        return areTogether(departed.getOrDefault(arrival.node(), Instant.EPOCH), departure.time());
    }

    private static boolean areTogether(Instant one, Instant other) {
        return Duration.between(one, other).abs().compareTo(TOGETHER) < 0;
    }

    private Instant joinOf(Turnover departure) {
        return joined.getOrDefault(departure.node(), Instant.EPOCH);
    }

    private static boolean isRecent(Turnover turnover, Instant now) {
        return turnover.time().plus(SHOWN).isAfter(now);
    }
}
