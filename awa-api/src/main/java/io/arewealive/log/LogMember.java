package io.arewealive.log;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.part.Internal;
import io.arewealive.status.NodeState;
import io.arewealive.status.Role;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A node and its role in the replicated log.
 *
 * @param id the id of the node
 * @param name the name of the node
 * @param role its current role: leader, voter, witness, observer or none
 * @param state whether it is alive, as observed by the reporting node
 * @param votes whether it may become a voter, and who decided that
 * @param witness whether it is a witness: a node that runs no work, and normally votes only while there are too few
 *     regular nodes
 * @param match the index up to which it has the log. If the leader reports this, the index on the node's disk;
 *     otherwise the index that the node last reported as applied. Empty if unknown
 * @param lag the number of entries by which it is behind the end of the log (reported by the leader) or behind the
 *     committed index (reported by other nodes); empty if unknown
 * @param lastContact when the reporting node last heard from it; empty if never
 */
public record LogMember(
        NodeId id,
        String name,
        Role role,
        NodeState state,
        Votes votes,
        boolean witness,
        OptionalLong match,
        OptionalLong lag,
        Optional<Instant> lastContact) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<LogMember> COLUMNS = new Columns<>(
            "LogMember",
            "A node and its role in the replicated log.",
            List.of(
                    Column.text(
                            "id",
                            "Id of the node, a UUID.",
                            member -> member.id().toString()),
                    Column.text("name", "Name of the node, unique in the node table.", LogMember::name),
                    Column.word(
                            "role",
                            "Current role of the node: leader, voter, witness, observer or none.",
                            LogMember::role),
                    Column.word(
                            "state", "State of the node: online, suspect, offline, left or unknown.", LogMember::state),
                    Column.word(
                            "votes",
                            "Whether the node may vote: auto or never (its own configuration), added or removed (by"
                                    + " an operator).",
                            LogMember::votes),
                    Column.flag(
                            "witness",
                            "Whether the node is a witness, which votes only when there are too few full nodes.",
                            LogMember::witness),
                    Column.maybeNumber(
                            "match",
                            "index",
                            "Last log index that the node has, as confirmed by the leader or as"
                                    + " reported by the node itself to other nodes.",
                            LogMember::match),
                    Column.maybeNumber(
                            "lag", "entries", "Number of log entries by which the node is behind.", LogMember::lag),
                    Column.maybeTime(
                            "lastContact",
                            "When the reporting node last heard from the node.",
                            LogMember::lastContact)),
            row -> new LogMember(
                    NodeId.parse(row.text("id")),
                    row.text("name"),
                    row.word("role", Role.class),
                    row.word("state", NodeState.class),
                    row.word("votes", Votes.class),
                    row.flag("witness"),
                    row.maybeNumber("match"),
                    row.maybeNumber("lag"),
                    row.maybeTime("lastContact")));

    /** Returns whether the node is currently a voter. */
    public boolean isVoter() {
        return role == Role.LEADER || role == Role.VOTER || role == Role.WITNESS;
    }
}
