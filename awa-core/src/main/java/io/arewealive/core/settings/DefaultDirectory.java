package io.arewealive.core.settings;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The data directory {@code awa-data/CLUSTER/NAME} of an embedded node. The user has not asked for it, so it must not get in the way. */
public record DefaultDirectory(Path path) {
    static Path relative(String cluster, String name) {
        return Path.of("awa-data", cluster, name);
    }

    /** Returns the directory of this node, if it is such a one. */
    public static Optional<DefaultDirectory> of(AwaConfig config) {
        return config.place()
                .directory()
                .filter(path -> path.endsWith(
                        relative(config.identity().cluster(), config.identity().name())))
                .map(DefaultDirectory::new);
    }

    /** Returns whether it neither exists nor can be created. */
    boolean isImpossible() {
        return !Files.exists(path)
                && Stream.iterate(path, Objects::nonNull, Path::getParent)
                        .filter(Files::exists)
                        .limit(1)
                        .noneMatch(parent -> Files.isDirectory(parent) && Files.isWritable(parent));
    }

    /** Keeps the directory, which can hold keys, out of version control. */
    public void hideFromGit() {
        try {
            Files.writeString(root().resolve(".gitignore"), "*\n", StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            // The file exists, or only the directory of this node is writable, as with a mounted volume.
        }
    }

    /** Moves the closed directory of this node out of the way, and returns its new place. */
    public Path setAside(NodeId node) throws IOException {
        Path previous = Files.createDirectories(root().resolve(".former"));
        return BusyFiles.move(path, previous.resolve(node.toString()), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path root() {
        return path.resolve("../..").normalize();
    }
}
