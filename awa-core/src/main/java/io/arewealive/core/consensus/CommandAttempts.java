package io.arewealive.core.consensus;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.base.values.BoundedMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Keeps the promises of command ids to the callers of one node. The node may report that nothing was written only if it
 * has created the id, and no other attempt with that id can still be applied. Thread-safe.
 */
public final class CommandAttempts {

    /** Discarding an id is safe, because the id then counts as the id of another node. */
    private static final int MAX_IDS = 10_000;

    private enum Use {
        /** No attempt is in progress, and none can be applied later. */
        NONE,
        /** One attempt is in progress, and no other can be applied later. */
        ONE_ATTEMPT
    }

    private final Map<CommandId, Use> ownIds = new BoundedMap<>(MAX_IDS);

    /** Registers an id that this node has just created, and returns the id. */
    public synchronized CommandId register(CommandId id) {
        ownIds.put(id, Use.NONE);
        return id;
    }

    /**
     * Runs one attempt of a command, and returns an outcome that is true for all attempts with this id. Refuses an id
     * without a log index, because the cluster could mistake a late retry for a new command.
     */
    public Outcome run(CommandId id, Supplier<Outcome> attempt) {
        if (id.logIndex().isEmpty()) {
            return new Outcome.Refused(
                    id,
                    Refusal.INVALID,
                    id + " is not a command id that AWA has issued, so a retry could be executed twice; this attempt"
                            + " was not executed. Get an id from newCommandId() or with the option --new-id of the command changes");
        }
        begin(id);
        return finish(id, attempt.get());
    }

    private synchronized void begin(CommandId id) {
        if (!ownIds.replace(id, Use.NONE, Use.ONE_ATTEMPT)) {
            ownIds.remove(id);
        }
    }

    private synchronized Outcome finish(CommandId id, Outcome outcome) {
        boolean wroteNothing = outcome instanceof Outcome.NoQuorum || outcome instanceof Outcome.NoLeader;
        if (wroteNothing && ownIds.replace(id, Use.ONE_ATTEMPT, Use.NONE)) {
            return outcome;
        }
        ownIds.remove(id);
        return outcome.afterUnknown();
    }
}
