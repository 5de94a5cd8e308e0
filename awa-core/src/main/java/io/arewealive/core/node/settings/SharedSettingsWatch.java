package io.arewealive.core.node.settings;

import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.settings.SharedSettings;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Passes changes of the shared settings from the loop to the management interfaces, on a thread that exists only while
 * there are changes.
 */
public final class SharedSettingsWatch implements AutoCloseable {

    private final Supplier<Map<String, String>> settings;
    private final Consumer<Map<String, String>> listener;
    private final ElasticExecutor executor;
    private Map<String, String> seen = Map.of();

    /**
     * Creates a watch.
     *
     * @param settings returns all settings in the replicated log
     */
    public SharedSettingsWatch(
            Threads threads, Supplier<Map<String, String>> settings, Consumer<Map<String, String>> listener) {
        this.settings = settings;
        this.listener = listener;
        this.executor = new ElasticExecutor(threads.factory("awa-settings-" + threads.node()), 1, 1);
    }

    /** Notifies the listener if the shared settings have changed. Does not block. */
    public synchronized void check() {
        Map<String, String> now = settings.get();
        if (now.equals(seen)) {
            return;
        }
        boolean isChanged = !SharedSettings.select(now).equals(SharedSettings.select(seen));
        seen = now;
        if (isChanged) {
            try {
                executor.execute(() -> listener.accept(settings.get()));
            } catch (RejectedExecutionException e) {
                // Either a queued task will read the latest settings, or the node is closed.
            }
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
