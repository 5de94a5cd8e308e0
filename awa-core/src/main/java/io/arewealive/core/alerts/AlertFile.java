package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.LocalAlertState;
import java.util.Optional;

/**
 * The file in which a node keeps its {@link LocalAlertState}. A failure to read or write the file must not stop
 * alerting.
 */
public interface AlertFile {

    Optional<String> read();

    /** Stores the text without blocking the caller. */
    void write(String text);
}
