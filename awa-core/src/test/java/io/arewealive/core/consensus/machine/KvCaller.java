package io.arewealive.core.consensus.machine;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * A client that sends one request at a time, each to a random running node.
 *
 * <p>A request without a result is retried with the same id, possibly on another node, and abandoned after some attempts: its outcome is
 * then unknown.
 */
abstract class KvCaller {

    private static final Duration TIMEOUT = Duration.ofMillis(1_500);
    private static final long RESPONSE_TIMEOUT_NANOS = Duration.ofSeconds(3).toNanos();
    private static final int MAX_ATTEMPTS = 3;

    final int number;
    final SplittableRandom random;
    private final LocalCluster cluster;
    private Optional<Call> call = Optional.empty();
    private long idleUntil;

    KvCaller(int number, LocalCluster cluster, SplittableRandom random) {
        this.number = number;
        this.cluster = cluster;
        this.random = random;
    }

    /** A request and its current attempt. */
    private static final class Call {
        private final Optional<KvWrite> write;
        private final String key;
        private final CommandId id;
        private final long invoked;
        private int attempts;
        private boolean mayBeApplied;
        private SimHost host;
        private long incarnation;
        private long token;
        private long attemptedAt;

        private Call(Optional<KvWrite> write, String key, CommandId id, long invoked, SimHost host) {
            this.write = write;
            this.key = key;
            this.id = id;
            this.invoked = invoked;
            this.host = host;
        }
    }

    /** Starts the next request with {@link #write} or {@link #read}, or does nothing. */
    abstract void startNext();

    /** Called when the outcome of a write is known, or when the client has given up. */
    abstract void writeCompleted(long invoked, long returned, KvWrite write, Outcome outcome);

    /** Called when a read has returned a result. */
    abstract void readCompleted(long invoked, long returned, String key, Reading.Found<Optional<KvEntry>> found);

    final void write(KvWrite write) {
        begin(Optional.of(write), "");
    }

    final void read(String key) {
        begin(Optional.empty(), key);
    }

    final boolean isBusy() {
        return call.isPresent();
    }

    /** Processes the response to the pending request, or starts the next one. */
    final void tick(boolean mayStart) {
        long now = cluster.nanos();
        if (call.isPresent()) {
            poll(call.get(), now);
        } else if (mayStart && now >= idleUntil) {
            idleUntil = now + random.nextLong(Duration.ofMillis(120).toNanos());
            startNext();
        }
    }

    private void begin(Optional<KvWrite> write, String key) {
        var started =
                new Call(write, key, new CommandId(new UUID(random.nextLong(), 3)), cluster.nanos(), cluster.host(1));
        call = Optional.of(started);
        attempt(started);
    }

    private void attempt(Call it) {
        it.attempts++;
        it.host = cluster.anyUp(random).orElse(it.host);
        it.incarnation = it.host.starts.last();
        it.attemptedAt = cluster.nanos();
        it.token = cluster.request(
                it.host,
                token -> it.write
                        .<Input>map(wanted -> new Input.Submit(
                                token, it.id, "caller:" + number, new Command.Write(wanted), TIMEOUT.toNanos()))
                        .orElseGet(() -> new Input.ReadKey(token, it.key, TIMEOUT.toNanos())));
    }

    private void poll(Call it, long now) {
        Object answer = it.host.answers.remove(it.token);
        if (answer != null) {
            long at = it.host.answeredAt.getOrDefault(it.token, now);
            if (it.write.isPresent()) {
                writeReturned(it, (Outcome) answer, at);
            } else {
                readReturned(it, answer, at);
            }
        } else if (!it.host.isUp()
                || it.host.starts.last() != it.incarnation
                || now - it.attemptedAt > RESPONSE_TIMEOUT_NANOS) {
            it.mayBeApplied = true;
            retryOrGiveUp(it, new Outcome.Unknown(it.id, "no answer came"), now);
        }
    }

    private void writeReturned(Call it, Outcome outcome, long at) {
        if (outcome instanceof Outcome.Unknown) {
            it.mayBeApplied = true;
            retryOrGiveUp(it, outcome, at);
        } else if (outcome instanceof Outcome.NoLeader || outcome instanceof Outcome.NoQuorum) {
            retryOrGiveUp(
                    it,
                    it.mayBeApplied ? new Outcome.Unknown(it.id, "an earlier attempt may still be applied") : outcome,
                    at);
        } else {
            call = Optional.empty();
            writeCompleted(it.invoked, at, it.write.orElseThrow(), outcome);
        }
    }

    @SuppressWarnings("unchecked") // the request was a read of a key
    private void readReturned(Call it, Object answer, long at) {
        if (answer instanceof Reading.Found<?> found) {
            call = Optional.empty();
            readCompleted(it.invoked, at, it.key, (Reading.Found<Optional<KvEntry>>) found);
        } else {
            retryOrGiveUp(it, new Outcome.NoLeader(it.id, ""), at);
        }
    }

    private void retryOrGiveUp(Call it, Outcome outcome, long at) {
        if (it.attempts < MAX_ATTEMPTS && random.nextInt(4) > 0) {
            attempt(it);
            return;
        }
        call = Optional.empty();
        it.write.ifPresent(write -> writeCompleted(it.invoked, at, write, outcome));
    }
}
