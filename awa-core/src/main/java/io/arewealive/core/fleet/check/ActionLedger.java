package io.arewealive.core.fleet.check;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.files.Directories;
import io.arewealive.core.base.thread.AsyncLogger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Records which check runs this node has started, and when it last ran the repair action of each check. An action is
 * recorded on disk before it runs, so that an action that reboots the host is not repeated immediately. Thread-safe.
 */
final class ActionLedger {

    private static final AsyncLogger LOG = AsyncLogger.of(ActionLedger.class);
    private static final int MAX_ENTRIES = 10_000;
    private static final String ACTION = "action ";
    private static final Pattern LINE = Pattern.compile("((?:action )?)(\\S+) (\\d{1,18})");

    private final Optional<Path> file;
    private final Map<String, Long> runExpiryMillis = new LinkedHashMap<>();
    /** The time of the last run of each action. */
    private final Map<String, Long> lastActionMillis = new LinkedHashMap<>();

    private int lines;
    private boolean hasIncompleteLine;
    private boolean damaged;

    /**
     * Creates a ledger.
     *
     * @param file the file that contains the records; if empty, the records are lost when the process exits
     */
    ActionLedger(Optional<Path> file) {
        this.file = file;
    }

    /**
     * Loads the records from the file. An incomplete last line is tolerated; an invalid line elsewhere marks the ledger
     * as damaged.
     */
    synchronized ActionLedger read() throws IOException {
        if (file.filter(Files::exists).isPresent()) {
            String text = Files.readString(file.get(), StandardCharsets.ISO_8859_1);
            for (String line : text.lines().toList()) {
                damaged |= hasIncompleteLine;
                Matcher parts = LINE.matcher(line);
                hasIncompleteLine = !parts.matches();
                if (!hasIncompleteLine) {
                    (parts.group(1).isEmpty() ? runExpiryMillis : lastActionMillis)
                            .put(parts.group(2), Long.parseLong(parts.group(3)));
                }
                lines++;
            }
            hasIncompleteLine |= !text.isEmpty() && !text.endsWith("\n");
        }
        if (damaged) {
            LOG.warn(
                    "{} is damaged, so records of started check runs may be missing."
                            + " This node does not start runs with repairs from the store until you delete the file and restart the node",
                    file.get());
        }
        return this;
    }

    /** Returns whether records of started runs may be missing. */
    synchronized boolean isDamaged() {
        return damaged;
    }

    /**
     * Records on disk that the repair action of a check is about to run, unless the action is still in its cooldown.
     *
     * <p>If the last run lies in the future because the clock was set back, the last run counts as having happened now.
     * The action is therefore delayed by one cooldown at most.
     *
     * @param clock supplies the current time. The clock is read under the lock, because a time that was read before
     *     locking could be older than a time that another thread has recorded since
     * @return the time of the last run if the action is still in its cooldown; empty if the action may run
     * @throws IOException if the run cannot be recorded; the action must not run then, and no new cooldown starts
     */
    synchronized Optional<Instant> recordAction(String check, Supplier<Instant> clock, Duration cooldown)
            throws IOException {
        long now = clock.get().toEpochMilli();
        Long last = lastActionMillis.get(check);
        if (last != null && last > now) {
            lastActionMillis.put(check, now);
            last = now;
        }
        if (last != null && now - last < cooldown.toMillis()) {
            return Optional.of(Instant.ofEpochMilli(last));
        }
        lastActionMillis.values().removeIf(then -> now - then > CheckDefinition.MAX_COOLDOWN.toMillis());
        if (lastActionMillis.size() >= MAX_ENTRIES) {
            throw new IOException("the actions of " + MAX_ENTRIES
                    + " checks are in their cooldown on this node, which is the maximum");
        }
        lastActionMillis.put(check, now);
        try {
            if (file.isPresent()) {
                write(file.get(), ACTION + check + " " + now + "\n", true);
            }
        } catch (IOException e) {
            if (last == null) {
                lastActionMillis.remove(check);
            } else {
                lastActionMillis.put(check, last);
            }
            throw e;
        }
        return Optional.empty();
    }

    /**
     * Records that a check run is starting.
     *
     * @param durable whether the record must be on disk before this method returns
     * @return false if the run was already started earlier
     * @throws IOException if the run cannot be recorded; it must not start then
     */
    synchronized boolean recordRun(String id, Instant end, Instant now, boolean durable) throws IOException {
        if (runExpiryMillis.containsKey(id)) {
            return false;
        }
        runExpiryMillis.values().removeIf(over -> over < now.toEpochMilli());
        if (runExpiryMillis.size() >= MAX_ENTRIES) {
            throw new IOException(MAX_ENTRIES + " check runs on this node have not expired, which is the maximum");
        }
        runExpiryMillis.put(id, end.toEpochMilli());
        try {
            if (file.isPresent()) {
                write(file.get(), id + " " + end.toEpochMilli() + "\n", durable);
            }
        } catch (IOException e) {
            runExpiryMillis.remove(id);
            throw e;
        }
        return true;
    }

    private static String lines(String kind, Map<String, Long> times) {
        return times.entrySet().stream()
                .map(each -> kind + each.getKey() + " " + each.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** Appends a line. Writes a new file if the current one has grown too long or may end with an incomplete line. */
    private void write(Path to, String line, boolean durable) throws IOException {
        boolean isNew = hasIncompleteLine || lines >= 2 * MAX_ENTRIES;
        hasIncompleteLine = true; // stays set if the write fails partway
        Path place = isNew ? to.resolveSibling(to.getFileName() + ".new") : to;
        String text = isNew ? lines("", runExpiryMillis) + lines(ACTION, lastActionMillis) : line;
        try (FileChannel out = FileChannel.open(
                place,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                isNew ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            if (durable || isNew) {
                out.force(true);
            }
        }
        lines++;
        if (isNew) {
            BusyFiles.move(place, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            Directories.sync(to.toAbsolutePath().resolveSibling("."));
            lines = runExpiryMillis.size() + lastActionMillis.size();
        }
        hasIncompleteLine = false;
    }
}
