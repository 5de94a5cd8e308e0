package io.arewealive.snmp;

import io.arewealive.Awa;
import io.arewealive.event.Event;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.NodeChange;
import io.arewealive.snmp.mib.Rows;
import io.arewealive.snmp.mib.View;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Supplies the latest {@link View} of a node. Each published status is indexed only once. Thread-safe; never blocks.
 */
final class LatestView implements Supplier<View> {

    /** The maximum number of rows in the change table and in the event table. */
    static final int MAX_ROWS = 1_000;

    private final Awa awa;
    private final Supplier<Rows<Event>> events;
    private final InstantSource clock;
    private volatile Rows<NodeChange> changes = Rows.ascending(List.of(), NodeChange::version);
    private volatile View last;

    LatestView(Awa awa, Supplier<Rows<Event>> events, InstantSource clock) {
        this.awa = awa;
        this.events = events;
        this.clock = clock;
        this.last = View.of(awa.status(), changes, events.get(), clock.instant());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equals is slow, and the status is a new object only when published
    public View get() {
        var status = awa.status();
        View previous = last;
        View view = previous.status() == status
                ? previous.with(changes(), events.get(), clock.instant())
                : View.of(status, changes(), events.get(), clock.instant());
        last = view;
        return view;
    }

    private Rows<NodeChange> changes() {
        Rows<NodeChange> known = changes;
        long newest = known.size() == 0 ? 0 : known.index(known.size() - 1);
        long version = awa.nodes().version();
        if (version == newest) {
            return known;
        }
        boolean isContinuous = newest > 0 && newest < version && version - newest < MAX_ROWS;
        List<NodeChange> all = new ArrayList<>();
        for (int place = 0; isContinuous && place < known.size(); place++) {
            all.add(known.row(place));
        }
        all.addAll(since(isContinuous ? newest : Math.max(0, version - MAX_ROWS)));
        List<NodeChange> kept = all.subList(Math.max(0, all.size() - MAX_ROWS), all.size());
        Rows<NodeChange> rows = Rows.ascending(kept, NodeChange::version);
        changes = rows;
        return rows;
    }

    private List<NodeChange> since(long version) {
        ChangesSince answer = awa.nodes().changesSince(version, MAX_ROWS);
        if (answer instanceof ChangesSince.Snapshot snapshot) {
            answer = awa.nodes().changesSince(snapshot.floor(), MAX_ROWS);
        }
        return answer instanceof ChangesSince.Changes some ? some.changes() : List.of();
    }
}
