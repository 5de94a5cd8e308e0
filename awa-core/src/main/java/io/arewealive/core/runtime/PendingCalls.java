package io.arewealive.core.runtime;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.step.Input;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Matches replies of the node loop with the callers that wait for them, each for a limited time. Thread-safe. */
public final class PendingCalls {

    private static final Duration GRACE = Duration.ofSeconds(2);

    private final Mailbox mailbox;
    private final LogPosition position = new LogPosition();
    private final AtomicLong lastToken = new AtomicLong();
    private final ConcurrentHashMap<Long, CompletableFuture<Object>> pending = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** Creates calls that are sent through this mailbox. */
    public PendingCalls(Mailbox mailbox) {
        this.mailbox = mailbox;
    }

    /**
     * Sends a request to the loop and waits for the reply.
     *
     * @param question creates the input from the token that identifies its reply
     * @param timeout the maximum time that the loop needs; this method waits slightly longer
     * @param otherwise creates the result if there is no reply
     */
    public <T> T ask(Class<T> answer, Duration timeout, LongFunction<Input> question, Function<NoReply, T> otherwise) {
        long token = lastToken.incrementAndGet();
        var future = new CompletableFuture<Object>();
        pending.put(token, future);
        try {
            if (closed || !mailbox.offer(question.apply(token))) {
                return otherwise.apply(closed ? NoReply.CLOSED : NoReply.OVERLOADED);
            }
            return answer.cast(future.get(timeout.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS));
        } catch (CancellationException | ExecutionException e) {
            return otherwise.apply(NoReply.CLOSED_WHILE_WAITING);
        } catch (TimeoutException e) {
            return otherwise.apply(NoReply.TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return otherwise.apply(NoReply.INTERRUPTED);
        } finally {
            pending.remove(token);
        }
    }

    /** Sends a request to the loop and waits for the reply; empty if there is none, for whatever reason. */
    public <T> Optional<T> tryAsk(Class<T> answer, Duration timeout, LongFunction<Input> question) {
        Object reply = ask(Object.class, timeout, question, noReply -> noReply);
        return reply instanceof NoReply ? Optional.empty() : Optional.of(answer.cast(reply));
    }

    /**
     * Sends a request to the loop without waiting.
     *
     * @param question creates the input from the token that identifies its reply; the loop replies within the time that the input names
     * @param then receives the reply; empty if the request was not accepted or the node has stopped. Called on the loop's thread or the
     *     caller's, and must return immediately
     */
    public <T> void ask(Class<T> answer, LongFunction<Input> question, Consumer<Optional<T>> then) {
        long token = lastToken.incrementAndGet();
        var future = new CompletableFuture<Object>();
        pending.put(token, future);
        CompletableFuture<Void> unused = future.handle((value, failure) -> {
            pending.remove(token);
            then.accept(Optional.ofNullable(value).map(answer::cast));
            return null;
        });
        if (closed || !mailbox.offer(question.apply(token))) {
            future.cancel(false);
        }
    }

    /** Passes a reply to its caller. */
    public void answer(long token, Object answer) {
        CompletableFuture<Object> future = pending.get(token);
        if (future != null) {
            future.complete(answer);
        }
    }

    /** Returns an id for a new command; see {@code Repeatable}. */
    public CommandId newCommandId() {
        return CommandId.madeAt(position.index());
    }

    /** Updates the commit index of the log. Called only by the loop. */
    void reached(long logIndex) {
        position.reached(logIndex);
    }

    /** Cancels all pending calls and rejects new ones. */
    public void close() {
        closed = true;
        position.close();
        pending.values().forEach(future -> future.cancel(false));
    }
}
