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

/**
 * The default data directory of an embedded node, {@code awa-data/CLUSTER/NAME}. The user did not ask for this
 * directory, so it must cause the user no trouble. For example, it is hidden from Git.
 */
public record DefaultDirectory(Path path) {
    static Path relative(String cluster, String name) {
        return Path.of("awa-data", cluster, name);
    }

    /** Returns this node's data directory if its path has the default form; otherwise empty. */
    public static Optional<DefaultDirectory> of(AwaConfig config) {
        return config.place()
                .directory()
                .filter(path -> path.endsWith(
                        relative(config.identity().cluster(), config.identity().name())))
                .map(DefaultDirectory::new);
    }

    /** Returns true if the directory does not exist and cannot be created. */
    boolean isImpossible() {
        return !Files.exists(path)
                && Stream.iterate(path, Objects::nonNull, Path::getParent)
                        .filter(Files::exists)
                        .limit(1)
                        .noneMatch(parent -> Files.isDirectory(parent) && Files.isWritable(parent));
    }

    /** Writes a {@code .gitignore} file to keep the directory, which can contain keys, out of version control. */
    public void hideFromGit() {
        try {
            Files.writeString(root().resolve(".gitignore"), "*\n", StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            // Ignore the failure. Either the file already exists, or its directory is read-only. For example, a mounted
            // volume may make only this node's own subdirectory writable.
        }
    }

    /**
     * Moves this node's data directory, which must be closed, to {@code awa-data/.former}, and returns the new path.
     */
    public Path setAside(NodeId node) throws IOException {
        Path previous = Files.createDirectories(former());
        return BusyFiles.move(path, previous.resolve(node.toString()), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the parent of the directories that have been set aside. It may not exist. */
    public Path former() {
        return root().resolve(".former");
    }

    private Path root() {
        return path.resolve("../..").normalize();
    }
}
