package io.arewealive.standalone.e2e;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.Server;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import io.arewealive.kv.Reading;
import io.arewealive.standalone.control.JmxServers;
import io.arewealive.standalone.control.NoServerException;
import io.arewealive.testkit.Answer;
import io.arewealive.testkit.Operation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Reads and writes keys through servers that may be killed, suspended or partitioned, and records each operation with its result. Each
 * value is written only once. A write without a definite result is usually repeated under the same command id through another server; if
 * the worker gives up, its outcome is recorded as unknown.
 *
 * <p>All workers use the same few keys, and new ones every two seconds, so that no key gets more operations than the checker can handle.
 */
final class KvWorker implements Runnable {

    private static final Duration CONNECT = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int KEYS = 4;
    private static final int MAX_ATTEMPTS = 4;

    private final int client;
    private final List<Path> servers;
    private final int maxPerKey;
    private final Random random;
    private final Consumer<Operation> recorder;
    private final Map<String, Integer> operationsPerKey = new HashMap<>();
    private final Map<String, KvEntry> lastRead = new HashMap<>();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private Optional<Server> server = Optional.empty();
    private volatile boolean stopped;
    private long period;
    private int lastValue;

    /**
     * @param servers their data directories
     * @param maxPerKey how often this worker may use one key
     * @param recorder where operations go
     */
    KvWorker(int client, List<Path> servers, int maxPerKey, long seed, Consumer<Operation> recorder) {
        this.client = client;
        this.servers = servers;
        this.maxPerKey = maxPerKey;
        this.random = new Random(seed);
        this.recorder = recorder;
    }

    @Override
    public void run() {
        try {
            while (!stopped) {
                operate();
            }
        } catch (Exception | AssertionError e) {
            failure.set(e);
        } finally {
            disconnect();
        }
    }

    void stop() {
        stopped = true;
    }

    void assertNotFailed() {
        if (failure.get() != null) {
            throw new AssertionError("client " + client + " failed", failure.get());
        }
    }

    private void operate() {
        long now = System.nanoTime() / PERIOD_NANOS;
        if (now != period) {
            period = now;
            operationsPerKey.clear();
            lastRead.clear();
        }
        String key = "history/" + period + "/" + random.nextInt(KEYS);
        if (operationsPerKey.merge(key, 1, Integer::sum) > maxPerKey) {
            LockSupport.parkNanos(PAUSE_NANOS); // this key has reached its limit
        } else if (random.nextInt(100) < 45) {
            read(key);
        } else {
            write(choose(key));
        }
    }

    private KvWrite choose(String key) {
        KvValue value = KvValue.of(client + "-" + ++lastValue);
        Optional<KvEntry> current = Optional.ofNullable(lastRead.get(key));
        return switch (random.nextInt(12)) {
            case 0 -> new KvWrite.Unset(key);
            case 1, 2, 3 -> new KvWrite.CompareAndSet(key, current.map(KvEntry::value), value, 0);
            case 4 ->
                new KvWrite.SetAtRevision(key, current.map(KvEntry::revision).orElse(0L), value, 0);
            case 5 ->
                new KvWrite.SetIf(
                        key, Operator.EQUAL, current.map(KvEntry::value).orElse(value), value, 0);
            default -> new KvWrite.Set(key, value, 0);
        };
    }

    private void read(String key) {
        long invoked = System.nanoTime();
        try {
            Reading<Optional<KvEntry>> reading = server().keyValue().get(key, Consistency.LINEAR, TIMEOUT);
            long returned = System.nanoTime();
            Answer.of(reading)
                    .ifPresentOrElse(
                            result -> recorder.accept(Operation.read(client, invoked, returned, key, result)),
                            this::disconnect);
            if (reading instanceof Reading.Found<Optional<KvEntry>> found) {
                found.value().ifPresent(entry -> lastRead.put(key, entry));
            }
        } catch (RemoteAwaException | NoServerException e) {
            disconnectAndPause();
        }
    }

    private void write(KvWrite write) {
        CommandId id;
        try {
            id = server().keyValue().newCommandId();
        } catch (RemoteAwaException | NoServerException e) {
            disconnectAndPause();
            return; // no request was sent
        }
        long invoked = System.nanoTime();
        boolean maybeApplied = false;
        for (int attempt = 1; ; attempt++) {
            Answer answer = attempt(id, write);
            maybeApplied |= answer instanceof Answer.Unknown;
            boolean isDefinite = !(answer instanceof Answer.Unknown) && !(answer instanceof Answer.NotWritten);
            if (isDefinite || attempt == MAX_ATTEMPTS || random.nextInt(5) == 0) {
                Answer last = !isDefinite && maybeApplied ? new Answer.Unknown() : answer;
                recorder.accept(Operation.write(client, invoked, System.nanoTime(), write, last));
                return;
            }
            disconnect();
        }
    }

    private Answer attempt(CommandId id, KvWrite write) {
        try {
            Outcome outcome = server().keyValue().write(id, write, TIMEOUT);
            return Answer.of(outcome);
        } catch (NoServerException e) {
            disconnectAndPause();
            return new Answer.NotWritten(); // the request was never sent
        } catch (RemoteAwaException e) {
            disconnectAndPause();
            return new Answer.Unknown();
        }
    }

    private Server server() {
        if (server.isEmpty()) {
            server = Optional.of(new JmxServers("test").of(servers.get(random.nextInt(servers.size())), CONNECT));
        }
        return server.get();
    }

    private void disconnectAndPause() {
        disconnect();
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    private void disconnect() {
        server.ifPresent(Server::close);
        server = Optional.empty();
    }
}
