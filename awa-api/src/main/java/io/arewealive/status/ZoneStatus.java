package io.arewealive.status;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.List;

/**
 * A zone: a group of nodes that may fail together, as configured with {@code awa.node.zone}. A node is not listed until
 * the reporting node has heard from it.
 *
 * @param name the name of the zone
 * @param nodes the names of the nodes in the zone
 * @param voters the names of the voters in the zone
 * @param essential whether losing the zone now would block all writes, regardless of where the database or tie-breaker
 *     is
 * @param dependsOn the dependencies without a known zone that must survive the loss of this zone for writes to
 *     continue: the database, the tie-breaker, or nodes
 */
public record ZoneStatus(
        String name, List<String> nodes, List<String> voters, boolean essential, List<String> dependsOn) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<ZoneStatus> COLUMNS = new Columns<>(
            "Zone",
            "Nodes that may fail together.",
            List.of(
                    Column.text("name", "Name of the zone.", ZoneStatus::name),
                    Column.texts("nodes", "Names of the nodes in the zone.", ZoneStatus::nodes),
                    Column.texts("voters", "Names of the voters in the zone.", ZoneStatus::voters),
                    Column.flag(
                            "essential", "Whether losing the zone now would block all writes.", ZoneStatus::essential),
                    Column.texts(
                            "dependsOn",
                            "Dependencies without a known zone that must survive the loss of this zone"
                                    + " for writes to continue.",
                            ZoneStatus::dependsOn)),
            row -> new ZoneStatus(
                    row.text("name"),
                    row.texts("nodes"),
                    row.texts("voters"),
                    row.flag("essential"),
                    row.texts("dependsOn")));

    /** Copies the lists. */
    public ZoneStatus {
        nodes = List.copyOf(nodes);
        voters = List.copyOf(voters);
        dependsOn = List.copyOf(dependsOn);
    }
}
