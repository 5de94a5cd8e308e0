package io.arewealive.internal.history;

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
 * The availability of nodes, and the placement of packages and leaderships, as derived from the cluster events. Time
 * that no node observed counts as unknown, never as up.
 *
 * @param asked the requested start of the history
 * @param known the actual start: the requested start, or the time of the oldest available event if that is later
 * @param until the end of the history
 * @param unwatched the periods in which nothing was observed, because there was no Raft leader or events were lost
 * @param nodes the histories of the nodes in the node table, ordered by name. A node's history includes deleted nodes
 *     with the same name
 * @param places the histories of packages, leaderships, services and checks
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
            if (each.kind().equals(MonitoredTarget.CHECK)) { // a check's state is unknown while its node is down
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
     * @param events the cluster events since the requested start, in ascending order, preceded by earlier events if
     *     available
     * @param nodes the current nodes of the node table
     * @param blindSince the start of the current period without a Raft leader; empty if there is a leader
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

    /**
     * Returns a node's own events, preceded by the events of deleted nodes that had the same name. An event of a
     * deleted node is included only if it precedes the node's first own event. This limit matters for a renamed node,
     * which may have existed at the same time as the deleted node whose name it now has.
     */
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

    /** Returns the unobserved period that an event reports: a period without a Raft leader, or a gap of lost events. */
    private static Optional<Span> unwatched(Event event, List<Event> events) {
        // Only in a QUORUM event does the detail "from" mark the start of a period without a Raft leader. A restore
        // event also has that detail, but there it refers to the backup.
        if (event.type() == EventType.QUORUM) {
            return EventTimes.detail(event, "from")
                    .flatMap(from -> EventTimes.detail(event, "to")
                            .map(to -> new Span(EventTimes.gapStart(from, to, events), to)));
        }
        // A RESYNC event with the detail "type" is a placeholder for an event of an unknown type. The history does not
        // depend on such events, so the placeholder is not a gap.
        if (event.type() != EventType.RESYNC || event.details().containsKey("type")) {
            return Optional.empty();
        }
        return events.stream()
                .filter(other -> other.number() < event.number())
                .max(Comparator.comparingLong(Event::number))
                .map(before -> new Span(before.time(), event.time()));
    }
}
