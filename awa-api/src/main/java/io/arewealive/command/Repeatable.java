package io.arewealive.command;

/**
 * An API whose commands are safe to retry when a response is lost. The command id is an idempotency key: a command is
 * applied at most once per id, no matter how often, on which node or how much later it is submitted.
 *
 * <p>Implementations are thread-safe.
 */
public interface Repeatable {

    /**
     * Creates an id for a new command. Call this method immediately before the first attempt, and use the same id for
     * all retries.
     *
     * <p>The cluster remembers the last 20,000 commands. If more commands have been applied since the id was created,
     * the cluster can no longer tell whether an earlier attempt was executed. It then does not execute the command, and
     * returns {@link Outcome.Unknown} with {@code forgotten} set.
     *
     * <p>This method returns immediately, unless the node has had no contact with its cluster since startup. In that
     * case it waits up to 2 s.
     */
    CommandId newCommandId();
}
