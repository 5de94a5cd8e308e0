package io.arewealive.core.failover.jobs.rules;

import io.arewealive.failover.JobState;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.Attempt;
import io.arewealive.internal.RunHistory;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The last run of a scheduled job, as stored in the cluster.
 *
 * @param schedule the schedule as text, for operators
 * @param due when the run was due
 * @param node the id of the node that executed the run
 * @param name the name of that node at that time
 * @param start the incarnation of that node
 * @param state whether the run is in progress, or its outcome
 * @param began when the run started
 * @param ended when the run finished
 * @param message the failure message
 * @param isLeased whether the run started with a {@link RunLease}; runs of older AWA versions have no lease
 * @param earlier the runs before this run
 * @param failingSince when the job began to fail: the start time of the first failed run since the last success; empty
 *     if there is none. A run counts only if it hung, or if it failed with no retry left
 * @param isWithdrawn whether the application interrupted the run by closing the job's registration. Such a run is stored
 *     as failed, but does not mark the job as failing
 */
public record ScheduledRun(
        String schedule,
        Instant due,
        NodeId node,
        String name,
        long start,
        RunState state,
        Instant began,
        Optional<Instant> ended,
        Optional<String> message,
        boolean isLeased,
        Attempt attempt,
        RunHistory earlier,
        Optional<Instant> failingSince,
        boolean isWithdrawn) {

    /** Returns true if both objects describe the same attempt of the same run, regardless of its state. */
    boolean isSameAs(ScheduledRun other) {
        return isOf(other.node, other.start) && due.equals(other.due) && attempt.number() == other.attempt.number();
    }

    boolean isOf(NodeId other, long otherStart) {
        return node.equals(other) && start == otherStart;
    }

    /** Returns a copy with an unknown outcome, for a run whose process was lost before it reported an outcome. */
    ScheduledRun lost() {
        return with(RunState.UNKNOWN, began, ended, message, attempt, earlier, failingSince, isWithdrawn);
    }

    ScheduledRun endedAs(Optional<String> failure, Attempt result, Instant when) {
        RunState how = failure.isEmpty() ? RunState.DONE : RunState.FAILED;
        return with(how, began, Optional.of(when), failure, result, earlier, failingSince, isWithdrawn);
    }

    ScheduledRun begunAt(Instant time) {
        return with(state, time, ended, message, attempt, earlier, failingSince, isWithdrawn);
    }

    ScheduledRun withFailingSince(Optional<Instant> time) {
        return with(state, began, ended, message, attempt, earlier, time, isWithdrawn);
    }

    ScheduledRun withdrawn() {
        return with(state, began, ended, message, attempt, earlier, failingSince, true);
    }

    ScheduledRun withoutHistory(Optional<String> text) {
        return with(state, began, ended, text, attempt, earlier.limitedTo(0), failingSince, isWithdrawn);
    }

    private ScheduledRun with(
            RunState state,
            Instant began,
            Optional<Instant> ended,
            Optional<String> message,
            Attempt attempt,
            RunHistory earlier,
            Optional<Instant> failingSince,
            boolean isWithdrawn) {
        return new ScheduledRun(
                schedule,
                due,
                node,
                name,
                start,
                state,
                began,
                ended,
                message,
                isLeased,
                attempt,
                earlier,
                failingSince,
                isWithdrawn);
    }

    /**
     * Truncates a text to the given length without splitting a surrogate pair, and appends an ellipsis if anything was
     * cut.
     */
    public static String shortened(String text, int length) {
        return text.length() <= length
                ? text
                : text.substring(0, Character.isLowSurrogate(text.charAt(length)) ? length - 1 : length) + "…";
    }

    /** Returns the job's run history, including this run. */
    public RunHistory history(String job) {
        OptionalLong millis = ended.stream()
                .mapToLong(end -> Math.max(0, Duration.between(began, end).toMillis()))
                .findAny();
        return earlier.with(new RunStatus(job, due, attempt.number(), name, state, began, millis, message));
    }

    /** Returns a description for operators if the run failed or its outcome is unknown. */
    Optional<String> problem() {
        String repetition = attempt.repeatAt().isPresent() ? "; attempt " + (attempt.number() + 1) + " follows" : "";
        return state == RunState.RUNNING || jobState() == JobState.WAITING
                ? Optional.empty()
                : Optional.of(describeFailure(state, name, message) + repetition);
    }

    static String describeFailure(RunState outcome, String node, Optional<String> message) {
        return outcome == RunState.UNKNOWN
                ? "the outcome of the last run is unknown: " + node + " was lost before it reported one"
                : "the last run failed on " + node + ": " + message.orElse("no reason given");
    }

    /** Returns the state of the job, as far as this run determines it. */
    JobState jobState() {
        boolean isRepeated = attempt.repeatAt().isPresent();
        return switch (state) {
            case RUNNING -> JobState.RUNNING;
            case DONE -> JobState.WAITING;
            case FAILED -> isRepeated ? JobState.RETRYING : stateAfterFailure();
            case UNKNOWN -> isRepeated ? JobState.RETRYING : JobState.LOST;
        };
    }

    private JobState stateAfterFailure() {
        return isWithdrawn && failingSince.isEmpty() ? JobState.WAITING : JobState.FAILED;
    }
}
