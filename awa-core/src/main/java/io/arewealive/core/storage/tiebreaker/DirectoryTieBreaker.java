package io.arewealive.core.storage.tiebreaker;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.files.Directories;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A tie-breaker in a directory that both nodes mount.
 *
 * <p>Each record is a separate file, {@code awa-CLUSTER-ID.NUMBER}. The file is written completely under a temporary
 * name and then hard-linked to its final name. The link fails if the final name exists. Links are used because linking
 * is atomic on NFS too, whereas locks and exclusive creation have not always been atomic there.
 *
 * <p>File number 0 contains the mark, a random number that identifies this tie-breaker.
 */
final class DirectoryTieBreaker implements TieBreaker {

    /**
     * The number of record files that are kept; older files are deleted.
     *
     * <p>A node that was offline may have missed more records than this. The number that the node wants to write next
     * is then free again, so creating the link would succeed. {@link #write} still detects that the node is behind,
     * because it also checks the number of the newest file.
     */
    private static final int MAX_RECORDS = 1_000;

    private final Path directory;

    /**
     * Creates a tie-breaker in an existing directory. This class never creates the directory: on a host where the share
     * is not mounted, that would create a separate tie-breaker.
     */
    DirectoryTieBreaker(Path directory) {
        this.directory = directory;
    }

    @Override
    public Reading read(UUID clusterId) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new NoSuchFileException(directory + " is not a directory; is it mounted?");
        }
        OptionalLong newest = newest(clusterId);
        if (newest.isEmpty()) {
            create(clusterId, 0, Long.toString(TieBreaker.newMark()));
        }
        long mark = Long.parseLong(Files.readString(file(clusterId, 0)).strip());
        long number = newest.orElse(0);
        return new Reading(
                number == 0
                        ? Optional.empty()
                        : Optional.of(TieBreakerRecord.of(number, Files.readString(file(clusterId, number)))),
                mark);
    }

    @Override
    public boolean write(UUID clusterId, TieBreakerRecord next) throws IOException {
        boolean isMade = newest(clusterId).orElse(-1) == next.number() - 1
                && create(clusterId, next.number(), next.text())
                && newest(clusterId).orElse(-1) == next.number();
        if (isMade && next.number() > MAX_RECORDS) {
            BusyFiles.deleteIfExists(file(clusterId, next.number() - MAX_RECORDS));
        }
        return isMade;
    }

    private OptionalLong newest(UUID clusterId) throws IOException {
        String prefix = prefix(clusterId);
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.startsWith(prefix)
                            && name.substring(prefix.length()).matches("\\d{1,18}"))
                    .mapToLong(name -> Long.parseLong(name.substring(prefix.length())))
                    .max();
        }
    }

    private boolean create(UUID clusterId, long number, String text) throws IOException {
        Path target = file(clusterId, number);
        Path temporary = directory.resolve("." + target.getFileName() + "-" + UUID.randomUUID());
        try {
            Files.writeString(
                    temporary,
                    text + "\n",
                    StandardCharsets.UTF_8,
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.SYNC);
            Files.createLink(target, temporary);
            Directories.sync(directory);
            return true;
        } catch (FileAlreadyExistsException e) {
            // The link exists, but this call may have created it. If the file server's response is lost, the request is
            // repeated, and the repeated request fails because the first request has created the link.
            return Files.exists(temporary) && Files.isSameFile(temporary, target);
        } finally {
            BusyFiles.deleteIfExists(temporary);
        }
    }

    private Path file(UUID clusterId, long number) {
        return directory.resolve(prefix(clusterId) + number);
    }

    private static String prefix(UUID clusterId) {
        return "awa-" + clusterId + ".";
    }

    @Override
    public void close() {
        // no open resources
    }
}
