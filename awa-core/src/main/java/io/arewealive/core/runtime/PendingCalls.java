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
    private final StartupWait startup;
    private final KnownCommitIndex position = new KnownCommitIndex();
    private final AtomicLong lastToken = new AtomicLong();
    private final ConcurrentHashMap<Long, CompletableFuture<Object>> pending = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** Creates an instance that sends requests through this mailbox, without waiting for startup. */
    public PendingCalls(Mailbox mailbox) {
        this(mailbox, StartupWait.none());
    }

    /** Creates an instance for a starting node, whose early calls wait until the node has joined. */
    public PendingCalls(Mailbox mailbox, StartupWait startup) {
        this.mailbox = mailbox;
        this.startup = startup;
    }

    /**
     * Returns the {@link StartupWait} of this node. During startup, it delays calls that need a quorum until the node
     * has joined.
     */
    public StartupWait startup() {
        return startup;
    }

    /**
     * Sends a request to the loop and waits for the reply.
     *
     * @param question creates the input from the token that identifies its reply
     * @param timeout the maximum time that the loop needs; this method waits slightly longer
     * @param otherwise creates the result if there is no reply
     */
    public <T> T ask(Class<T> answer, Duration timeout, LongFunction<Input> question, Function<NoReply, T> otherwise) {
        return ask(answer, timeout, question, reply -> reply, otherwise);
    }

    /** Sends a request to the loop, waits for the reply, and converts it to the result on the caller's thread. */
    public <T, R> R ask(
            Class<T> answer,
            Duration timeout,
            LongFunction<Input> question,
            Function<T, R> convert,
            Function<NoReply, R> otherwise) {
        long token = lastToken.incrementAndGet();
        var future = new CompletableFuture<Object>();
        Object reply;
        try {
            Optional<NoReply> rejection = send(token, future, question);
            if (rejection.isPresent()) {
                return otherwise.apply(rejection.get());
            }
            reply = future.get(timeout.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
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
        return convert.apply(answer.cast(reply));
    }

    /** Sends a request to the loop and waits for the reply; empty if there is none, for whatever reason. */
    public <T> Optional<T> tryAsk(Class<T> answer, Duration timeout, LongFunction<Input> question) {
        return ask(answer, timeout, question, Optional::of, noReply -> Optional.empty());
    }

    /**
     * Sends a request to the loop without waiting.
     *
     * @param question creates the input from the token that identifies its reply. The input must specify a timeout,
     *     within which the loop replies
     * @param otherwise creates the result if there is no reply
     * @param then receives the result. Called on the loop's thread or the caller's, and must return immediately
     */
    public <T> void askAsync(
            Class<T> answer, LongFunction<Input> question, Function<NoReply, T> otherwise, Consumer<T> then) {
        long token = lastToken.incrementAndGet();
        var future = new CompletableFuture<Object>();
        Optional<NoReply> rejection = send(token, future, question);
        if (rejection.isPresent()) {
            pending.remove(token);
            then.accept(otherwise.apply(rejection.get()));
            return;
        }
        CompletableFuture<Void> unused = future.handle((value, failure) -> {
            pending.remove(token);
            then.accept(failure == null ? answer.cast(value) : otherwise.apply(NoReply.CLOSED_WHILE_WAITING));
            return null;
        });
    }

    /** Registers a call and passes its request to the loop. Returns the reason if the request is rejected. */
    private Optional<NoReply> send(long token, CompletableFuture<Object> reply, LongFunction<Input> question) {
        pending.put(token, reply);
        if (closed || !mailbox.offer(question.apply(token))) {
            return Optional.of(closed ? NoReply.CLOSED : NoReply.OVERLOADED);
        }
        return Optional.empty();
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
        long index = position.index();
        CommandId id = CommandId.madeAt(index);
        if (index == 0) {
            startup.addEarlyId(id);
        }
        return id;
    }

    /** Updates the commit index of the log. Called only by the loop. */
    void reached(long logIndex) {
        position.reached(logIndex);
    }

    /** Cancels all pending calls and rejects new ones. */
    public void close() {
        closed = true;
        position.close();
        startup.end();
        pending.values().forEach(future -> future.cancel(false));
    }
}
