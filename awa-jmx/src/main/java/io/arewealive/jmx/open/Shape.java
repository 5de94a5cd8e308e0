package io.arewealive.jmx.open;

import io.arewealive.internal.show.Columns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.CompositeType;
import javax.management.openmbean.OpenDataException;
import javax.management.openmbean.OpenType;

/**
 * Converts values of type {@code T} to JMX composite data. A list of {@link Field}s defines the items and their
 * descriptions. Immutable.
 */
public final class Shape<T> {

    private final List<Field<T>> fields;
    private final String[] names;
    private final CompositeType type;
    private final Map<String, Field<T>> byName;

    private Shape(String name, String description, List<Field<T>> fields) {
        this.fields = List.copyOf(fields);
        this.names = fields.stream().map(Field::name).toArray(String[]::new);
        this.type = compositeType(name, description, fields, names);
        this.byName = fields.stream().collect(Collectors.toUnmodifiableMap(Field::name, field -> field));
    }

    /** Creates the shape of an API record. */
    public static <T> Shape<T> of(Columns<T> columns) {
        return new Shape<>(
                columns.name(),
                columns.description(),
                columns.all().stream().map(Field::of).toList());
    }

    /** Returns a builder for a shape. */
    public static <T> Builder<T> named(String name, String description) {
        return new Builder<>(name, description);
    }

    /** Returns the fields in declaration order. */
    public List<Field<T>> fields() {
        return fields;
    }

    /** Returns the type of one row. */
    public CompositeType type() {
        return type;
    }

    /** Returns the type of a table. */
    public OpenType<?> arrayType() {
        return ArrayTypes.of(type);
    }

    /** Converts one value to a row. */
    public CompositeData row(T value) {
        try {
            return new CompositeDataSupport(
                    type, names, fields.stream().map(field -> field.read(value)).toArray());
        } catch (OpenDataException e) {
            throw new IllegalStateException("cannot create a row of " + type.getTypeName(), e);
        }
    }

    /** Converts values to a table whose items are computed on demand. */
    public CompositeData[] rows(Collection<? extends T> values) {
        var rows = new CompositeData[values.size()];
        int i = 0;
        for (T value : values) {
            rows[i++] = new LazyRow<>(this, value);
        }
        return rows;
    }

    Optional<Field<T>> field(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    private static <T> CompositeType compositeType(
            String name, String description, List<Field<T>> fields, String[] names) {
        try {
            return new CompositeType(
                    name,
                    description,
                    names,
                    fields.stream().map(Shape::describe).toArray(String[]::new),
                    fields.stream().map(Field::type).toArray(OpenType<?>[]::new));
        } catch (OpenDataException e) {
            throw new IllegalArgumentException("invalid shape " + name, e);
        }
    }

    private static String describe(Field<?> field) {
        return field.unit().isEmpty() ? field.description() : field.description() + " Unit: " + field.unit() + ".";
    }

    /** Builds a shape. */
    public static final class Builder<T> {

        private final String name;
        private final String description;
        private final List<Field<T>> fields = new ArrayList<>();

        private Builder(String name, String description) {
            Described.require("shape", name, description);
            this.name = name;
            this.description = description;
        }

        /** Adds a field. */
        public Builder<T> with(Field<T> field) {
            fields.add(field);
            return this;
        }

        /** Adds the columns of an API record that is nested in the value. */
        public <P> Builder<T> with(Columns<P> columns, Function<? super T, P> part) {
            columns.all().forEach(column -> with(Field.of(column.within(part))));
            return this;
        }

        /** Returns the shape with the fields added so far. */
        public Shape<T> build() {
            return new Shape<>(name, description, fields);
        }
    }
}
