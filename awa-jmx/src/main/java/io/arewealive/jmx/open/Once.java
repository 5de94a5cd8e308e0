package io.arewealive.jmx.open;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A lazily computed, cached value. Threads that request the value concurrently may each compute it, but never wait for
 * each other.
 */
public final class Once<T> {

    private final Supplier<T> source;
    private volatile @Nullable T value;

    /** Creates a lazy value that the given supplier computes. */
    public Once(Supplier<T> source) {
        this.source = source;
    }

    /** Returns the value, computing it on first use. */
    public T get() {
        T known = value;
        if (known == null) {
            known = source.get();
            value = known;
        }
        return known;
    }
}
