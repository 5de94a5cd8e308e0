package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.AlertKey;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.status.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A receiver that ignores duplicates by id and state, and checks that raised and cleared alternate. */
final class AlertInbox {
    final List<Notice> notices = new ArrayList<>();

    /** The stored alerts that are open according to the messages, by id. */
    final Map<String, Alert> open = new TreeMap<>();

    /** The process that has last announced each open direct alert, by id. */
    final Map<String, SimProcess> openDirect = new TreeMap<>();

    final Set<String> raised = new HashSet<>();
    final Set<String> cleared = new HashSet<>();

    /** Whether the cluster has lost or restored its records, so that alerts may lack their ends. */
    boolean hasGap;

    private final Map<String, Alert> byId = new HashMap<>();
    private final Trace trace;

    AlertInbox(Trace trace) {
        this.trace = trace;
    }

    void receive(Notice notice, SimProcess from) {
        trace.print(from.host, "delivers " + notice);
        notices.add(notice);
        if (notice instanceof Notice.Summary summary) {
            trace.reached(summary.isComplete() ? "summary of a burst" : "summary after a gap", true);
            hasGap |= !summary.isComplete();
            summary.transitions().forEach(this::apply);
            if (!summary.isComplete()) {
                open.clear();
                for (Alert alert : summary.open()) {
                    cleared.remove(alert.id()); // a restore can bring an alert back
                    raised.add(alert.id());
                    open.put(alert.id(), alert);
                }
            }
        } else if (notice instanceof Notice.Transition transition && isDirect(transition.alert())) {
            trace.reached("alert without a quorum", true);
            applyDirect(transition.alert(), from);
        } else if (notice instanceof Notice.Transition transition) {
            apply(transition.alert());
        }
    }

    /** Returns the states of the alerts with this code as they have arrived, without duplicates. */
    List<String> statesOf(ProblemCode code) {
        return notices.stream()
                .flatMap(notice -> notice.transitions().stream())
                .filter(alert -> alert.report().problem().code() == code)
                .distinct()
                .map(alert -> alert.isOpen() ? "raised" : "cleared")
                .toList();
    }

    private static boolean isDirect(Alert alert) {
        return AlertPolicy.of(alert.report().problem().code()).source() == AlertPolicy.Source.DIRECT;
    }

    private void applyDirect(Alert alert, SimProcess from) {
        if (alert.isOpen()) {
            raised.add(alert.id());
            openDirect.put(alert.id(), from);
        } else {
            assertTrue(raised.contains(alert.id()), () -> "cleared, but never raised: " + alert);
            openDirect.remove(alert.id());
        }
    }

    private void apply(Alert alert) {
        Alert first = byId.computeIfAbsent(alert.id(), id -> alert);
        assertEquals(first.report(), alert.report(), "one id for two alerts");
        boolean isNew = (alert.isOpen() ? raised : cleared).add(alert.id());
        trace.reached("duplicate", !isNew);
        if (isNew && alert.isOpen()) {
            AlertKey key = alert.report().key();
            assertFalse(
                    !hasGap
                            && open.values().stream()
                                    .anyMatch(each -> each.report().key().equals(key)),
                    () -> "raised twice: " + alert);
            open.put(alert.id(), alert);
        } else if (isNew) {
            assertTrue(open.remove(alert.id()) != null || hasGap, () -> "cleared, but not open: " + alert);
        }
    }
}
