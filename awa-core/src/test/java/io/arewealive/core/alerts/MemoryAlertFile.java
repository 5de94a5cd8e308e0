package io.arewealive.core.alerts;

import java.util.Optional;

/** An alert file that outlasts the simulated processes of one host. */
public final class MemoryAlertFile implements AlertFile {

    private Optional<String> content = Optional.empty();

    @Override
    public Optional<String> read() {
        return content;
    }

    @Override
    public void write(String text) {
        content = Optional.of(text);
    }
}
