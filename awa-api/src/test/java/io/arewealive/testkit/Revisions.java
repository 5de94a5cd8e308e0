package io.arewealive.testkit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks numbers that one counter assigned. They must increase in real time: an operation that began after another one had ended must get a
 * greater number or, if it only read the counter, one that is not smaller. The revisions of the store and the fencing tokens are such
 * numbers, across all keys and for any number of operations.
 */
public final class Revisions {

    private Revisions() {}

    /**
     * A number that a client received.
     *
     * @param isAssigned whether the counter was incremented for this number, rather than only read
     * @param operation the operation, for messages
     */
    public record Observation(long invoked, long returned, long number, boolean isAssigned, String operation) {}

    private record Moment(long at, boolean isReturn, Observation observation) {}

    /** Returns the first violation in the revisions of a history, if any. */
    public static Optional<String> check(List<Operation> history) {
        List<Observation> observations = new ArrayList<>();
        for (Operation each : history) {
            String operation = "client " + each.client() + ": " + each.key() + " " + Story.text(each.ask()) + " -> "
                    + Story.text(each.answer());
            if (each.answer() instanceof Answer.Done done) {
                observations.add(new Observation(each.invoked(), each.returned(), done.revision(), true, operation));
            } else if (each.answer() instanceof Answer.ReadResult read) {
                observations.add(
                        new Observation(each.invoked(), each.returned(), read.storeRevision(), false, operation));
            }
        }
        return findViolation(observations);
    }

    /** Returns the first violation in these numbers, if any. */
    public static Optional<String> findViolation(List<Observation> all) {
        return findDuplicate(all).or(() -> findDecrease(all));
    }

    private static Optional<String> findDuplicate(List<Observation> all) {
        Map<Long, Observation> byNumber = new HashMap<>();
        for (Observation each : all) {
            Observation other = each.isAssigned() ? byNumber.put(each.number(), each) : null;
            if (other != null) {
                return Optional.of("@" + each.number() + " was assigned twice:\n  " + other.operation() + "\n  "
                        + each.operation());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> findDecrease(List<Observation> all) {
        List<Moment> moments = new ArrayList<>();
        for (Observation each : all) {
            moments.add(new Moment(each.invoked(), false, each));
            moments.add(new Moment(each.returned(), true, each));
        }
        moments.sort(Comparator.comparingLong(Moment::at).thenComparing(Moment::isReturn));
        IdentityHashMap<Observation, Observation> greatestBefore = new IdentityHashMap<>();
        Observation greatest = new Observation(0, 0, 0, false, "the beginning");
        for (Moment moment : moments) {
            Observation observation = moment.observation();
            if (!moment.isReturn()) {
                greatestBefore.put(observation, greatest);
                continue;
            }
            Observation before = Objects.requireNonNull(greatestBefore.get(observation));
            if (observation.number() < before.number()
                    || (observation.isAssigned() && observation.number() == before.number())) {
                return Optional.of("decreasing numbers: after\n  " + before.operation() + " (@" + before.number()
                        + ") had ended,\n  " + observation.operation() + " (@" + observation.number() + ") began");
            }
            greatest = observation.number() > greatest.number() ? observation : greatest;
        }
        return Optional.empty();
    }
}
