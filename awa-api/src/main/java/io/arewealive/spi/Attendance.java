package io.arewealive.spi;

import io.arewealive.failover.Takeover;
import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The response of a node to a driver in another process; see {@link RemoteHooks#pollRemoteHook}.
 *
 * @param node the name of the node
 * @param takeover the leadership that the node holds; empty if it is not the leader
 * @param valid how long the leadership is guaranteed, counted from when the node created this response; the driver
 *     counts from when it sent the request, and adds {@code waited}
 * @param waited how long the node waited for a change before it responded
 */
public record Attendance(String node, Optional<Takeover> takeover, Duration valid, Duration waited) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<Attendance> COLUMNS = new Columns<>(
            "Attendance",
            "The response of a node to a driver in another process.",
            List.of(
                    Column.number(
                            "validMillis",
                            "milliseconds",
                            "How long the node is guaranteed to remain the leader.",
                            answer -> answer.valid().toMillis()),
                    Column.number(
                            "waitedMillis",
                            "milliseconds",
                            "How long the node waited for a change before it responded.",
                            answer -> answer.waited().toMillis()),
                    Column.maybeText(
                            "leadership",
                            "Name of the leadership that the node holds.",
                            answer -> answer.takeover().map(Takeover::leadership)),
                    Column.text("node", "Name of the node.", Attendance::node),
                    Column.number(
                            "token",
                            "lease number",
                            "Fencing token of the leadership; 0 if the node is not the leader.",
                            answer -> answer.takeover().map(Takeover::token).orElse(0L)),
                    Column.maybeTime(
                            "since",
                            "When the node became the leader, by its own clock.",
                            answer -> answer.takeover().map(Takeover::since)),
                    Column.maybeText(
                            "before",
                            "Name of the previous leader.",
                            answer -> answer.takeover().flatMap(Takeover::before)),
                    Column.texts(
                            "why",
                            "Why this node was elected, one reason per entry.",
                            answer -> answer.takeover().map(Takeover::reasons).orElse(List.of()))),
            row -> new Attendance(
                    row.text("node"),
                    row.maybeText("leadership")
                            .map(leadership -> new Takeover(
                                    leadership,
                                    row.text("node"),
                                    row.number("token"),
                                    row.time("since"),
                                    row.maybeText("before"),
                                    row.texts("why"))),
                    Duration.ofMillis(row.number("validMillis")),
                    Duration.ofMillis(row.number("waitedMillis"))));
}
