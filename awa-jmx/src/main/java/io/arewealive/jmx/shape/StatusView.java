package io.arewealive.jmx.shape;

import io.arewealive.internal.text.Screen;
import io.arewealive.internal.text.StatusTable;
import io.arewealive.jmx.open.Once;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.Summary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.management.openmbean.CompositeData;

/** A published status with derived views, which are created on first use. Thread-safe. */
public final class StatusView {

    private final ClusterStatus status;
    private final Summary summary;
    private final Once<Map<NodeId, NodeStatus>> nodes = new Once<>(this::byId);
    private final Once<CompositeData[]> nodeRows = new Once<>(() -> Shapes.NODE_STATUS.rows(status().nodes()));
    private final Once<CompositeData[]> problemRows = new Once<>(() -> Shapes.PROBLEM.rows(status().problems()));
    private final Once<List<String>> lines =
            new Once<>(() -> StatusTable.lines(status(), false, false, Screen.SCROLLING));
    private final Once<List<String>> problemLines =
            new Once<>(() -> status().problems().stream().map(StatusView::line).toList());
    private final Map<Section<?>, SectionView> sections = new HashMap<>();

    /** Creates a view of a status. */
    public StatusView(ClusterStatus status) {
        this.status = status;
        this.summary = status.summary();
        Section.ALL.forEach(section -> sections.put(section, SectionView.of(section, status)));
    }

    /** Returns the status itself. */
    public ClusterStatus status() {
        return status;
    }

    /** Returns the number of nodes in each state. */
    public Summary summary() {
        return summary;
    }

    /** Returns the node with this id, if the status contains it. */
    public Optional<NodeStatus> node(NodeId id) {
        return Optional.ofNullable(nodes.get().get(id));
    }

    /** Returns the status as text lines. */
    public List<String> lines() {
        return lines.get();
    }

    /** Returns the problems as text lines. */
    public List<String> problemLines() {
        return problemLines.get();
    }

    /** Returns the state of every service, instance, check and package, indexed by kind and name. */
    public Map<String, String> conditions() {
        return Conditions.of(status);
    }

    /**
     * Returns the view of a section. A section is one of the status's lists other than nodes and problems, such as the
     * services.
     */
    public SectionView of(Section<?> section) {
        return Objects.requireNonNull(sections.get(section));
    }

    CompositeData[] problemRows() {
        return problemRows.get();
    }

    CompositeData[] nodeRows() {
        return nodeRows.get();
    }

    private static String line(Problem problem) {
        return problem.severity().word() + "  " + problem.displaySubject() + ": " + problem.message()
                + (problem.remedy().isEmpty() ? "" : "; " + problem.remedy());
    }

    private Map<NodeId, NodeStatus> byId() {
        var map = new HashMap<NodeId, NodeStatus>();
        status.nodes().forEach(node -> map.put(node.id(), node));
        return map;
    }
}
