package io.arewealive.testkit;

import io.arewealive.command.Outcome;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Records the operations of all clients. Thread-safe. */
public final class History {

    private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();

    /** Adds a write that has ended or that its client has given up. */
    public void wrote(int client, long invoked, long returned, KvWrite write, Outcome outcome) {
        operations.add(Operation.write(client, invoked, returned, write, Answer.of(outcome)));
    }

    /** Adds a linearizable read that has ended. A read that failed is left out, because it says nothing about the key. */
    public void read(int client, long invoked, long returned, String key, Reading<Optional<KvEntry>> reading) {
        Answer.of(reading).ifPresent(answer -> operations.add(Operation.read(client, invoked, returned, key, answer)));
    }

    /** Adds an operation. */
    public void add(Operation operation) {
        operations.add(operation);
    }

    /** Returns all operations so far. */
    public List<Operation> operations() {
        return List.copyOf(operations);
    }

    /** Returns the number of operations so far. */
    public int size() {
        return operations.size();
    }

    /** Returns the number of operations with unknown outcome. */
    public long unknown() {
        return operations.stream()
                .filter(operation -> operation.answer() instanceof Answer.Unknown)
                .count();
    }
}
