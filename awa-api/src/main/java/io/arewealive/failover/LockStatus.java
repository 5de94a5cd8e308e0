package io.arewealive.failover;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A lock that is held.
 *
 * @param name the name of the lock
 * @param holder the name of the node that has acquired it; empty if its record cannot be read
 * @param since when it was requested, by the clock of that node
 * @param token its fencing token
 */
public record LockStatus(String name, Optional<String> holder, Optional<Instant> since, long token) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<LockStatus> COLUMNS = new Columns<>(
            "Lock",
            "A lock that is held.",
            List.of(
                    Column.text("name", "Name of the lock.", LockStatus::name),
                    Column.maybeText("holder", "The node that acquired the lock.", LockStatus::holder),
                    Column.maybeTime("since", "When the lock was requested.", LockStatus::since),
                    Column.number("token", "fencing token", "Fencing token of the lock.", LockStatus::token)),
            row -> new LockStatus(
                    row.text("name"), row.maybeText("holder"), row.maybeTime("since"), row.number("token")));
}
