package io.arewealive.core.alerts.rules;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The alerts to clear, and then those to raise. */
public record Changes(Map<AlertKey, EndReason> cleared, List<Report> raised) {

    public boolean isEmpty() {
        return cleared.isEmpty() && raised.isEmpty();
    }

    /** Returns what is open afterwards. */
    public List<Report> applyTo(List<Report> open) {
        return Stream.concat(open.stream().filter(each -> !cleared.containsKey(each.key())), raised.stream())
                .toList();
    }
}
