package io.arewealive.internal;

import io.arewealive.failover.LeadershipStatus;
import io.arewealive.internal.show.Documents;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.Summary;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The document that {@code awa status --json} and {@code /status.json} write, in the form of {@link Documents}. JSON
 * fields never change their meaning within a {@code schema} version, but new fields may be added.
 */
@SuppressWarnings("exports") // users do not need JSpecify on the module path
public final class StatusDocument {

    private static final int SCHEMA = 1;

    private StatusDocument() {}

    /** Returns the whole status. Unknown values are {@code null}. */
    public static Map<String, @Nullable Object> of(ClusterStatus status) {
        Map<String, @Nullable Object> document = new LinkedHashMap<>();
        document.put("schema", SCHEMA);
        document.put("cluster", status.cluster());
        document.put("takenAt", status.takenAt().toString());
        document.put("viewer", status.viewer());
        document.put("version", status.version());
        document.put("synced", status.synced());
        document.put("quorum", status.quorum());
        document.put("leader", status.leader().orElse(null));
        document.put("term", status.term());
        document.put("epoch", status.epoch());
        document.put(
                "master",
                status.master()
                        .filter(master -> master.leader().isPresent())
                        .map(StatusDocument::master)
                        .orElse(null));
        Section.ALL.forEach(section -> document.put(section.name(), rows(section, status)));
        document.put("voters", status.voters());
        document.put("security", status.security());
        document.put("nodes", status.nodes().stream().map(StatusDocument::node).toList());
        document.put("summary", summary(status.summary()));
        document.put("problems", Documents.ofAll(Problem.COLUMNS, status.problems()));
        return document;
    }

    private static <T> Object rows(Section<T> section, ClusterStatus status) {
        return Documents.ofAll(section.columns(), status.sections().of(section));
    }

    private static Object master(LeadershipStatus master) {
        Map<String, @Nullable Object> document = new LinkedHashMap<>();
        document.put("node", master.leader().orElse(null));
        document.put("token", master.token().isPresent() ? master.token().getAsLong() : null);
        document.put("since", master.since().map(Instant::toString).orElse(null));
        return document;
    }

    private static Object node(NodeStatus node) {
        Map<String, @Nullable Object> document = Documents.of(NodeStatus.COLUMNS, node);
        document.remove("reason"); // keeps it the last member
        document.put("execMode", null);
        document.put("reason", node.reason());
        return document;
    }

    private static Object summary(Summary summary) {
        Map<String, Integer> document = new LinkedHashMap<>();
        document.put("total", summary.total());
        document.put("online", summary.online());
        document.put("suspect", summary.suspect());
        document.put("offline", summary.offline());
        document.put("left", summary.left());
        document.put("unknown", summary.unknown());
        return document;
    }
}
