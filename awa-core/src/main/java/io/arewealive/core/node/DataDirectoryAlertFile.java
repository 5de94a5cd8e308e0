package io.arewealive.core.node;

import io.arewealive.core.alerts.AlertFile;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.storage.log.DataDirectory;
import java.io.IOException;
import java.util.Optional;

/** Keeps the alert state of a node in its data directory. */
record DataDirectoryAlertFile(DataDirectory data) implements AlertFile {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    @Override
    public Optional<String> read() {
        try {
            return data.alertState();
        } catch (IOException e) {
            LOG.warn(
                    "the alert state cannot be read, so an alert from before the restart may stay open: {}",
                    e.toString());
            return Optional.empty();
        }
    }

    @Override
    public void write(String text) {
        try {
            data.storeAlertState(text);
        } catch (IOException e) {
            LOG.warn("the alert state cannot be saved, so an alert may stay open after a restart: {}", e.toString());
        }
    }
}
