package io.arewealive.failover;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The status of a driver on the reporting node.
 *
 * @param name the name of the driver
 * @param leadership the leadership that it follows
 * @param state whether it is started or stopped
 * @param token the fencing token of the node; empty if it is not the leader
 * @param since when the driver entered this state
 * @param problem why the last call failed
 */
public record DriverStatus(
        String name,
        String leadership,
        DriverState state,
        OptionalLong token,
        Instant since,
        Optional<String> problem) {

    /** The state of a driver. */
    public enum DriverState {
        /** Its {@code start} is running or being retried. */
        STARTING,
        /** Its {@code start} has succeeded. */
        STARTED,
        /** Not stopped yet: initially, and while {@code stop} is running or being retried. */
        STOPPING,
        /** Its {@code stop} has succeeded. */
        STOPPED
    }

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<DriverStatus> COLUMNS = new Columns<>(
            "Driver",
            "A driver that follows a leadership on the reporting node.",
            List.of(
                    Column.text("name", "Name of the driver.", DriverStatus::name),
                    Column.text(
                            "leadership", "Name of the leadership that the driver follows.", DriverStatus::leadership),
                    Column.word(
                            "state",
                            "State of the driver: starting, started, stopping or stopped.",
                            DriverStatus::state),
                    Column.maybeNumber(
                            "token",
                            "lease number",
                            "Fencing token of the node, if it is the leader.",
                            DriverStatus::token),
                    Column.time(
                            "since", "When the driver entered this state, by the node's clock.", DriverStatus::since),
                    Column.maybeText("problem", "Why the last call failed.", DriverStatus::problem)),
            row -> new DriverStatus(
                    row.text("name"),
                    row.text("leadership"),
                    row.word("state", DriverState.class),
                    row.maybeNumber("token"),
                    row.time("since"),
                    row.maybeText("problem")));
}
