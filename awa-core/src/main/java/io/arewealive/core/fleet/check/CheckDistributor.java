package io.arewealive.core.fleet.check;

import io.arewealive.ask.Answer;
import io.arewealive.ask.Requests;
import io.arewealive.core.base.values.Backoff;
import io.arewealive.core.consensus.step.RequestRefusal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Sends check requests to nodes, and retries until each node confirms. This node contacts only some nodes directly, and
 * those nodes forward the request to the remaining nodes. If a forwarding node cannot be reached, the request is sent
 * to the remaining nodes without its help. Retries are safe, because no node executes a run twice.
 *
 * @param requests sends requests to other nodes
 * @param maxDirect the maximum number of nodes that are contacted directly
 * @param clock schedules retries
 */
record CheckDistributor(Requests requests, int maxDirect, ScheduledExecutorService clock) {

    static final String TOPIC = "awa.check";

    private static final Duration INITIAL_RETRY_DELAY = Duration.ofMillis(300);
    private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(5);
    private static final int MAX_FORWARD_ATTEMPTS = 3;

    /**
     * Sends a request to nodes.
     *
     * @param isWanted whether to continue with retries
     * @param onResponse receives the responses of nodes that were contacted directly
     */
    void distribute(
            CheckBatch batch, List<String> nodes, BooleanSupplier isWanted, BiConsumer<String, Answer> onResponse) {
        for (GossipShare share : GossipShare.of(nodes, maxDirect)) {
            new Distribution(batch, share, isWanted, onResponse).next();
        }
    }

    /** Fetches the results from a node that has already confirmed the run, by sending the request once more. */
    void askOnce(CheckBatch batch, String node, Consumer<Answer> onResponse) {
        byte[] bytes = batch.forwardedTo(List.of()).write();
        requests.send(TOPIC, List.of(node), bytes, INITIAL_RETRY_DELAY, answer -> {
            if (!isLost(answer)) {
                onResponse.accept(answer);
            }
        });
    }

    /**
     * Returns true if the request must be repeated because the node has not started the run: the node was not reached,
     * is stopping, or is overloaded.
     */
    private static boolean isLost(Answer answer) {
        return answer instanceof Answer.Missing
                || (answer instanceof Answer.Refused refused
                        && RequestRefusal.of(refused.message()) == RequestRefusal.BUSY)
                || (answer instanceof Answer.Given given
                        && CheckResults.read(given.bytes())
                                .filter(results -> !results.begun())
                                .isPresent());
    }

    /**
     * Sends a request to one node, which forwards it to others, and retries until that node responds. A late response
     * to an earlier attempt also counts.
     */
    private final class Distribution {

        private final CheckBatch batch;
        private final BooleanSupplier isWanted;
        private final BiConsumer<String, Answer> onAnswer;
        private GossipShare share;
        private Duration retryDelay = INITIAL_RETRY_DELAY;
        private int attempts;
        private volatile boolean answered;

        Distribution(CheckBatch batch, GossipShare share, BooleanSupplier isWanted, BiConsumer<String, Answer> heard) {
            this.batch = batch;
            this.share = share;
            this.isWanted = isWanted;
            this.onAnswer = heard;
        }

        void next() {
            if (answered || (attempts > 0 && !isWanted.getAsBoolean())) {
                return;
            }
            if (attempts == MAX_FORWARD_ATTEMPTS && !share.rest().isEmpty()) {
                distribute(batch, share.rest(), isWanted, onAnswer);
                share = new GossipShare(share.head(), List.of());
            }
            byte[] bytes = batch.forwardedTo(share.rest()).write();
            requests.send(TOPIC, List.of(share.head()), bytes, MAX_RETRY_DELAY, answer -> {
                if (!isLost(answer)) {
                    answered = true;
                    onAnswer.accept(share.head(), answer);
                }
            });
            Duration pause = retryDelay;
            retryDelay = Backoff.next(retryDelay, MAX_RETRY_DELAY);
            attempts++;
            try {
                Future<?> unused = clock.schedule(this::next, pause.toMillis(), TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                // This node is closing, so no retry is needed.
            }
        }
    }
}
