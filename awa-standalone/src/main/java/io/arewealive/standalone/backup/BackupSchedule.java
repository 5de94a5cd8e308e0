package io.arewealive.standalone.backup;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.storage.log.BadBackupException;
import io.arewealive.log.BackupOutcome;
import io.arewealive.node.ChangesSince;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.status.LocalState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a backup whenever the newest backup is outdated. A failure is reported as a problem in the status until a
 * backup succeeds.
 */
final class BackupSchedule implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
    private static final Duration MAX_CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration JOIN_POLL = Duration.ofSeconds(1);

    private final ExtensionContext context;
    private final BackupDirectory directory;
    private final Duration interval;
    private final int keep;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread;
    private List<Path> undeleted = List.of();

    BackupSchedule(ExtensionContext context, BackupDirectory directory, Duration interval, int keep) {
        this.context = context;
        this.directory = directory;
        this.interval = interval;
        this.keep = keep;
        this.thread = context.thread("awa-backup-" + context.awa().status().viewer(), this::run);
        thread.start();
    }

    private void run() {
        try {
            Duration pause;
            do {
                boolean isJoined = context.awa().localState().phase() == LocalState.Phase.RUNNING;
                if (isJoined) {
                    context.reportProblems(backUpIfDue().or(this::deleteObsolete).map(this::problem).stream()
                            .toList());
                }
                pause = Collections.min(List.of(interval, isJoined ? MAX_CHECK_INTERVAL : JOIN_POLL));
            } while (!closing.await(pause.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Writes a backup if one is due. Returns the reason for a failure; empty if the backup was written or was not due.
     */
    private Optional<String> backUpIfDue() {
        try {
            Instant now = Instant.now();
            if (!directory.isDue(now, interval, bootstrapTime())) {
                return Optional.empty();
            }
            BackupOutcome outcome = context.awa().log().backup(TIMEOUT);
            if (outcome instanceof BackupOutcome.Ready ready) {
                undeleted = directory.add(BackupDownload.fetch(context.awa().log(), ready), now, keep);
                LOG.info(
                        "node={} wrote a backup of {} bytes into {}",
                        context.awa().status().viewer(),
                        ready.bytes(),
                        directory.path());
                return Optional.empty();
            }
            return Optional.of(outcome instanceof BackupOutcome.NotNow later ? later.message() : "there is no quorum");
        } catch (IOException | IllegalStateException | BadBackupException e) {
            return Optional.of(e.toString());
        } catch (OutOfMemoryError e) {
            return Optional.of("the heap is too small for a copy of all data; increase -Xmx in AWA_JAVA_OPTS");
        }
    }

    /**
     * Retries deleting the old backups that could not be deleted earlier, and returns the reason if the deletion fails
     * again. This method runs between backups, so that the problem disappears from the status without waiting for the
     * next backup.
     */
    private Optional<String> deleteObsolete() {
        try {
            for (Path file : undeleted) {
                BusyFiles.deleteIfExists(file);
            }
            undeleted = List.of();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("an old backup cannot be deleted: " + e);
        }
    }

    /**
     * Returns when the cluster was created, which is the time of the first change of the node table. If that change has
     * been compacted, the cluster is not new, and the result is {@link Instant#EPOCH}.
     */
    private Instant bootstrapTime() {
        return context.awa().nodes().changesSince(0, 1) instanceof ChangesSince.Changes first
                        && !first.changes().isEmpty()
                ? first.changes().get(0).time()
                : Instant.EPOCH;
    }

    private Problem problem(String cause) {
        return new Problem(
                ProblemCode.BACKUP_FAILED,
                Severity.WARNING,
                context.awa().status().viewer(),
                "the scheduled backup to " + directory.path() + " has failed: " + cause,
                "fix the cause; the backup is retried within a minute");
    }

    @Override
    public void close() {
        closing.countDown();
        Threads.join(thread, JOIN_POLL);
    }
}
