package io.arewealive.core.base.files;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A file that is opened without following symbolic links that other users could have created. This prevents a race
 * between the check of a path and its use.
 *
 * @param attributes the attributes of the opened file
 * @param channel the channel for reading the file; closed with this object
 */
public record NoFollowFile(BasicFileAttributes attributes, SeekableByteChannel channel) implements AutoCloseable {

    private static final Set<OpenOption> READ = Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);

    /** The path refers to a directory, a pipe or a device. */
    public static final class NotRegularException extends IOException {
        private static final long serialVersionUID = 1;

        NotRegularException(Path file) {
            super(file + " is no regular file");
        }
    }

    /**
     * Opens a file for reading. A directory on the path needs list permission only if other users can write to its
     * parent.
     *
     * @param root a real path that other users cannot replace
     * @param file the real path of a file below the root
     * @throws NotRegularException if it is not a regular file
     * @throws IOException if a part of the path has become a link, or cannot be read
     */
    public static NoFollowFile open(Path root, Path file) throws IOException {
        Path top = file.getRoot();
        try (DirectoryStream<Path> directory = Files.newDirectoryStream(top)) {
            if (directory instanceof SecureDirectoryStream<Path> secure) {
                return open(secure, steps(root, file), file);
            }
        }
        // Without SecureDirectoryStream, open the path directly. This is for Windows, where only administrators can
        // create links.
        return new NoFollowFile(
                regular(
                        Files.getFileAttributeView(file, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS),
                        file),
                Files.newByteChannel(file, READ));
    }

    /**
     * Splits the path into steps that are opened one by one. A step consists of one or more path elements. When a step
     * is opened, the kernel refuses a symbolic link only in the step's last element. Each element that other users can
     * replace must therefore be the last element of a step.
     */
    private static List<Path> steps(Path root, Path file) throws IOException {
        Path fixed = root;
        while (fixed.getNameCount() < file.getNameCount() - 1 && isOurs(fixed)) {
            fixed = fixed.resolve(file.getName(fixed.getNameCount()));
        }
        List<Path> steps = new ArrayList<>();
        int from = 0;
        for (int to = fixed.getNameCount() + 1; to <= file.getNameCount(); to++) {
            steps.add(file.subpath(from, to));
            from = to;
        }
        return steps;
    }

    /** Returns whether only root and the user of this process can replace entries of a directory. */
    private static boolean isOurs(Path directory) throws IOException {
        var attributes = Files.readAttributes(directory, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        String owner = attributes.owner().getName();
        return (owner.equals("root") || owner.equals(Ownership.processUser()))
                && !attributes.permissions().contains(PosixFilePermission.GROUP_WRITE)
                && !attributes.permissions().contains(PosixFilePermission.OTHERS_WRITE);
    }

    private static NoFollowFile open(SecureDirectoryStream<Path> directory, List<Path> steps, Path file)
            throws IOException {
        Path next = steps.get(0);
        if (steps.size() == 1) {
            var view = directory.getFileAttributeView(next, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            return new NoFollowFile(regular(view, file), directory.newByteChannel(next, READ));
        }
        try (var below = directory.newDirectoryStream(next, LinkOption.NOFOLLOW_LINKS)) {
            return open(below, steps.subList(1, steps.size()), file);
        }
    }

    private static BasicFileAttributes regular(BasicFileAttributeView view, Path file) throws IOException {
        BasicFileAttributes attributes = view.readAttributes();
        if (!attributes.isRegularFile()) {
            throw new NotRegularException(file);
        }
        return attributes;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
