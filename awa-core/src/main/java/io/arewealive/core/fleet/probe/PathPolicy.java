package io.arewealive.core.fleet.probe;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of resolving a path for a caller who may access only some directories.
 *
 * @param real the path without symbolic links; empty if it does not exist or the caller may not access it
 * @param root the allowed directory that contains the path, without symbolic links; empty if {@code real} is empty
 * @param missing whether the path does not exist and the caller is allowed to know that
 * @param problem why {@code real} is empty
 */
record PathPolicy(Optional<Path> real, Optional<Path> root, boolean missing, String problem) {

    private PathPolicy(boolean missing, String problem) {
        this(Optional.empty(), Optional.empty(), missing, problem);
    }

    /**
     * Parses and normalizes an absolute path.
     *
     * @throws IllegalArgumentException if the text is not an absolute path
     */
    static Path requireAbsolute(String text) {
        if (!text.startsWith("/") && !Path.of(text).isAbsolute()) {
            throw new IllegalArgumentException("\"" + text + "\" must be an absolute path, such as /etc/hosts");
        }
        return Path.of(text).toAbsolutePath().normalize(); // toAbsolutePath() adds the current drive on Windows
    }

    /**
     * Resolves a path, and checks that it is inside an allowed directory.
     *
     * @param roots the directories that the caller may access
     */
    static PathPolicy find(Path path, List<Path> roots) throws IOException {
        if (roots.stream().noneMatch(path::startsWith)) {
            return outside(path);
        }
        if (Sandbox.ofProcess().hides(path)) {
            return new PathPolicy(
                    false,
                    path
                            + " cannot be checked: systemd hides it from this node; set ProtectHome=read-only or PrivateTmp=no in its unit");
        }
        Path real;
        try {
            real = path.toRealPath();
        } catch (NoSuchFileException e) {
            return isMissingInside(path, roots) ? new PathPolicy(true, "there is no " + path) : outside(path);
        } catch (AccessDeniedException e) {
            return new PathPolicy(
                    false, path + " cannot be checked: the user of the node may not access " + e.getFile());
        }
        Optional<Path> root = rootOf(real, roots);
        return root.isPresent() ? new PathPolicy(Optional.of(real), root, false, "") : outside(path);
    }

    private static PathPolicy outside(Path path) {
        return new PathPolicy(false, "this node does not allow checks of " + path + "; see awa.checks.roots");
    }

    /**
     * Returns true if the deepest existing ancestor of a missing path is inside an allowed directory. Without this
     * test, a check could follow a symbolic link out of the allowed directories and reveal which files are missing
     * there.
     */
    private static boolean isMissingInside(Path path, List<Path> roots) throws IOException {
        Path last = path;
        while (last.getParent() != null && !Files.exists(last, LinkOption.NOFOLLOW_LINKS)) {
            last = last.getParent();
        }
        Path there = last;
        if (roots.stream().anyMatch(root -> root.startsWith(there))) {
            return true; // the allowed directory itself is missing
        }
        try {
            return rootOf(last.toRealPath(), roots).isPresent();
        } catch (NoSuchFileException e) {
            return false; // a dangling link
        }
    }

    private static Optional<Path> rootOf(Path real, List<Path> roots) {
        return roots.stream().map(PathPolicy::real).filter(real::startsWith).findFirst();
    }

    private static Path real(Path root) {
        try {
            return root.toRealPath();
        } catch (IOException e) {
            return root;
        }
    }
}
