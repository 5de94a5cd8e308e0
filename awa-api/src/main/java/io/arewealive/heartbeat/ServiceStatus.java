package io.arewealive.heartbeat;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a service, as agreed by the cluster.
 *
 * @param name the name of the service
 * @param kind its purpose, for example {@code db}
 * @param mode its type, for example {@code mariadb}
 * @param role its role among services of the same kind, for example {@code master}; {@code na} if not applicable
 * @param cluster the group of services that it belongs to; empty if there is none
 * @param host the host that it runs on
 * @param code its state
 * @param since when this state began, by the clock of the node that observed it
 * @param previous the previous state; empty if unknown
 * @param node the name of the node that monitors it now; empty if there is none
 * @param problem what is wrong, in detail
 * @param cause why no alert is needed; empty if one is
 * @param actions the actions that are available now, for example {@code start}
 * @param first when the monitoring of the service began; empty if unknown
 */
public record ServiceStatus(
        String name,
        String kind,
        String mode,
        String role,
        String cluster,
        String host,
        StateCode code,
        Instant since,
        Optional<StateCode> previous,
        Optional<String> node,
        Optional<String> problem,
        Optional<String> cause,
        List<String> actions,
        Optional<Instant> first)
        implements Condition {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<ServiceStatus> COLUMNS = new Columns<>(
            "Service",
            "A monitored service.",
            Stream.concat(
                            Condition.<ServiceStatus>columns(List.of(
                                            Column.text("name", "Name of the service.", ServiceStatus::name),
                                            Column.text(
                                                    "kind",
                                                    "Purpose of the service, from its configuration.",
                                                    ServiceStatus::kind),
                                            Column.text(
                                                    "mode",
                                                    "Type of the service, from its configuration.",
                                                    ServiceStatus::mode),
                                            Column.text(
                                                    "role",
                                                    "Role among services of the same kind, from its configuration;"
                                                            + " na if not applicable.",
                                                    ServiceStatus::role),
                                            Column.text(
                                                    "cluster",
                                                    "Service group that the service belongs to; empty"
                                                            + " if there is none.",
                                                    ServiceStatus::cluster),
                                            Column.text("host", "Host that the service runs on.", ServiceStatus::host)))
                                    .stream(),
                            Stream.of(Column.maybeTime(
                                    "first", "When monitoring of the service started.", ServiceStatus::first)))
                    .toList(),
            row -> new ServiceStatus(
                    row.text("name"),
                    row.text("kind"),
                    row.text("mode"),
                    row.text("role"),
                    row.text("cluster"),
                    row.text("host"),
                    StateCode.find(row.text("code")).orElse(StateCode.UNKNOWN),
                    row.time("since"),
                    row.maybeText("previous").flatMap(StateCode::find),
                    row.maybeText("node"),
                    row.maybeText("problem"),
                    row.maybeText("cause"),
                    row.texts("actions"),
                    row.maybeTime("first")));

    /** Copies the list. */
    public ServiceStatus {
        actions = List.copyOf(actions);
    }
}
