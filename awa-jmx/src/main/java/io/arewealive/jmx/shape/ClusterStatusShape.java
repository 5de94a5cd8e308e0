package io.arewealive.jmx.shape;

import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Shape;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Summary;

/**
 * The cluster status as open data: the attributes of the Cluster MBean, and the result of its operation
 * {@code askStatus}.
 */
public final class ClusterStatusShape {

    /** The composite type. */
    public static final Shape<StatusView> SHAPE = shape();

    private ClusterStatusShape() {}

    private static Shape<StatusView> shape() {
        var shape = Shape.<StatusView>named(ClusterStatus.COLUMNS.name(), ClusterStatus.COLUMNS.description())
                .with(ClusterStatus.COLUMNS, StatusView::status)
                .with(Summary.COLUMNS, StatusView::summary)
                .with(Field.madeRows(
                        "nodes", "All nodes of the table, by name.", Shapes.NODE_STATUS, StatusView::nodeRows))
                .with(Field.madeRows(
                        "problems",
                        "The problems and their remedies, most severe first.",
                        Shapes.PROBLEM,
                        StatusView::problemRows));
        for (Section<?> section : Section.ALL) {
            shape = shape.with(Field.madeRows(
                    section.name(),
                    section.description(),
                    SectionView.shape(section),
                    view -> view.of(section).rows()));
        }
        return shape.build();
    }
}
