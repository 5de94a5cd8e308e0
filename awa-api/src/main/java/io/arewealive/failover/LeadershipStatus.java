package io.arewealive.failover;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The current leader of a leadership and the reasons for its election.
 *
 * @param name the name of the leadership; {@link #MASTER} is the cluster's own
 * @param leader the name of the leader; empty if there is none
 * @param token the fencing token of the leader; every later leader has a greater one
 * @param since when that node became the leader, by its own clock
 * @param candidates the names of all candidates, including the leader
 * @param reasons the reasons for electing that node, one per entry
 * @param problem why the leader cannot be determined
 * @param next the name of the node that would take over if the leader failed now
 */
public record LeadershipStatus(
        String name,
        Optional<String> leader,
        OptionalLong token,
        Optional<Instant> since,
        List<String> candidates,
        List<String> reasons,
        Optional<String> problem,
        Optional<String> next) {

    /** The leadership that every cluster has: its master. */
    public static final String MASTER = "master";

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<LeadershipStatus> COLUMNS = new Columns<>(
            "Leadership",
            "A leadership and its current leader. At most one node of the cluster holds a leadership.",
            List.of(
                    Column.text(
                            "name",
                            "Name of the leadership. Every cluster has the leadership master.",
                            LeadershipStatus::name),
                    Column.maybeText("leader", "Name of the current leader.", LeadershipStatus::leader),
                    Column.maybeNumber(
                            "token",
                            "lease number",
                            "Fencing token of the leader. Every later leader has a greater token.",
                            LeadershipStatus::token),
                    Column.maybeTime(
                            "since",
                            "When the current leader became the leader, by its own clock.",
                            LeadershipStatus::since),
                    Column.texts(
                            "candidates",
                            "Names of all candidates, including the leader.",
                            LeadershipStatus::candidates),
                    Column.texts(
                            "why",
                            "Why the current leader was elected, one reason per entry.",
                            LeadershipStatus::reasons),
                    Column.maybeText("problem", "Why the leader cannot be determined.", LeadershipStatus::problem),
                    Column.maybeText(
                            "next",
                            "Name of the node that would take over if the leader failed now.",
                            LeadershipStatus::next)),
            row -> new LeadershipStatus(
                    row.text("name"),
                    row.maybeText("leader"),
                    row.maybeNumber("token"),
                    row.maybeTime("since"),
                    row.texts("candidates"),
                    row.texts("why"),
                    row.maybeText("problem"),
                    row.maybeText("next")));

    /** Returns a copy with this node as the successor. */
    public LeadershipStatus withNext(Optional<String> other) {
        return new LeadershipStatus(name, leader, token, since, candidates, reasons, problem, other);
    }

    /** Copies the lists. */
    public LeadershipStatus {
        candidates = List.copyOf(candidates);
        reasons = List.copyOf(reasons);
    }
}
