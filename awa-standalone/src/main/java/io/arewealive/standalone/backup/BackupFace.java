package io.arewealive.standalone.backup;

import io.arewealive.core.base.values.Units;
import io.arewealive.face.Face;
import io.arewealive.face.FaceContext;
import java.nio.file.Path;
import java.util.Optional;

/** Runs the scheduled backups of a server, if {@code awa.backup.directory} is set. */
public final class BackupFace implements Face {

    /** For {@link java.util.ServiceLoader}. */
    public BackupFace() {}

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public AutoCloseable open(FaceContext context) {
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
