package io.arewealive.core.packages.records;

import io.arewealive.core.records.RecordBuilder;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The ids of the nodes that a package's definition and desired state list by name.
 *
 * <p>As long as the node with the stored id exists, a listed name refers to that node, so the lists follow a rename.
 * After the node is deleted, the name refers to whichever node has that name, so the lists also match a replacement.
 *
 * @param ids the node ids, by listed name
 */
public record ListedNodes(Map<String, NodeId> ids) {
    /** The record type; the record name is the package name. */
    public static final RecordType<ListedNodes> RECORDS = RecordType.in(
                    PackageRecords.DIRECTORY,
                    (ListedNodes each, RecordBuilder fields) ->
                            fields.putObject("ids", nested -> new TreeMap<>(each.ids()).forEach(nested::put)),
                    fields -> read(fields.object("ids")))
            .named("nodes");

    private static final ListedNodes NONE = new ListedNodes(Map.of());

    /** Copies the map. */
    public ListedNodes {
        ids = Map.copyOf(ids);
    }

    private static ListedNodes read(RecordFields ids) {
        return new ListedNodes(ids.names().stream().collect(Collectors.toMap(name -> name, ids::node)));
    }

    public static ListedNodes of(String packageName, RecordSnapshot records) {
        return records.find(RECORDS, packageName).orElse(NONE);
    }

    /** Returns a function that maps a listed name to that node's current name. */
    public UnaryOperator<String> currentNames(ClusterStatus status) {
        return listed -> status.nodes().stream()
                .filter(row -> row.id().equals(ids.get(listed)))
                .map(NodeStatus::name)
                .findFirst()
                .orElse(listed);
    }

    /**
     * Returns the change that updates the lists to the current node names and stores the nodes' ids; empty if nothing
     * has changed.
     */
    public static Optional<Change> update(PackageView view) {
        String name = view.name();
        RecordSnapshot records = view.records();
        ListedNodes stored = of(name, records);
        PackageDefinition definition = view.definition().renamed(stored.currentNames(view.status()));
        DesiredPackageState desired = view.desired().renamed(stored.currentNames(view.status()));
        Set<String> listed = new HashSet<>(definition.nodes());
        listed.addAll(definition.prefer());
        listed.addAll(desired.ban().keySet());
        desired.move().ifPresent(listed::add);
        var next = new ListedNodes(view.status().nodes().stream()
                .filter(row -> listed.contains(row.name()))
                .collect(Collectors.toMap(NodeStatus::name, NodeStatus::id, (first, second) -> first)));
        if (next.equals(stored) && definition.equals(view.definition()) && desired.equals(view.desired())) {
            return Optional.empty();
        }
        return Optional.of(new Change(
                writeIfChanged(view, PackageRecords.DEFINITIONS, view.definition(), definition),
                writeIfChanged(view, PackageRecords.DESIRED_STATES, view.desired(), desired),
                RECORDS.writeAt(records.revision(RECORDS, name), name, next)));
    }

    /**
     * Returns a write of the record if it has changed. Otherwise returns only a condition that the record still has its
     * revision. An unchanged record is not rewritten, because every write of the definition or the desired state makes
     * all nodes probe the package again.
     */
    private static <T> KvWrite writeIfChanged(PackageView view, RecordType<T> type, T stored, T next) {
        long revision = view.records().revision(type, view.name());
        return next.equals(stored)
                ? new KvWrite.RequireRevision(type.key(view.name()), revision)
                : type.writeAt(revision, view.name(), next);
    }
}
