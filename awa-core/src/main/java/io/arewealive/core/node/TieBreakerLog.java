package io.arewealive.core.node;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Logs problems with the tie-breaker of a two-node cluster, because operators usually look in the log when such a
 * problem blocks a node. Called from one thread.
 */
final class TieBreakerLog {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final long LOG_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    /**
     * How long after startup nothing is logged, because two restarting nodes normally wait for each other for a while.
     * This period ends early as soon as this node has a quorum.
     */
    private static final long START_NANOS = Duration.ofSeconds(30).toNanos();

    private final String node;
    private final LongSupplier nanos;
    private String lastMessage = "";
    private long lastMessageNanos;
    private final long startNanos;
    private boolean hasHadQuorum;

    TieBreakerLog(String node, LongSupplier nanos) {
        this.node = node;
        this.nanos = nanos;
        this.startNanos = nanos.getAsLong();
    }

    /**
     * Logs when a tie-breaker problem appears or is resolved. If only the text of the problem changes, it is logged at
     * most once a minute.
     */
    void update(ClusterStatus status) {
        hasHadQuorum |= status.quorum();
        if (!hasHadQuorum && nanos.getAsLong() - startNanos < START_NANOS) {
            return;
        }
        String now = status.problems().stream()
                .filter(problem -> problem.subject().equals("witness") && problem.severity() != Severity.INFO)
                .findFirst()
                .map(TieBreakerLog::text)
                .orElse("");
        boolean isDue =
                now.isEmpty() != lastMessage.isEmpty() || nanos.getAsLong() - lastMessageNanos > LOG_INTERVAL_NANOS;
        if (!now.equals(lastMessage) && isDue) {
            if (now.isEmpty()) {
                LOG.info("node={} the tie-breaker works again", node);
            } else {
                LOG.warn("node={} {}", node, now);
            }
            lastMessage = now;
            lastMessageNanos = nanos.getAsLong();
        }
    }

    private static String text(Problem problem) {
        return problem.message() + "; " + problem.remedy();
    }
}
