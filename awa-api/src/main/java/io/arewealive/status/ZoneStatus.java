package io.arewealive.status;

import io.arewealive.show.Column;
import io.arewealive.show.Columns;
import java.util.List;

/**
 * Nodes that may fail together, as named by {@code awa.node.zone}. A node is missing until the reporting node has heard from it.
 *
 * @param name the name of the zone
 * @param nodes the names of its nodes
 * @param voters the names of those that vote
 * @param essential whether its loss would now stop all writes, wherever the database or tie-breaker is
 * @param dependsOn what else must survive for writes to continue, and has no known zone: the database, the tie-breaker, or nodes
 */
public record ZoneStatus(
        String name, List<String> nodes, List<String> voters, boolean essential, List<String> dependsOn) {

    /** The columns of this record. */
    public static final Columns<ZoneStatus> COLUMNS = new Columns<>(
            "Zone",
            "Nodes that may fail together.",
            List.of(
                    Column.text("name", "Name of the zone.", ZoneStatus::name),
                    Column.texts("nodes", "Names of its nodes.", ZoneStatus::nodes),
                    Column.texts("voters", "Names of its nodes that vote.", ZoneStatus::voters),
                    Column.flag("essential", "Whether its loss would now stop all writes.", ZoneStatus::essential),
                    Column.texts(
                            "dependsOn",
                            "What else must survive its loss for writes to continue, and has no known zone.",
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
