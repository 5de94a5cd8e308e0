package io.arewealive.standalone.backup;

import io.arewealive.core.base.files.PrivateFile;
import io.arewealive.core.storage.log.BackupFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory of scheduled backups, whose files are named {@code CLUSTER-ID-TIME.backup}. The id distinguishes a
 * cluster from an earlier cluster of the same name. Backups of the earlier cluster are never deleted, because they may
 * be the only copy of its data.
 */
public record BackupDirectory(Path path) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Duration MIN_EARLY_PAUSE = Duration.ofMinutes(10);
    private static final Pattern NAME = Pattern.compile("(.+-[0-9a-f]{8})-(\\d{8}T\\d{6}Z)\\.backup");

    /**
     * A scheduled backup.
     *
     * @param series the name and id of its cluster
     */
    public record Stored(Path file, String series, Instant time) {}

    /** Returns the backups of all clusters, the oldest first. Other files are ignored. */
    public List<Stored> list() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.flatMap(file -> parse(file).stream())
                    .sorted(Comparator.comparing(Stored::time))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static Optional<Stored> parse(Path file) {
        try {
            return Optional.of(NAME.matcher(String.valueOf(file.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> new Stored(file, name.group(1), TIME.parse(name.group(2), Instant::from)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Stores a backup, and then deletes the oldest backups of the same cluster, so that {@code keep} remain. Returns
     * the files that could not be deleted.
     */
    List<Path> add(byte[] content, Instant now, int keep) throws IOException {
        BackupFile backup = BackupFile.read(content);
        String series = backup.cluster() + "-" + backup.clusterId().toString().substring(0, 8);
        Path file = Files.createDirectories(path).resolve(series + "-" + TIME.format(now) + ".backup");
        PrivateFile.write(file, content, PrivateFile.OWNER);
        List<Stored> others = list().stream()
                .filter(each -> each.series().equals(series) && !each.file().equals(file))
                .toList();
        List<Path> undeleted = new ArrayList<>();
        for (Stored old : others.subList(0, Math.max(0, others.size() - (keep - 1)))) {
            if (!old.file().toFile().delete()) {
                undeleted.add(old.file());
            }
        }
        return undeleted;
    }

    /**
     * Returns true if a new backup is due, because no existing backup is recent enough. Backups dated in the future, as
     * after a clock change, are ignored.
     *
     * @param bootstrap when the cluster was created
     */
    boolean isDue(Instant now, Duration interval, Instant bootstrap) throws IOException {
        return list().stream()
                .map(Stored::time)
                .noneMatch(time -> !time.isAfter(now)
                        && time.plus(pauseAfter(time, interval, bootstrap)).isAfter(now));
    }

    /**
     * Returns the time from a backup until the next backup is due. The result is the cluster's age at the time of the
     * backup, but at least {@link #MIN_EARLY_PAUSE} and at most {@code interval}. For example, a backup of a
     * two-hour-old cluster is followed by another backup two hours later, even if {@code interval} is a day. A new
     * cluster needs these frequent backups because it starts nearly empty and changes fast.
     */
    private static Duration pauseAfter(Instant backup, Duration interval, Instant bootstrap) {
        Duration age = Duration.between(bootstrap, backup);
        return Collections.min(List.of(interval, Collections.max(List.of(age, MIN_EARLY_PAUSE))));
    }
}
