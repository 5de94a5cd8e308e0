package io.arewealive.status;

import io.arewealive.health.HealthState;
import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;

/**
 * The latest result of a health check on one node.
 *
 * @param name the name of the check
 * @param node the name of the node
 * @param state the latest result
 * @param severity how serious the result is. A failure is only {@link Severity#INFO} while it raises no alert, for
 *     example during startup or maintenance, or after a single failed call
 * @param essential whether the check is {@linkplain io.arewealive.health.HealthOptions#asEssential essential}
 * @param since when the check entered this state, by the clock of its node
 * @param text the explanation from the check, or its exception; may be empty
 */
public record HealthCheckStatus(
        String name, String node, HealthState state, Severity severity, boolean essential, Instant since, String text) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<HealthCheckStatus> COLUMNS = new Columns<>(
            "HealthCheck",
            "The latest result of a health check on one node.",
            List.of(
                    Column.text("name", "Name of the health check.", HealthCheckStatus::name),
                    Column.text("node", "Name of the node that runs the check.", HealthCheckStatus::node),
                    Column.word("state", "Latest result: up, degraded, down or unknown.", HealthCheckStatus::state),
                    Column.word(
                            "severity",
                            "Severity of the result: warning or critical if it raises an alert, otherwise info.",
                            HealthCheckStatus::severity),
                    Column.flag(
                            "essential",
                            "Whether traffic and work avoid the node while the check is down.",
                            HealthCheckStatus::essential),
                    Column.time("since", "When the check entered this state.", HealthCheckStatus::since),
                    Column.text("text", "Explanation of the result; may be empty.", HealthCheckStatus::text)),
            row -> new HealthCheckStatus(
                    row.text("name"),
                    row.text("node"),
                    row.word("state", HealthState.class),
                    row.word("severity", Severity.class),
                    row.flag("essential"),
                    row.time("since"),
                    row.text("text")));
}
