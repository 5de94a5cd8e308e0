package io.arewealive.jmx.bean;

import io.arewealive.Awa;
import io.arewealive.jmx.shape.StatusView;
import java.util.function.Supplier;

/**
 * Supplies a view of the latest published status. The view is cached until the next status is published. Thread-safe,
 * never blocks.
 */
final class LatestStatus implements Supplier<StatusView> {

    private final Awa awa;
    private volatile StatusView last;

    LatestStatus(Awa awa) {
        this.awa = awa;
        this.last = new StatusView(awa.status());
    }

    @Override
    @SuppressWarnings(
            "ReferenceEquality") // identity is enough, because only publishing a new status replaces the object
    public StatusView get() {
        var status = awa.status();
        var view = last;
        if (view.status() != status) {
            view = new StatusView(status);
            last = view;
        }
        return view;
    }
}
