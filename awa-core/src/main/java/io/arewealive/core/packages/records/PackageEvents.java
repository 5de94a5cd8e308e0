package io.arewealive.core.packages.records;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.event.EventType;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.internal.show.Words;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The record and the events that result from a package report. Each state change causes one event. After an alert that
 * no node runs the package, repeated failures cause no further events.
 *
 * @param report the report to store
 * @param notices the events to publish
 */
public record PackageEvents(PackageReport report, List<ClusterEventDraft> notices) {

    /** Copies the list. */
    public PackageEvents {
        notices = List.copyOf(notices);
    }

    /**
     * Compares a new report with the stored report, and returns the record and events to write.
     *
     * @param previous the stored report
     * @param runs whether operators want the package to run
     * @return empty if nothing has changed
     */
    static Optional<PackageEvents> of(String name, PackageReport said, Optional<PackageReport> previous, boolean runs) {
        Optional<PackageReport> sameRun = previous.filter(each -> each.token() == said.token());
        Optional<String> before = sameRun.map(PackageReport::before)
                .orElseGet(() -> said.before().filter(node -> !node.equals(said.node())));
        boolean wasMissed = previous.filter(PackageReport::isMissed).isPresent();
        PackageReport kept = said.after(
                isResolved(said.state()) ? Optional.empty() : before,
                wasMissed && !isResolved(said.state()) && said.state() != PackageState.DEGRADED);
        Optional<PackageReport> sameState = sameRun.filter(each -> each.state() == said.state());
        if (said.state() == PackageState.BLOCKED && sameState.isPresent()) { // no event for each stop retry
            PackageReport still = kept.since(sameState.get().since());
            return still.equals(sameState.get()) ? Optional.empty() : Optional.of(new PackageEvents(still, List.of()));
        }
        return Optional.of(new PackageEvents(
                kept,
                kept.isMissed() && !alerts(said.state()) ? List.of() : List.of(notice(name, said, before, runs))));
    }

    /**
     * Returns the report and the event that accompany the alert "no node runs this package". That alert is raised for a
     * package that should be running.
     */
    public static PackageEvents missed(String name, PackageReport last) {
        String message = "no node runs " + name
                + last.problem().map(problem -> "; last problem: " + problem).orElse("");
        return new PackageEvents(
                last.after(Optional.empty(), true),
                List.of(new ClusterEventDraft(
                        EventType.PACKAGE,
                        severity(last.state()),
                        name,
                        message,
                        details(last.state(), last.node(), Optional.empty(), true))));
    }

    private static ClusterEventDraft notice(String name, PackageReport said, Optional<String> before, boolean runs) {
        Optional<String> from = said.state() == PackageState.RUNNING ? before : Optional.empty();
        Optional<String> problem = said.state() == PackageState.STARTING ? Optional.empty() : said.problem();
        String message = sentence(name, said.state()) + " on " + said.node()
                + from.map(node -> ", after " + node).orElse("")
                + problem.map(text -> ": " + text).orElse("");
        return new ClusterEventDraft(
                EventType.PACKAGE,
                severity(said.state()),
                name,
                message,
                details(said.state(), said.node(), from, runs));
    }

    static Map<String, String> details(PackageState state, String node, Optional<String> before, boolean runs) {
        Map<String, String> details = new TreeMap<>();
        details.put("state", Words.of(state));
        details.put("node", node);
        details.put("wanted", runs ? "run" : "stop");
        before.ifPresent(previous -> details.put("before", previous));
        return details;
    }

    private static String sentence(String name, PackageState state) {
        return switch (state) {
            case WAITING -> name + " is waiting";
            case STARTING -> name + " is being started";
            case RUNNING -> name + " runs";
            case DEGRADED -> name + " is degraded";
            case HALTING -> name + " is being stopped";
            case HALTED -> name + " is stopped";
            case FAILING -> name + " is failing";
            case FAILED -> name + " has failed";
            case BLOCKED -> name + " is blocked";
        };
    }

    /**
     * Returns the event severity: critical for states that only an operator can resolve, and warning for failures that
     * a takeover can resolve.
     */
    private static Severity severity(PackageState state) {
        return switch (state) {
            case WAITING, BLOCKED -> Severity.CRITICAL;
            case DEGRADED, FAILED -> Severity.WARNING;
            case STARTING, RUNNING, HALTING, HALTED, FAILING -> Severity.INFO;
        };
    }

    private static boolean alerts(PackageState state) {
        return severity(state) == Severity.CRITICAL;
    }

    private static boolean isResolved(PackageState state) {
        return state == PackageState.RUNNING || state == PackageState.HALTED;
    }
}
