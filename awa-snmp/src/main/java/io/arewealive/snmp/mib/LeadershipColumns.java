package io.arewealive.snmp.mib;

import io.arewealive.failover.LeadershipStatus;
import io.arewealive.internal.show.Column;
import java.util.List;

/** Defines {@code awaLeadershipTable}. */
final class LeadershipColumns {

    private LeadershipColumns() {}

    static Table<LeadershipStatus> table() {
        return new Table<>(
                5,
                "awaLeadership",
                LeadershipStatus.COLUMNS.description(),
                "The leaderships and their current leaders, as observed by the reporting node. Unknown values have no"
                        + " instance; lists are one text, separated by semicolons.",
                "Number of the leadership: 31 bits of the CRC-32 of its name, identical on all agents and stable for"
                        + " that name.",
                List.of(
                        Leaf.of(2, "awaLeadershipName", column("name")),
                        Leaf.of(3, "awaLeadershipLeader", column("leader")),
                        Leaf.of(4, "awaLeadershipToken", Syntax.TOKEN, column("token")),
                        Leaf.of(5, "awaLeadershipSince", column("since")),
                        Leaf.of(6, "awaLeadershipCandidates", column("candidates")),
                        Leaf.of(7, "awaLeadershipWhy", column("why")),
                        Leaf.of(8, "awaLeadershipProblem", column("problem"))),
                View::leaderships);
    }

    private static Column<LeadershipStatus> column(String name) {
        return LeadershipStatus.COLUMNS.column(name);
    }
}
