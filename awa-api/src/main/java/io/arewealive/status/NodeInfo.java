package io.arewealive.status;

import io.arewealive.health.HealthState;
import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.ColumnValues;
import io.arewealive.internal.show.Kind;
import io.arewealive.internal.show.Words;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The health, release and tags of a node. For a node that is not online, the health is unknown, and the kind, release
 * and tags are the last known values.
 *
 * @param kind whether the node is an application instance or a server
 * @param health the worst result of its health checks; unknown if it has none
 * @param failingChecks the names of its health checks that are degraded or down, in alphabetical order
 * @param release the release of the application, such as {@code 1.4.2}
 * @param tags its tags, sorted by name
 * @param fitness how its essential checks affect its traffic and its work
 * @param isReady whether the node should receive traffic: it is online, has joined, is not stopping, does not
 *     refuse traffic itself, has no maintenance window of its own, and is not {@linkplain Fitness#AVOIDED avoided}
 */
public record NodeInfo(
        NodeKind kind,
        HealthState health,
        List<String> failingChecks,
        Optional<String> release,
        Map<String, String> tags,
        Fitness fitness,
        boolean isReady) {

    /** The values for a node that has reported nothing. */
    public static final NodeInfo UNKNOWN = new NodeInfo(
            NodeKind.UNKNOWN, HealthState.UNKNOWN, List.of(), Optional.empty(), Map.of(), Fitness.UNKNOWN, false);

    /** The columns that this record adds to {@link NodeStatus#COLUMNS}. */
    static final List<Column<NodeInfo>> COLUMNS = List.of(
            word("kind", "What runs the node: application, server or unknown.", NodeInfo::kind),
            word(
                    "health",
                    "Worst result of the node's health checks: up, degraded, down or unknown.",
                    NodeInfo::health),
            new Column<>(
                    "failingChecks",
                    Kind.TEXTS,
                    "",
                    "Names of the node's health checks that are degraded or down.",
                    true,
                    info -> Optional.of(info.failingChecks())),
            Column.maybeText("release", "Release of the application that runs on the node.", NodeInfo::release),
            new Column<>("tags", Kind.PAIRS, "", "Tags of the node.", true, info -> Optional.of(info.tags())),
            word(
                    "fitness",
                    "How the node's essential health checks affect its work: fit, impaired, avoided or unknown.",
                    NodeInfo::fitness),
            new Column<>(
                    "ready",
                    Kind.FLAG,
                    "",
                    "Whether the node should receive traffic.",
                    true,
                    info -> Optional.of(info.isReady()).filter(any -> info.kind() != NodeKind.UNKNOWN)));

    /** Copies the collections. */
    public NodeInfo {
        failingChecks = List.copyOf(failingChecks);
        tags = tags.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(tags));
    }

    private static Column<NodeInfo> word(String name, String description, Function<NodeInfo, Enum<?>> value) {
        return Column.maybeText(name, description, info -> Optional.of(Words.of(value.apply(info))));
    }

    static NodeInfo read(ColumnValues row) {
        return new NodeInfo(
                row.find("kind").isPresent() ? row.word("kind", NodeKind.class) : NodeKind.UNKNOWN,
                row.find("health").isPresent() ? row.word("health", HealthState.class) : HealthState.UNKNOWN,
                row.find("failingChecks").isPresent() ? row.texts("failingChecks") : List.of(),
                row.maybeText("release"),
                row.find("tags").isPresent() ? row.pairs("tags") : Map.of(),
                row.find("fitness").isPresent() ? row.word("fitness", Fitness.class) : Fitness.UNKNOWN,
                row.find("ready").isPresent() && row.flag("ready"));
    }
}
