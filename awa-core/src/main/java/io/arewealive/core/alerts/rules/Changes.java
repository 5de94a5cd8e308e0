package io.arewealive.core.alerts.rules;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The alerts to clear and the alerts to raise. The clears are applied first. */
public record Changes(Map<AlertKey, EndReason> cleared, List<Report> raised) {

    public boolean isEmpty() {
        return cleared.isEmpty() && raised.isEmpty();
    }

    /**
     * Returns at most {@code count} of these changes, keeping the most severe new alerts. The omitted changes remain
     * due for a later step.
     */
    public Changes limitedTo(int count) {
        Map<AlertKey, EndReason> first = new LinkedHashMap<>();
        cleared.entrySet().stream().limit(count / 2).forEach(each -> first.put(each.getKey(), each.getValue()));
        return new Changes(
                first,
                raised.stream()
                        .filter(each -> first.containsKey(each.key()) || !cleared.containsKey(each.key()))
                        .limit(count - first.size())
                        .toList());
    }

    /** Returns the reports that are open after applying these changes to the given open reports. */
    public List<Report> applyTo(List<Report> open) {
        return Stream.concat(open.stream().filter(each -> !cleared.containsKey(each.key())), raised.stream())
                .toList();
    }
}
