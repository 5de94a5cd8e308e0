package io.arewealive.core.consensus.machine.presence;

import java.util.ArrayList;
import java.util.List;

/** Selects a few elements of a list at a time, so that all get their turn. The list may change between calls. */
public final class RoundRobin {
    private int next;

    /** Returns the next elements, each at most once. */
    public <T> List<T> take(List<T> all, int limit) {
        List<T> taken = new ArrayList<>();
        while (taken.size() < Math.min(limit, all.size())) {
            next %= all.size();
            taken.add(all.get(next++));
        }
        return taken;
    }
}
