package io.arewealive.jmx.shape;

import io.arewealive.internal.text.SectionTable;
import io.arewealive.jmx.open.Once;
import io.arewealive.jmx.open.Shape;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.management.openmbean.CompositeData;

/** A section of a published status as open data and as text lines, both created on first use. Thread-safe. */
public final class SectionView {

    private static final Map<Section<?>, Shape<?>> SHAPES = Section.ALL.stream()
            .collect(Collectors.toUnmodifiableMap(Function.identity(), section -> Shape.of(section.columns())));

    private final Once<CompositeData[]> rows;
    private final Once<List<String>> lines;

    private SectionView(Once<CompositeData[]> rows, Once<List<String>> lines) {
        this.rows = rows;
        this.lines = lines;
    }

    static <T> SectionView of(Section<T> section, ClusterStatus status) {
        List<T> items = status.sections().of(section);
        return new SectionView(
                new Once<>(() -> shape(section).rows(items)),
                new Once<>(() -> SectionTable.lines(section, items, false)));
    }

    /** Returns the type of the section's rows. */
    @SuppressWarnings("unchecked") // created from the columns of this section
    static <T> Shape<T> shape(Section<T> section) {
        return (Shape<T>) Objects.requireNonNull(SHAPES.get(section));
    }

    CompositeData[] rows() {
        return rows.get();
    }

    /** Returns the section as a text table: headings, then one line per row. */
    public List<String> lines() {
        return lines.get();
    }
}
