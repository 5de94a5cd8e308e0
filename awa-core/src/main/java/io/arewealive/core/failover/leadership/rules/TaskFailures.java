package io.arewealive.core.failover.leadership.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The leader tasks that have recently failed on this node. Each failure is remembered for a while, which has two
 * effects. First, a node on which the task is healthy does not hand the leadership over to this node. Second, the
 * failure counts toward this node's share of the balancing group; see {@link GroupPlan}.
 *
 * <p>After a backoff pause, the failures of a group are forgotten gradually, so that this node can get those tasks
 * again: first one failure, a minute later two, then four. If a task fails again, this sequence starts over after twice
 * the pause. A broken node is thus retried with only a few tasks and less and less often, while a repaired node soon
 * gets its share back.
 */
final class TaskFailures {

    private static final long STEP_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long SHOWN_NANOS = Duration.ofMinutes(10).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(32).toNanos();

    /** The remembered failures, keyed by balancing group. A leadership without a group forms its own group. */
    private final Map<String, Group> groups = new HashMap<>();

    /**
     * The latest failure of each leadership, as shown in the status, oldest first. The status keeps showing a failure
     * after a short backoff pause has elapsed, because the task's next attempt may take minutes to fail.
     */
    private final Map<String, Failure> shown = new LinkedHashMap<>();

    private record Failure(String text, long nanos) {}

    void add(LocalCandidate candidate, String text, long nowNanos) {
        var failure = new Failure(text, nowNanos);
        shown.remove(candidate.name());
        shown.put(candidate.name(), failure);
        groups.computeIfAbsent(groupOf(candidate), unused -> new Group()).add(candidate.name(), failure);
    }

    /** Returns the description of the task's remembered failure; empty if there is none. */
    String of(LocalCandidate candidate) {
        Group group = groups.isEmpty() ? null : groups.get(groupOf(candidate));
        Failure failure = group == null ? null : group.failures.get(candidate.name());
        return failure == null ? "" : failure.text();
    }

    /** Returns a failure whose pause is over, but which the status still shows; empty if there is none. */
    String formerOf(LocalCandidate candidate) {
        Failure failure = shown.get(candidate.name());
        return failure != null && of(candidate).isEmpty() ? failure.text() : "";
    }

    /** Forgets the failures that have expired. Returns when to call this again. */
    long forgetDue(long nowNanos) {
        groups.values().removeIf(group -> group.failures.isEmpty() && nowNanos - group.nextNanos >= 0);
        shown.values().removeIf(failure -> nowNanos - failure.nanos() >= SHOWN_NANOS);
        long deadline = shown.isEmpty()
                ? Long.MAX_VALUE
                : shown.values().iterator().next().nanos() + SHOWN_NANOS;
        for (Group group : groups.values()) {
            if (nowNanos - group.nextNanos >= 0) {
                group.forgetSome(nowNanos);
            }
            deadline = Math.min(deadline, group.nextNanos);
        }
        return deadline;
    }

    private static String groupOf(LocalCandidate candidate) {
        return candidate.group().isEmpty() ? "/" + candidate.name() : candidate.group();
    }

    private static final class Group {
        private final Map<String, Failure> failures = new LinkedHashMap<>();
        private long pauseNanos = STEP_NANOS;
        private long nextNanos;

        /**
         * How many entries {@link #forgetSome} has removed from {@link #failures} since the pause was last restarted.
         * Each call removes at most this number plus one, so successive calls remove up to 1, 2 and 4 entries. If this
         * number is not 0, the retries have begun, and a new failure doubles the pause.
         */
        private int forgotten;

        /**
         * Records a failure of a task, and restarts the group's backoff pause.
         *
         * <p>The pause is not restarted if {@link #failures} already contains the task. This matters for a task that
         * fails on every node, and so keeps returning to this node. If each of its failures restarted the pause, the
         * group's other tasks might never be retried.
         */
        void add(String name, Failure failure) {
            if (failures.put(name, failure) == null) {
                pauseNanos = forgotten == 0 ? pauseNanos : Math.min(MAX_PAUSE_NANOS, 2 * pauseNanos);
                forgotten = 0;
                nextNanos = failure.nanos() + pauseNanos;
            }
        }

        void forgetSome(long nowNanos) {
            List<String> old = failures.entrySet().stream()
                    .filter(each -> nowNanos - each.getValue().nanos() >= pauseNanos)
                    .limit(forgotten + 1L)
                    .map(Map.Entry::getKey)
                    .toList();
            old.forEach(failures::remove);
            forgotten += old.size();
            nextNanos = nowNanos + (failures.isEmpty() ? MAX_PAUSE_NANOS : STEP_NANOS);
        }
    }
}
