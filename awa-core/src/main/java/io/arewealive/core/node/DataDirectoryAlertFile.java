package io.arewealive.core.node;

import io.arewealive.core.alerts.AlertFile;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.storage.log.DataDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the alert state of a node in its data directory. A background thread writes the latest state, because a hung
 * disk must not block the alerts that report it. A failed write is retried. Thread-safe.
 */
final class DataDirectoryAlertFile implements AlertFile, AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final DataDirectory data;
    private final ScheduledThreadPoolExecutor executor;
    private final Runnable saveTask;
    private final AtomicReference<@Nullable String> unsaved = new AtomicReference<>();
    private volatile boolean isFailing;

    DataDirectoryAlertFile(Threads threads, DataDirectory data) {
        this.data = data;
        this.saveTask = threads.reportingFailures("saving the alert state", this::save);
        this.executor = new ScheduledThreadPoolExecutor(
                1, threads.factory("awa-alert-state-" + threads.node()), (ignoredAfterClose, any) -> {});
        executor.setKeepAliveTime(IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public Optional<String> read() {
        try {
            String newer = unsaved.get();
            return newer != null ? Optional.of(newer) : data.stateFiles().alertState();
        } catch (IOException e) {
            LOG.warn(
                    "the alert state cannot be read, so an alert from before the restart may stay open: {}",
                    e.toString());
            return Optional.empty();
        }
    }

    @Override
    public void write(String text) {
        if (unsaved.getAndSet(text) == null) {
            executor.execute(saveTask);
        }
    }

    private void save() {
        for (String text = unsaved.get(); text != null; text = unsaved.get()) {
            try {
                data.stateFiles().storeAlertState(text);
            } catch (IOException e) {
                retryLater(e);
                return;
            }
            isFailing = false;
            unsaved.compareAndSet(text, null);
        }
    }

    private void retryLater(IOException cause) {
        if (!isFailing) {
            LOG.warn(
                    "the alert state cannot be saved, so an alert may stay open after a restart; retrying: {}",
                    cause.toString());
        }
        isFailing = true;
        Future<?> unused = executor.schedule(saveTask, RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Makes a last attempt to save the state, and waits a limited time for it. */
    @Override
    public void close() {
        if (unsaved.get() != null) {
            executor.execute(saveTask);
        }
        executor.shutdown();
        try {
            if (!executor.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                executor.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
