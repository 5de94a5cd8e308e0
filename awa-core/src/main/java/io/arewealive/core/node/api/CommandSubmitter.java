package io.arewealive.core.node.api;

import io.arewealive.Cluster;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.CommandAttempts;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.remedy.SharedTexts;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.NoReply;
import io.arewealive.core.runtime.PendingCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Submits commands to the loop and waits for their outcomes.
 *
 * @param author the author that is recorded with the commands
 */
public record CommandSubmitter(PendingCalls calls, CommandAttempts attempts, Wording wording, String author) {

    /** The author if the caller does not name one. */
    private static final String DEFAULT_AUTHOR = "operator";

    static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    public CommandSubmitter(PendingCalls calls, Wording wording) {
        this(calls, new CommandAttempts(), wording, DEFAULT_AUTHOR);
    }

    /** Returns a submitter for another author. */
    public CommandSubmitter by(String whom) {
        return new CommandSubmitter(calls, attempts, wording, Cluster.requireAuthor(whom));
    }

    CommandId newCommandId() {
        return attempts.register(calls.newCommandId());
    }

    /** Submits a command and waits for its outcome. The id prevents the command from being executed twice. */
    public Outcome submit(CommandId id, Command command, Duration timeout) {
        requireTimeout(timeout);
        return attempts.run(id, () -> execute(id, command, timeout));
    }

    /** Submits a command as part of an attempt in {@link CommandAttempts#run}, and waits for its outcome. */
    Outcome execute(CommandId id, Command command, Duration timeout) {
        boolean isEarlyId = calls.startup().takeEarlyId(id);
        Duration left = calls.startup().await(timeout);
        Outcome outcome = send(id, command, left);
        if (isEarlyId && outcome instanceof Outcome.Unknown unknown && unknown.forgotten()) {
            // The id was created during startup, before this node knew the commit index. The id therefore looked old,
            // and the cluster mistook the command for a retry whose outcome is no longer stored. Retry with a new id.
            // This is safe, because the cluster never applies the command under the old id.
            return send(calls.newCommandId(), command, left);
        }
        return outcome;
    }

    private Outcome send(CommandId id, Command command, Duration left) {
        return inOwnWording(calls.ask(
                Outcome.class,
                left,
                token -> new Input.Submit(token, id, author, command, left.toNanos()),
                noReply -> outcomeOf(id, noReply)));
    }

    private Outcome inOwnWording(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused
                ? new Outcome.Refused(
                        refused.commandId(),
                        refused.reason(),
                        refused.revision(),
                        SharedTexts.in(wording.style(), refused.message()))
                : outcome;
    }

    private static Outcome outcomeOf(CommandId id, NoReply noReply) {
        return noReply.mayHaveEffect()
                ? new Outcome.Unknown(id, noReply.reason() + "; query the outcome later by the command's id " + id)
                : new Outcome.NoLeader(id, "nothing was written, because " + noReply.message());
    }

    /**
     * Submits a command without waiting.
     *
     * @param earlier the id to use; empty for a new one
     * @param then receives the outcome, on any thread, and must return immediately
     */
    public void submit(Optional<CommandId> earlier, Command command, Duration timeout, Consumer<Outcome> then) {
        requireTimeout(timeout);
        CommandId id = earlier.orElseGet(calls::newCommandId);
        calls.askAsync(
                Outcome.class,
                token -> new Input.Submit(token, id, author, command, timeout.toNanos()),
                noReply -> outcomeOf(id, noReply),
                outcome -> then.accept(inOwnWording(outcome)));
    }

    static void requireTimeout(Duration timeout) {
        if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("timeout " + timeout.toMillis() + "ms must lie between 1ms and 10m");
        }
    }
}
