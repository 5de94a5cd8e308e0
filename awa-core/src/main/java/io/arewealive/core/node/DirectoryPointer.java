package io.arewealive.core.node;

import io.arewealive.AwaProvider;
import io.arewealive.core.base.files.PrivateFile;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.FileOwnerCheck;
import io.arewealive.core.storage.log.LastStart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A file outside the working directory that names the default data directory in which a node last belonged to a
 * cluster. Without a database, nothing else shows that a node in a new working directory has left its data behind.
 */
final class DirectoryPointer {

    private static final AsyncLogger LOG = AsyncLogger.of(DirectoryPointer.class);

    private final String node;
    private final String fileName;

    /** The directories that may hold the file, in order of preference; empty if this node needs no pointer. */
    private final List<Path> places;

    DirectoryPointer(AwaProvider.Plan plan, AwaConfig config) {
        this.node = config.identity().name();
        this.fileName = "awa-" + config.identity().cluster() + "@" + node;
        this.places = isNeeded(plan, config) ? config.place().pointerDirectories() : List.of();
    }

    /**
     * Nodes on loopback belong to development and tests, which are expected to start empty. A launcher without a list
     * of initial nodes forms a cluster only at an operator's request.
     */
    private static boolean isNeeded(AwaProvider.Plan plan, AwaConfig config) {
        return !config.start().discovery().database()
                && !config.network().isLoopback()
                && (!plan.standalone() || config.start().bootstrapsTogether());
    }

    /** Returns the directory that the pointer names, if that directory still belongs to a cluster. */
    Optional<Path> read() {
        return places.stream()
                .flatMap(place -> targetOf(place.resolve(fileName)).stream())
                .findFirst()
                .filter(directory -> !LastStart.read(directory).isEmpty());
    }

    /** Ignores files of other users, who can write to the temporary directory. */
    private Optional<Path> targetOf(Path file) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || FileOwnerCheck.refusal(file).isPresent()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Path.of(Files.readString(file)));
        } catch (IOException | InvalidPathException e) {
            LOG.warn("node={} ignores {}, which should name its previous data directory: {}", node, file, e.toString());
            return Optional.empty();
        }
    }

    /** Points to this directory, which belongs to a cluster. A failure is only logged. */
    void write(Path directory) {
        for (Path place : places) {
            try {
                Files.createDirectories(place);
                PrivateFile.write(place.resolve(fileName), directory.toString(), PrivateFile.OWNER);
                return;
            } catch (IOException e) {
                LOG.info(
                        "node={} cannot record its data directory in {} ({}); set awa.data if the working directory can change",
                        node,
                        place,
                        e.toString());
            }
        }
    }
}
