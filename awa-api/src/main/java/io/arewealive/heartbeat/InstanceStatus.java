package io.arewealive.heartbeat;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of an instance, as agreed by the cluster.
 *
 * @param name the name of the instance
 * @param ip its address; empty if it has none now
 * @param provider the name of its provider; {@code local} for instances from the configuration of a node
 * @param code its state
 * @param since when this state began, by the clock of the node that observed it
 * @param previous the previous state; empty if unknown
 * @param node the name of the node that monitors it now; empty if there is none
 * @param problem what is wrong, in detail
 * @param cause why no alert is needed; empty if one is
 * @param actions the actions that are available now, for example {@code start}
 */
public record InstanceStatus(
        String name,
        String ip,
        String provider,
        StateCode code,
        Instant since,
        Optional<StateCode> previous,
        Optional<String> node,
        Optional<String> problem,
        Optional<String> cause,
        List<String> actions)
        implements Condition {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<InstanceStatus> COLUMNS = new Columns<>(
            "Instance",
            "An instance that services run on.",
            Condition.columns(List.of(
                    Column.text("name", "Name of the instance.", InstanceStatus::name),
                    Column.text("ip", "IP address of the instance; empty if it has none now.", InstanceStatus::ip),
                    Column.text(
                            "provider",
                            "Name of the instance's provider; local for instances that are defined in a"
                                    + " node's configuration.",
                            InstanceStatus::provider))),
            row -> new InstanceStatus(
                    row.text("name"),
                    row.text("ip"),
                    row.text("provider"),
                    StateCode.find(row.text("code")).orElse(StateCode.UNKNOWN),
                    row.time("since"),
                    row.maybeText("previous").flatMap(StateCode::find),
                    row.maybeText("node"),
                    row.maybeText("problem"),
                    row.maybeText("cause"),
                    row.texts("actions")));

    /** Copies the list. */
    public InstanceStatus {
        actions = List.copyOf(actions);
    }
}
