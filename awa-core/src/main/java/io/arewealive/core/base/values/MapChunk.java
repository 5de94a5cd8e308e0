package io.arewealive.core.base.values;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive entries of a {@link PersistentMap}. Immutable. Chunks that differ only in their values share one array of
 * keys. Such chunks can be compared by reference, without reading the contents of any key or value.
 *
 * @param <V> the values
 */
@SuppressWarnings("ReferenceEquality") // shared parts are recognized by their identity
final class MapChunk<V> {

    private final String[] keys;
    private final Object[] values;

    private MapChunk(String[] keys, Object[] values) {
        this.keys = keys;
        this.values = values;
    }

    static <V> MapChunk<V> empty() {
        return new MapChunk<>(new String[0], new Object[0]);
    }

    int size() {
        return keys.length;
    }

    String key(int index) {
        return keys[index];
    }

    @SuppressWarnings("unchecked") // with() adds only values of type V
    private V value(int index) {
        return (V) values[index];
    }

    Map.Entry<String, V> entry(int index) {
        return Map.entry(keys[index], value(index));
    }

    @Nullable V get(String key) {
        int index = Arrays.binarySearch(keys, key);
        return index < 0 ? null : value(index);
    }

    /** Returns the number of entries with smaller keys. */
    int ceiling(String key) {
        int index = Arrays.binarySearch(keys, key);
        return index < 0 ? -index - 1 : index;
    }

    MapChunk<V> with(String key, V value) {
        int index = Arrays.binarySearch(keys, key);
        if (index < 0) {
            return new MapChunk<>(inserted(keys, -index - 1, key), inserted(values, -index - 1, value));
        }
        Object[] changed = values.clone();
        changed[index] = value;
        return new MapChunk<>(keys, changed);
    }

    MapChunk<V> without(String key) {
        int index = Arrays.binarySearch(keys, key);
        return index < 0 ? this : new MapChunk<>(removed(keys, index), removed(values, index));
    }

    MapChunk<V> slice(int from, int to) {
        return to - from == size()
                ? this
                : new MapChunk<>(Arrays.copyOfRange(keys, from, to), Arrays.copyOfRange(values, from, to));
    }

    boolean hasKeysOf(MapChunk<V> other) {
        return keys == other.keys;
    }

    /**
     * Adds to the result the keys whose values are different objects in the other chunk, which must have the same keys.
     */
    void addDifferences(MapChunk<V> other, List<String> result) {
        for (int i = 0; this != other && i < keys.length; i++) {
            if (values[i] != other.values[i]) {
                result.add(keys[i]);
            }
        }
    }

    private static <T> T[] inserted(T[] array, int index, T element) {
        T[] result = Arrays.copyOf(array, array.length + 1);
        System.arraycopy(array, index, result, index + 1, array.length - index);
        result[index] = element;
        return result;
    }

    private static <T> T[] removed(T[] array, int index) {
        T[] result = Arrays.copyOf(array, array.length - 1);
        System.arraycopy(array, index + 1, result, index, result.length - index);
        return result;
    }
}
