package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.step.TieBreakerAnswer;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * A simulated tie-breaker for two nodes. It can respond late, lose requests and responses, be unavailable, and be restored from a backup.
 */
final class SimTieBreaker {

    /** How long a node waits for a response: less than in production, so that more happens in a run. */
    static final long TIMEOUT_NANOS = 300_000_000;

    private final Random random;
    private final List<Optional<TieBreakerRecord>> backups = new ArrayList<>();
    Optional<TieBreakerRecord> record = Optional.empty();
    /** Each node reaches a different storage, as if a directory were not mounted. */
    boolean isSplit;

    boolean isUnavailable;
    /** Called after each change of the record, when a fault is most likely to reveal a bug. */
    Runnable onChange = () -> {};
    /**
     * The percentage of requests that are lost, and of responses that are lost. Twice as many requests arrive only after the timeout of the
     * node.
     */
    int faultPercent;

    /** How a request is delivered. */
    enum Delivery {
        DELIVERED,
        LOST,
        RESPONSE_LOST,
        DELAYED
    }

    SimTieBreaker(long seed) {
        random = new Random(seed);
    }

    Delivery nextDelivery() {
        int chance = random.nextInt(100);
        if (isUnavailable || chance < faultPercent) {
            return Delivery.LOST;
        }
        return chance < 2 * faultPercent
                ? Delivery.RESPONSE_LOST
                : chance < 4 * faultPercent ? Delivery.DELAYED : Delivery.DELIVERED;
    }

    long delayNanos() {
        return 300_000L + random.nextInt(random.nextInt(10) == 0 ? (int) TIMEOUT_NANOS / 2 : 8_000_000);
    }

    long lateNanos() {
        return TIMEOUT_NANOS + random.nextInt(900_000_000);
    }

    TieBreakerAnswer answer(SimHost host, Optional<TieBreakerRecord> write) {
        if (write.isEmpty()) {
            var found = new TieBreakerAnswer.Found(record, isSplit ? host.self.port() : 4711, host.seenRecord);
            record.ifPresent(host::seenRecord);
            return found;
        }
        if (record.map(TieBreakerRecord::number).orElse(0L) + 1 != write.get().number()) {
            return new TieBreakerAnswer.Conflict();
        }
        backups.add(record);
        record = write;
        onChange.run();
        return new TieBreakerAnswer.Written();
    }

    /** Replaces the current record by an older one, as if it were restored from a backup. */
    void restoreBackup() {
        if (!backups.isEmpty()) {
            record = backups.get(random.nextInt(backups.size()));
        }
    }
}
