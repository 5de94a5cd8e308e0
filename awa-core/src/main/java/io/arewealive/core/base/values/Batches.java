package io.arewealive.core.base.values;

import java.util.ArrayList;
import java.util.List;

/** Splits work that is too large for one write. */
public final class Batches {

    private Batches() {}

    /** Returns consecutive views of a list, each with at most {@code size} items. An empty list has no batches. */
    public static <T> List<List<T>> of(List<T> items, int size) {
        List<List<T>> batches = new ArrayList<>();
        for (int from = 0; from < items.size(); from += size) {
            batches.add(items.subList(from, Math.min(items.size(), from + size)));
        }
        return batches;
    }
}
