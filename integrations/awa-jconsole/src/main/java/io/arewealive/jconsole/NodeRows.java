package io.arewealive.jconsole;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the node table of the tab. Health and release have a column only if some node has a value. */
final class NodeRows {

    private static final String UNKNOWN = "unknown";

    private final Items status;
    private final Map<String, Tone> alertsByNode = new HashMap<>();
    private final boolean hasHealth;
    private final boolean hasRelease;

    NodeRows(Items status) {
        this.status = status;
        List<Items> nodes = status.rows("Nodes");
        this.hasHealth = nodes.stream().anyMatch(node -> !health(node).equals(UNKNOWN));
        this.hasRelease =
                nodes.stream().anyMatch(node -> !node.textOr("release", "").isEmpty());
        if (status.has("HealthChecks")) {
            status.rows("HealthChecks").stream()
                    .filter(check -> !check.text("severity").equals("info"))
                    .forEach(check -> alertsByNode.merge(
                            check.text("node"), Tone.ofSeverity(check.text("severity")), Tone::worse));
        }
    }

    Table table() {
        List<String> columns = new ArrayList<>(List.of("Name", "Status"));
        if (hasHealth) {
            columns.add("Health");
        }
        if (hasRelease) {
            columns.add("Release");
        }
        columns.addAll(List.of("Role", "Host", "Port", "Table version", "Since", "Note"));
        return Table.of(
                "Node table, version " + status.number("TableVersion"),
                columns,
                status.rows("Nodes"),
                this::cells,
                node -> Tone.worse(stateTone(node), alert(node)));
    }

    private List<String> cells(Items node) {
        List<String> cells = new ArrayList<>();
        cells.add(node.text("name"));
        cells.add(stateTone(node).mark(node.text("status")));
        if (hasHealth) {
            cells.add(healthCell(node));
        }
        if (hasRelease) {
            cells.add(node.textOr("release", ""));
        }
        long version = node.number("version");
        cells.addAll(List.of(
                node.text("role"),
                node.text("host"),
                Long.toString(node.number("port")),
                version < 0 ? UNKNOWN : Long.toString(version),
                node.time("since"),
                note(node)));
        return List.copyOf(cells);
    }

    private String healthCell(Items node) {
        String health = health(node);
        String failing = node.has("failingChecks") ? node.texts("failingChecks") : "";
        Tone tone = Tone.worse(alert(node), health.equals("up") ? Tone.GOOD : Tone.IDLE);
        return tone.mark(failing.isEmpty() ? health : health + ": " + failing);
    }

    private Tone alert(Items node) {
        return alertsByNode.getOrDefault(node.text("name"), Tone.GOOD);
    }

    private static String health(Items node) {
        return node.textOr("health", UNKNOWN);
    }

    private static Tone stateTone(Items node) {
        if (HealthRules.isInMaintenance(node)) {
            return Tone.IDLE;
        }
        return switch (node.text("status")) {
            case "online" -> Tone.GOOD;
            case "offline" -> node.text("lifetime").equals("permanent") ? Tone.BAD : Tone.WARN;
            default -> Tone.WARN;
        };
    }

    private static String note(Items node) {
        String reason = node.text("reason");
        if (!HealthRules.isInMaintenance(node)) {
            return reason;
        }
        return "maintenance until " + node.time("maintenanceUntil") + (reason.isEmpty() ? "" : "; " + reason);
    }
}
