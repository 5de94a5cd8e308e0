package io.arewealive.core.base.values;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** A map that removes an entry when a new one exceeds its maximum size. Not thread-safe. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {

    private static final long serialVersionUID = 1L;

    private final int maxSize;

    /** Creates an empty map, which removes the entry that was added first. */
    public BoundedMap(int maxSize) {
        this.maxSize = maxSize;
    }

    private BoundedMap(int maxSize, int capacity, float loadFactor) {
        super(capacity, loadFactor, true);
        this.maxSize = maxSize;
    }

    /** Returns an empty map that removes the entry that was used least recently. */
    public static <K, V> BoundedMap<K, V> leastRecentlyUsed(int maxSize) {
        return new BoundedMap<>(maxSize, 16, 0.75f);
    }

    /** Returns an empty set that removes its oldest element when it exceeds the maximum size. */
    public static <T> Set<T> set(int maxSize) {
        return Collections.newSetFromMap(new BoundedMap<>(maxSize));
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > maxSize;
    }
}
