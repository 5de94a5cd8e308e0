package io.arewealive.check;

import java.time.Duration;

/**
 * Runs checks on many nodes at once. Nodes that allow repairs also repair the failures that a check finds.
 *
 * <pre>{@code
 * CheckRun run = awa.checks().begin("""
 *         {"resolver": {"type": "file_contains", "path": "/etc/resolv.conf", "check": "10.0.0.1"}}""", CheckTerms.ALL);
 * while (!run.isOver()) {
 *     run = awa.checks().follow(run.id(), run.results().size(), Duration.ofSeconds(5));
 * }
 * }</pre>
 *
 * <p>Implementations are thread-safe.
 */
public interface Checks {

    /** The maximum number of checks in a run. */
    int MAX_CHECKS = 1_000;

    /** The maximum length of the JSON definition of a check run, in characters. */
    int MAX_CHARACTERS = 400_000;

    /**
     * Starts a check run and returns immediately. Each target node executes the checks once, even if it receives the
     * request several times.
     *
     * @param checks a JSON object that maps the name of each check to its {@code type} and the parameters of that type
     * @param terms the options of the run, such as its target nodes
     * @throws IllegalArgumentException if checks or their parameters are invalid; the message names each of them, and
     *     nothing is sent
     */
    CheckRun begin(String checks, CheckTerms terms);

    /**
     * Waits for further results of a check run. A node keeps its last 100 runs.
     *
     * @param known the number of results that the caller already has; the call returns when there are more, when the
     *     run is complete, or after {@code wait}
     * @throws IllegalArgumentException if this node has not started a run with this id, or no longer keeps it
     */
    CheckRun follow(String id, int known, Duration wait) throws InterruptedException;

    /**
     * Returns how many requests this node has refused since startup. A node refuses actions that its configuration does
     * not allow or that lack a valid signature, and runs that have expired or that it does not understand. Each refusal
     * is logged.
     */
    long refused();
}
