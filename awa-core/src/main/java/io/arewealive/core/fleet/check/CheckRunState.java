package io.arewealive.core.fleet.check;

import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** The state of a check run that this node has started in the cluster. Thread-safe. */
final class CheckRunState {

    private final String id;
    // guarded by this
    private final Set<String> waiting;
    private final Set<String> begun = new LinkedHashSet<>();
    private final List<CheckResult> results = new ArrayList<>();

    CheckRunState(String id, List<String> nodes) {
        this.id = id;
        this.waiting = new LinkedHashSet<>(nodes);
    }

    /** Records that a node has started the run and will report its results later. */
    synchronized void begun(String node) {
        begun.add(node);
    }

    synchronized boolean hasBegun(String node) {
        return begun.contains(node);
    }

    /**
     * Adds the complete results of a node. They replace the node's partial results and any "not reached" placeholders.
     * Later results from the same node are ignored.
     */
    synchronized void addResults(String node, List<CheckResult> said) {
        boolean wasAssumed = results.removeIf(result -> result.node().equals(node)
                && (waiting.contains(node) || result.state() == CheckResult.CheckState.NOT_REACHED));
        boolean isKnown = results.stream().anyMatch(result -> result.node().equals(node));
        if (waiting.remove(node) || wasAssumed || !isKnown) {
            results.addAll(said);
            notifyAll();
        }
    }

    /** Replaces the partial results of a node that has not finished. */
    synchronized void addPartialResults(String node, List<CheckResult> some) {
        if (waiting.contains(node)) {
            begun.add(node);
            results.removeIf(result -> result.node().equals(node));
            results.addAll(some);
            notifyAll();
        }
    }

    /**
     * Stops waiting for a node, and uses the given placeholder results for the checks that the node has not reported.
     */
    synchronized void stopWaiting(String node, List<CheckResult> instead) {
        Set<String> known = results.stream()
                .filter(result -> result.node().equals(node))
                .map(CheckResult::check)
                .collect(Collectors.toSet());
        if (waiting.remove(node)) {
            instead.stream().filter(result -> !known.contains(result.check())).forEach(results::add);
            notifyAll();
        }
    }

    synchronized List<String> waiting() {
        return List.copyOf(waiting);
    }

    synchronized CheckRun snapshot() {
        return new CheckRun(id, List.copyOf(waiting), results);
    }

    synchronized CheckRun await(int known, Duration wait, LongSupplier nanos) throws InterruptedException {
        long end = nanos.getAsLong() + wait.toNanos();
        while (results.size() <= known && !waiting.isEmpty()) {
            long left = end - nanos.getAsLong();
            if (left <= 0) {
                break;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return snapshot();
    }
}
