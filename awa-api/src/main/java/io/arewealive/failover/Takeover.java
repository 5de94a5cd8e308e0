package io.arewealive.failover;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes a leader change: which node became the leader, when, and why.
 *
 * @param leadership the name of the leadership
 * @param node the name of the new leader
 * @param token the fencing token, which is greater than every previous leader's token
 * @param since when the node became the leader, by its own clock
 * @param before the name of the previous leader, if known
 * @param reasons the reasons for electing this node, one per entry
 */
public record Takeover(
        String leadership, String node, long token, Instant since, Optional<String> before, List<String> reasons) {
    /** Copies the list. */
    public Takeover {
        reasons = List.copyOf(reasons);
    }

    /**
     * Returns the environment variables that describe this event to a program: {@code AWA_LEADERSHIP},
     * {@code AWA_NODE}, {@code AWA_TOKEN} and {@code AWA_BEFORE}.
     */
    public Map<String, String> environment() {
        return Map.of(
                "AWA_LEADERSHIP",
                leadership,
                "AWA_NODE",
                node,
                "AWA_TOKEN",
                Long.toString(token),
                "AWA_BEFORE",
                before.orElse(""));
    }
}
