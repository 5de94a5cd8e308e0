package io.arewealive.core.node.api;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.step.CapturedState;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.runtime.PendingCalls;
import io.arewealive.core.storage.log.BackupFile;
import io.arewealive.kv.Reading;
import io.arewealive.log.BackupOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/** Creates backups and serves them in parts, one backup at a time. Thread-safe. */
public final class Backups {

    static final int MAX_PART_BYTES = 1 << 20;

    private static final long IDLE_NANOS = Duration.ofSeconds(15).toNanos();

    private final String cluster;
    private final PendingCalls calls;
    private final LongSupplier nanos;
    private Optional<Copy> copy = Optional.empty();
    private long lastAccessNanos;

    private record Copy(String id, Bytes file) {}

    public Backups(String cluster, PendingCalls calls, LongSupplier nanos) {
        this.cluster = cluster;
        this.calls = calls;
        this.nanos = nanos;
    }

    BackupOutcome create(Duration timeout) {
        CommandSubmitter.requireTimeout(timeout);
        if (isBusy()) {
            return new BackupOutcome.NotNow(
                    "another client is fetching a backup from this node; try again in a moment");
        }
        return calls.ask(
                Reading.class,
                timeout,
                token -> new Input.Capture(token, timeout.toNanos()),
                this::outcomeOf,
                noReply -> new BackupOutcome.NotNow(noReply.message()));
    }

    private BackupOutcome outcomeOf(Reading<?> reading) {
        if (reading instanceof Reading.NoQuorum<?> none) {
            return new BackupOutcome.NoQuorum(none.message());
        }
        if (reading instanceof Reading.Found<?> found && found.value() instanceof CapturedState captured) {
            return store(captured);
        }
        return new BackupOutcome.NotNow("no leader answered in time; try again in a moment");
    }

    private synchronized boolean isBusy() {
        return copy.isPresent() && nanos.getAsLong() - lastAccessNanos < IDLE_NANOS;
    }

    private BackupOutcome store(CapturedState captured) {
        var file = new BackupFile(
                cluster,
                captured.clusterId(),
                captured.index(),
                captured.term(),
                Instant.ofEpochMilli(captured.wallMillis()),
                captured.version(),
                captured.revision(),
                Version.text(),
                captured.state().get());
        var made = new Copy(UUID.randomUUID().toString(), file.encode());
        synchronized (this) {
            copy = Optional.of(made);
            lastAccessNanos = nanos.getAsLong();
        }
        return new BackupOutcome.Ready(
                made.id(), made.file().length(), captured.index(), captured.version(), captured.revision());
    }

    synchronized byte[] part(String id, long offset, int most) {
        if (most < 1 || most > MAX_PART_BYTES) {
            throw new IllegalArgumentException(
                    "a part of " + most + " bytes is not possible; the size must lie between 1 and " + MAX_PART_BYTES);
        }
        Bytes file = copy.filter(kept -> kept.id().equals(id))
                .orElseThrow(() ->
                        new IllegalStateException("the backup " + id + " is no longer available; create a new one"))
                .file();
        if (offset < 0 || offset > file.length()) {
            throw new IllegalArgumentException("offset " + offset + " must lie between 0 and " + file.length());
        }
        int length = (int) Math.min(most, file.length() - offset);
        byte[] part = java.util.Arrays.copyOfRange(file.array(), (int) offset, (int) offset + length);
        lastAccessNanos = nanos.getAsLong();
        if (offset + length == file.length()) {
            copy = Optional.empty();
        }
        return part;
    }
}
