package io.arewealive.failover;

/**
 * A task that runs on one node at a time: on the leader ({@link Leadership#whileLeader}), or under a lock
 * ({@link Failover#tryRun}).
 */
@FunctionalInterface
public interface LeaderTask {

    /**
     * Runs the task. The thread is interrupted when this node loses the leadership, and the next leader waits until the
     * task has returned. If this node cannot renew its lease any more, for example in a network partition, the next
     * leader waits only a tenth of {@code awa.lease}.
     *
     * @param token the fencing token
     * @throws Exception if the task failed; the log and the status show it
     */
    void run(long token) throws Exception;
}
