package io.arewealive.http.page;

import io.arewealive.http.page.Past.NodeAvailability;
import io.arewealive.internal.history.Outage;
import io.arewealive.internal.history.Span;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Role;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The section with one tile for each node. */
record NodeTiles(ClusterStatus status, Past past, HealthMarks health) {

    private static final int VISIBLE = 9;

    Element render() {
        List<NodeStatus> nodes = status.nodes().size() <= VISIBLE ? status.nodes() : byUrgency();
        boolean restIsOnline = nodes.stream().skip(VISIBLE).allMatch(node -> node.state() == NodeState.ONLINE);
        Element card = Cards.card("nodes", "Nodes")
                .add(new Element("p", "legend")
                        .set("aria-hidden", "true")
                        .add(key("good", "online"))
                        .add(key("bad", "outage"))
                        .add(key("idle", "no data")));
        return Cards.addFolded(
                card,
                nodes.stream().map(this::tile).toList(),
                VISIBLE,
                restIsOnline ? "more, all online" : "more, not all online",
                some -> new Element("ul", "tiles").addAll(some));
    }

    private static Element key(String cssClass, String word) {
        return new Element("span", cssClass).text(word);
    }

    /**
     * Returns the nodes in display order: first the nodes that are not online, unhealthy or in maintenance, then the Raft
     * leader, then the other nodes by most recent outage, and then by role with voters first.
     */
    private List<NodeStatus> byUrgency() {
        return status.nodes().stream()
                .sorted(Comparator.comparing(this::overallTone)
                        .thenComparing(node -> node.role() != Role.LEADER)
                        .thenComparing(
                                node -> lastOutage(node)
                                        .map(outage -> outage.span().from())
                                        .orElse(Instant.MIN),
                                Comparator.reverseOrder())
                        .thenComparing(NodeStatus::role))
                .toList();
    }

    private Optional<Outage> lastOutage(NodeStatus node) {
        return past.of(node.id()).flatMap(NodeAvailability::lastOutage);
    }

    private Tone overallTone(NodeStatus node) {
        return Tone.worse(tone(node), health.alertOf(node));
    }

    private static Tone tone(NodeStatus node) {
        if (node.maintenance().isPresent()) {
            return Tone.IDLE;
        }
        return switch (node.state()) {
            case ONLINE -> Tone.GOOD;
            case OFFLINE -> node.lifetime() == Lifetime.PERMANENT ? Tone.BAD : Tone.WARN;
            case SUSPECT, LEFT, UNKNOWN -> Tone.WARN;
        };
    }

    private Element tile(NodeStatus node) {
        Tone tone = tone(node);
        String state = node.state().word() + (node.maintenance().isPresent() ? ", maintenance" : "");
        String role = switch (node.role()) {
            case NONE -> "";
            case LEADER -> "voter, Raft leader · ";
            default -> node.role().word() + " · ";
        };
        return new Element("li", overallTone(node).cssClass())
                .add(new Element("h3").text(node.name() + " ").add(tone.mark(state)))
                .add(Cards.soft(role + node.address()))
                .addAll(health.linesOf(node))
                .addAll(past.of(node.id()).map(NodeAvailability::bars).orElse(List.of()))
                .add(outage(node))
                .addAll(past.of(node.id()).flatMap(NodeAvailability::laterGap).map(NodeTiles::gap).stream()
                        .toList());
    }

    private Element outage(NodeStatus node) {
        if (node.state() != NodeState.ONLINE) {
            return new Element("p")
                    .text(node.state().title() + " since ")
                    .add(Times.withDistance(node.since()))
                    .text(reason(node.reason()));
        }
        return lastOutage(node)
                .map(outage -> new Element("p")
                        .text("Last outage ")
                        .add(Times.withDistance(outage.span().from()))
                        .text((outage.over()
                                        ? ", for " + Times.length(outage.span().length())
                                        : "")
                                + reason(outage.reason())))
                .orElseGet(() -> Cards.soft("No outage recorded"));
    }

    private static Element gap(Span gap) {
        return Cards.soft("No data from ").add(Times.at(gap.from())).text(" for " + Times.length(gap.length()));
    }

    private static String reason(String reason) {
        return reason.isEmpty() ? "" : ": " + reason;
    }
}
