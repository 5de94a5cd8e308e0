package io.arewealive.standalone.backup;

import io.arewealive.core.base.values.Units;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.NodeExtension;
import java.nio.file.Path;
import java.util.Optional;

/** Runs the scheduled backups of a server, if {@code awa.backup.directory} is set. */
public final class BackupExtension implements NodeExtension {

    /** For {@link java.util.ServiceLoader}. */
    public BackupExtension() {}

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public AutoCloseable open(ExtensionContext context) {
        Optional<String> directory = context.setting("awa.backup.directory");
        if (directory.isEmpty()) {
            return () -> {};
        }
        return new BackupSchedule(
                context,
                new BackupDirectory(Path.of(directory.get())),
                Units.duration(context.setting("awa.backup.interval").orElseThrow()),
                Integer.parseInt(context.setting("awa.backup.keep").orElseThrow()));
    }
}
