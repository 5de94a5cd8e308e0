package io.arewealive.core.simulation;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongFunction;

/** Sends client requests to the nodes of a {@link LocalCluster}, and waits for their outcomes. */
public final class SimClient {

    private final LocalCluster cluster;
    private final Random random;
    private long lastToken;

    SimClient(LocalCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    public long request(int number, LongFunction<Input> input) {
        return request(cluster.host(number), input);
    }

    public long request(SimHost host, LongFunction<Input> input) {
        long token = ++lastToken;
        cluster.post(host.id, input.apply(token));
        return token;
    }

    /** Submits an edit to a node. Its outcome appears in {@link SimHost#answers} under the returned token. */
    public long edit(int number, CommandId commandId, TableEdit edit, Duration timeout) {
        long token = ++lastToken;
        cluster.post(
                LocalCluster.id(number),
                new Input.Submit(token, commandId, "operator:test", new Command.Edit(edit), timeout.toNanos()));
        return token;
    }

    /** Submits an edit and waits for its outcome. */
    public Outcome editAndWait(int number, TableEdit edit) {
        return await(number, edit(number, new CommandId(new UUID(random.nextLong(), 1)), edit, Duration.ofSeconds(5)));
    }

    /** Creates a command id in the same way as for a client of this node. */
    public CommandId newCommandId(int number) {
        return CommandId.madeAt(cluster.host(number).committedIndex);
    }

    /** Submits a write of the key-value store to a node. Its outcome appears in {@link SimHost#answers} under the returned token. */
    public long write(int number, CommandId commandId, KvWrite write, Duration timeout) {
        return request(
                number,
                t -> new Input.Submit(t, commandId, "operator:test", new Command.Write(write), timeout.toNanos()));
    }

    /** Submits a write and waits for its outcome. */
    public Outcome writeAndWait(int number, KvWrite write) {
        return await(
                number, write(number, new CommandId(new UUID(random.nextLong(), 2)), write, Duration.ofSeconds(5)));
    }

    /** Performs a linearizable read of a key. */
    @SuppressWarnings("unchecked") // the request was a read of a key
    public Reading<Optional<KvEntry>> read(int number, String key, Duration timeout) {
        return (Reading<Optional<KvEntry>>) awaitAnswer(
                number, request(number, token -> new Input.ReadKey(token, key, timeout.toNanos())));
    }

    public Outcome await(int number, long token) {
        return (Outcome) awaitAnswer(number, token);
    }

    private Object awaitAnswer(int number, long token) {
        SimHost host = cluster.host(number);
        cluster.runUntil(Duration.ofSeconds(20), "an answer", () -> host.answers.containsKey(token));
        return Objects.requireNonNull(host.answers.get(token));
    }
}
