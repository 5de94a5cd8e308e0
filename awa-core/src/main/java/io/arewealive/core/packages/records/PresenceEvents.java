package io.arewealive.core.packages.records;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.event.EventType;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.status.Severity;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the events for changes of a {@link Presence}. The event details contain the state of the whole package,
 * because the package's history is derived from them.
 */
public record PresenceEvents(PackageView view, Presence presence) {

    /** The event detail that names a node on which the package may have run at the same time as on another node. */
    public static final String SECOND_RUN = "secondRun";

    ClusterEventDraft problem() {
        String where = holder().map(holder -> " runs on " + holder + ", and may also run on ")
                .orElse(" is blocked on ");
        ClusterEventDraft event = event(
                Severity.CRITICAL,
                holder().isPresent() ? PackageState.DEGRADED : PackageState.BLOCKED,
                where + node() + ": " + presence.problem().orElseThrow());
        return holder().isPresent() && presence.isStray() ? asSecondRun(event) : event;
    }

    ClusterEventDraft found() {
        return event(
                Severity.WARNING,
                PackageState.WAITING,
                " is not stopped on " + node()
                        + ", which does not hold it; it starts nowhere until it is stopped there");
    }

    public ClusterEventDraft stoppedLate() {
        return asSecondRun(event(
                Severity.CRITICAL, state(), " was stopped too late on " + node() + ", and may have run on two nodes"));
    }

    private ClusterEventDraft asSecondRun(ClusterEventDraft event) {
        Map<String, String> details = new LinkedHashMap<>(event.details());
        details.put(SECOND_RUN, node());
        return new ClusterEventDraft(event.type(), event.severity(), event.subject(), event.message(), details);
    }

    /**
     * Returns the event that reports the fencing of the node.
     *
     * @param isCertain false if fencing was canceled before it had a result
     */
    public ClusterEventDraft fenced(boolean isCertain) {
        Map<String, String> details = details(state());
        details.put("fenced", node());
        String what = isCertain
                ? " has fenced " + node() + " to take over " + view.name()
                : " began to fence " + node() + " for " + view.name()
                        + ", and has given that up; the host may still go down";
        return new ClusterEventDraft(
                EventType.PACKAGE, Severity.WARNING, view.name(), view.status().viewer() + what, details);
    }

    public ClusterEventDraft reset() {
        return event(
                Severity.INFO,
                state(),
                " has been stopped on " + node() + " by now, or the watchdog has reset that host");
    }

    ClusterEventDraft resolved() {
        String what = switch (presence.state()) {
            case STOPPED -> " is stopped on ";
            case PRESUMED, OVERRULED -> " counts as stopped on ";
            case STARTED, CHECKING, FOUND, STOP_FAILED, UNANSWERED, KEPT -> " is no longer blocked on ";
        };
        return event(Severity.INFO, state(), what + view.describe(presence));
    }

    private PackageState state() {
        return view.report()
                .filter(report -> view.isCurrent(report.token()) && (presence.mayRun() || holder().isPresent()))
                .map(PackageReport::state)
                .orElse(PackageState.HALTED);
    }

    private String node() {
        return view.nameOf(presence);
    }

    private Optional<String> holder() {
        return view.startedBeside(presence.node()).map(view::nameOf);
    }

    private ClusterEventDraft event(Severity severity, PackageState state, String predicate) {
        return new ClusterEventDraft(EventType.PACKAGE, severity, view.name(), view.name() + predicate, details(state));
    }

    private Map<String, String> details(PackageState state) {
        return PackageEvents.details(
                state, holder().orElse(node()), Optional.empty(), view.desired().run());
    }
}
