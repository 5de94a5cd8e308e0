package io.arewealive.core.consensus.health;

import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthResult;
import io.arewealive.health.HealthState;
import io.arewealive.status.NodeKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the input of the health rules from real check histories. */
public final class Described {
    public static final HealthOptions ESSENTIAL = HealthOptions.DEFAULT.asEssential();
    static final HealthOptions IMPORTED = HealthOptions.DEFAULT.asImported();

    private Described() {}

    /**
     * Returns the report after a series of calls, 5 s apart: U for up, G for degraded, D for down, ? for unknown, and X
     * for down while AWA reports the cause itself. A dot is a minute without a call.
     */
    public static CheckReport check(String name, HealthOptions options, String results) {
        var history = new CheckHistory(name, options, 0, 0);
        Duration time = Duration.ZERO;
        for (int i = 0; i < results.length(); i++) {
            char each = results.charAt(i);
            time = time.plusSeconds(each == '.' ? 60 : 5);
            if (each != '.') {
                history.add(result(each), false, each == 'X', time.toNanos(), time.toMillis());
            }
        }
        return history.report(time.toNanos());
    }

    private static HealthResult result(char letter) {
        return switch (letter) {
            case 'U' -> HealthResult.UP;
            case 'G' -> HealthResult.degraded("slow");
            case '?' -> new HealthResult(HealthState.UNKNOWN, "");
            default -> HealthResult.down("refused");
        };
    }

    public static NodeDescription description(String release, CheckReport... checks) {
        return new NodeDescription(NodeKind.APPLICATION, true, Optional.of(release), Map.of(), List.of(checks), false);
    }

    public static DescribedNode node(String name, CheckReport... checks) {
        return new DescribedNode(name, true, false, true, description("1", checks), false);
    }

    /** Returns nodes with one check "queue" each. The words are the results, and a leading m drains the node. */
    static List<DescribedNode> nodes(HealthOptions options, String words) {
        List<DescribedNode> nodes = new ArrayList<>();
        for (String word : words.split(" ", -1)) {
            nodes.add(new DescribedNode(
                    "n" + (nodes.size() + 1),
                    true,
                    word.startsWith("m"),
                    true,
                    description("1", check("queue", options, word.replace("m", ""))),
                    false));
        }
        return nodes;
    }
}
