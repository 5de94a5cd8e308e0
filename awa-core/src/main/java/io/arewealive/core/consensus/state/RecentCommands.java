package io.arewealive.core.consensus.state;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.CommandResult;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the outcomes of the latest commands, so that a retry is not applied twice and clients can query the outcomes.
 *
 * <p>The number of stored outcomes is limited, so the oldest outcomes are discarded. A command is not applied if the
 * outcome of an earlier attempt may have been discarded.
 *
 * <p>Part of the replicated state. Called from the loop only.
 */
public final class RecentCommands {

    /** Maximum number of stored outcomes. */
    public static final int MAX_OUTCOMES = 20_000;

    /** The message that explains why the outcome of a forgotten command is unknown. */
    public static final String FORGOTTEN =
            "more than " + MAX_OUTCOMES + " commands were applied since its id was created;"
                    + " check whether its change was made, and if not, submit it again without the id";

    private static final String FOREIGN_ID =
            "its id was created where the log was longer than here, in another cluster or"
                    + " before awa recover --force; check whether its change was made, and if not, submit it again"
                    + " without the id";

    private final Map<CommandId, RememberedOutcome> commands = new LinkedHashMap<>();
    private long lastForgottenIndex;

    Optional<RememberedOutcome> find(CommandId id) {
        return Optional.ofNullable(commands.get(id));
    }

    /**
     * Returns true if a command may have been applied and its outcome since discarded.
     *
     * @param since the commit index when the command's id was created
     */
    boolean mayHaveForgotten(long since) {
        return since < lastForgottenIndex;
    }

    /**
     * Returns the outcome of an earlier attempt of this command. The result is one of the following:
     *
     * <ul>
     *   <li>The stored outcome, if there is one.
     *   <li>An unknown outcome, if an earlier attempt may have been applied. The outcome is also unknown if
     *       {@link Envelope#since} is not below {@code index}, as for an id from another cluster.
     *   <li>Empty, if certainly no earlier attempt was applied.
     * </ul>
     *
     * <p>A discarded outcome is detected as follows. An attempt is applied only at an index after {@code since}. The
     * outcome of an attempt can therefore have been discarded only if {@code since} is lower than the index of the last
     * discarded outcome. This holds for any value of {@code since}, even if the id was created in another cluster.
     *
     * @param index the index of this attempt in the log
     */
    Optional<Outcome> findEarlierOutcome(Envelope envelope, long index) {
        RememberedOutcome earlier = commands.get(envelope.id());
        if (earlier != null) {
            return Optional.of(earlier.result().outcome(envelope.id(), true));
        }
        if (envelope.since() >= 0 && mayHaveForgotten(envelope.since())) {
            return Optional.of(new Outcome.Unknown(envelope.id(), FORGOTTEN, true));
        }
        return envelope.since() >= index
                ? Optional.of(new Outcome.Unknown(envelope.id(), FOREIGN_ID, true))
                : Optional.empty();
    }

    void add(CommandId id, RememberedOutcome ended) {
        commands.put(id, ended);
        if (commands.size() > MAX_OUTCOMES) {
            Iterator<RememberedOutcome> oldest = commands.values().iterator();
            lastForgottenIndex = oldest.next().index();
            oldest.remove();
        }
    }

    void write(WireWriter out) {
        out.i64(lastForgottenIndex);
        out.list(
                commands.entrySet(),
                (w, e) -> e.getValue()
                        .result()
                        .write(w.uuid(e.getKey().value()).i64(e.getValue().index())));
    }

    static RecentCommands read(WireReader in) {
        var memory = new RecentCommands();
        memory.lastForgottenIndex = in.i64();
        int count = in.count(MAX_OUTCOMES);
        for (int i = 0; i < count; i++) {
            var id = new CommandId(in.uuid());
            long index = in.i64();
            memory.commands.put(id, new RememberedOutcome(CommandResult.read(in), index));
        }
        return memory;
    }
}
