package io.arewealive.history;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.EventTimes;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The availability of nodes, and the placement of packages and leaderships, as derived from the cluster's events. A state that no node
 * observed is unknown, never up.
 *
 * @param asked the requested start
 * @param known the actual start: the first event that is still available, if that is later
 * @param until the end
 * @param unwatched the times without a leader, when nothing was observed
 * @param nodes the nodes of the table, ordered by name. The history of a node includes the deleted nodes that had its name
 * @param places packages, leaderships, services and checks
 */
public record History(
        Instant asked,
        Instant known,
        Instant until,
        List<Span> unwatched,
        List<NodeHistory> nodes,
        List<PlacementHistory> places) {

    /** Copies the lists. */
    public History {
        unwatched = List.copyOf(unwatched);
        nodes = List.copyOf(nodes);
        places = List.copyOf(places);
    }

    /**
     * Returns a copy with the placement history of packages and leaderships.
     *
     * @param events the events from which this history was derived
     */
    public History with(List<CurrentPlacement> placements, List<Event> events) {
        Map<String, List<Outage>> outages =
                nodes.stream().collect(Collectors.toMap(NodeHistory::name, NodeHistory::outages));
        var window = new Span(known, until);
        List<PlacementHistory> followed = placements.stream()
                .map(placement -> new PlacementTimeline(placement, window, outages).of(events, unwatched))
                .toList();
        return new History(asked, known, until, unwatched, nodes, followed);
    }

    /**
     * Returns a copy with the history of services and checks added.
     *
     * @param events the events from which this history was derived
     */
    public History withTargets(List<MonitoredTarget> some, List<Event> events) {
        var window = new Span(known, until);
        List<PlacementHistory> all = new ArrayList<>(places);
        some.forEach(each -> {
            List<Span> notKnown = new ArrayList<>(unwatched);
            if (each.kind().equals(MonitoredTarget.CHECK)) { // only its own node runs the check
                nodes.stream()
                        .filter(node -> node.name().equals(each.host()))
                        .flatMap(node -> node.outages().stream())
                        .map(Outage::span)
                        .forEach(notKnown::add);
            }
            all.add(new ServiceTimeline(each, window).of(events, notKnown));
        });
        return new History(asked, known, until, unwatched, nodes, all);
    }

    /** Returns a copy with only the nodes that match. */
    public History only(Predicate<NodeHistory> wanted) {
        return new History(
                asked, known, until, unwatched, nodes.stream().filter(wanted).toList(), places);
    }

    /**
     * Derives the history from events.
     *
     * @param asked the requested start
     * @param until when the events and the nodes were read
     * @param events the cluster's events since the requested start, in ascending order, preceded by earlier ones if available
     * @param nodes the current nodes of the table
     * @param blindSince since when there has been no leader, if there is none now
     */
    public static History of(
            Instant asked, Instant until, List<Event> events, List<NodeStatus> nodes, Optional<Instant> blindSince) {
        Instant oldest =
                events.stream().map(Event::time).min(Comparator.naturalOrder()).orElse(until);
        Instant known = oldest.isAfter(asked) ? oldest : asked;
        Span window = new Span(known, until);
        List<Span> unwatched = new ArrayList<>();
        for (Event event : events) {
            unwatched(event, events).ifPresent(span -> add(span.within(window), unwatched));
        }
        blindSince.ifPresent(since -> add(new Span(since, until).within(window), unwatched));
        Map<String, List<Event>> byNode = events.stream()
                .collect(Collectors.groupingBy(event -> event.details().getOrDefault("node", "")));
        Set<String> current = nodes.stream().map(node -> node.id().toString()).collect(Collectors.toSet());
        Map<String, List<Event>> deletedByName = events.stream()
                .filter(event -> !current.contains(event.details().getOrDefault("node", "")))
                .collect(Collectors.groupingBy(Event::subject));
        List<NodeHistory> histories = nodes.stream()
                .map(node -> new NodeTimeline(node, window, unwatched)
                        .of(withPredecessors(
                                byNode.getOrDefault(node.id().toString(), List.of()),
                                deletedByName.getOrDefault(node.name(), List.of()))))
                .toList();
        return new History(asked, known, until, unwatched, histories, List.of());
    }

    /** Puts the events of deleted nodes with the same name first. A renamed node does not inherit events from its own lifetime. */
    private static List<Event> withPredecessors(List<Event> own, List<Event> ofName) {
        long first = own.isEmpty() ? Long.MIN_VALUE : own.get(0).number();
        return Stream.concat(ofName.stream().filter(event -> event.number() < first), own.stream())
                .toList();
    }

    private static void add(Span span, List<Span> spans) {
        if (!span.length().isZero()) {
            spans.add(span);
        }
    }

    /** Returns the time without a leader, or with lost events, that an event reports. */
    private static Optional<Span> unwatched(Event event, List<Event> events) {
        if (event.type() == EventType.QUORUM) { // "from" of a restore describes the backup
            return EventTimes.detail(event, "from")
                    .flatMap(from -> EventTimes.detail(event, "to")
                            .map(to -> new Span(EventTimes.gapStart(from, to, events), to)));
        }
        // An event of an unknown type is none of those from which the history is derived.
        if (event.type() != EventType.RESYNC || event.details().containsKey("type")) {
            return Optional.empty();
        }
        return events.stream()
                .filter(other -> other.number() < event.number())
                .max(Comparator.comparingLong(Event::number))
                .map(before -> new Span(before.time(), event.time()));
    }
}
