package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import io.arewealive.kv.Reading;
import io.arewealive.testkit.History;
import io.arewealive.testkit.Linearizability;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Clients that read and write a few keys through random nodes. The history of each epoch must be linearizable. */
final class KeyClients {
    private static final long TIMEOUT = 1_500 * MILLI;

    /** The keys change after this many requests, because the checker handles only short histories. */
    private static final int REQUESTS_PER_KEYS = 150;

    private final Simulation simulation;
    private final Map<Epoch, History> histories = new LinkedHashMap<>();
    private final Map<String, KvEntry> seen = new HashMap<>();
    private int requests;
    private int clients;
    private boolean isStopping;

    /** A write, or a read of the key. */
    private record Call(int client, Epoch epoch, long invoked, CommandId id, String key, Optional<KvWrite> write) {
        Input input(long token) {
            return write.<Input>map(each -> new Input.Submit(token, id, "client", new Command.Write(each), TIMEOUT))
                    .orElse(new Input.ReadKey(token, key, TIMEOUT));
        }
    }

    KeyClients(Simulation simulation) {
        this.simulation = simulation;
    }

    void start() {
        while (clients < 4 && simulation.plan.work().contains(Plan.Work.KEYS)) {
            next(++clients);
        }
    }

    private void next(int client) {
        if (isStopping) {
            clients--;
            return;
        }
        simulation.cluster.after(
                simulation.random.nextLong(simulation.faults.haveEnded ? 2 * SECOND : 150 * MILLI), () -> {
                    SimHost host = anyHost();
                    String key = host.epoch.origin() + "/" + ++requests / REQUESTS_PER_KEYS + "-"
                            + simulation.random.nextInt(3);
                    var id = new CommandId(new UUID(1, requests));
                    attempt(
                            new Call(client, host.epoch, simulation.cluster.nanos(), id, key, choose(key)),
                            host,
                            false);
                });
    }

    /** Writes more at once than fits into a batch, so that disks, followers and the database have a backlog. */
    void burst() {
        if (simulation.plan.work().contains(Plan.Work.BURSTS)
                && !simulation.running().isEmpty()) {
            NodeProcess process = simulation.process(anyHost());
            int maxBytes = Plan.any(simulation.random, 100, 1_000, 6_000);
            for (int left = simulation.random.nextInt(3, 30); left > 0; left--) {
                var write = new KvWrite.Set("burst", KvValue.of("x".repeat(simulation.random.nextInt(maxBytes))), 0);
                process.context.store().submit(new Command.Write(write), Duration.ofNanos(TIMEOUT), outcome -> {});
            }
        }
    }

    private SimHost anyHost() {
        return simulation.running().isEmpty() ? simulation.cluster.host(1) : simulation.any(simulation.running());
    }

    private Optional<KvWrite> choose(String key) {
        Optional<KvEntry> current = Optional.ofNullable(seen.get(key));
        KvValue value = KvValue.of("v" + requests);
        return Optional.ofNullable(
                switch (simulation.random.nextInt(12)) {
                    case 0 -> new KvWrite.Unset(key);
                    case 1 -> new KvWrite.CompareAndSet(key, current.map(KvEntry::value), value, 0);
                    case 2 ->
                        new KvWrite.SetAtRevision(
                                key, current.map(KvEntry::revision).orElse(0L), value, 0);
                    case 3 ->
                        new KvWrite.SetIf(
                                key,
                                Operator.NOT_EQUAL,
                                current.map(KvEntry::value).orElse(value),
                                value,
                                0);
                    case 4, 5, 6 -> new KvWrite.Set(key, value, 0);
                    default -> null;
                });
    }

    private void attempt(Call call, SimHost host, boolean mayBeApplied) {
        var isAnswered = new AtomicBoolean();
        var unknown = new Outcome.Unknown(call.id(), "no answer");
        long committed = simulation.safety.revisions.getOrDefault(call.epoch(), 0L);
        Consumer<Object> then = answer -> {
            if (answer instanceof Reading.Found<?> found
                    && host.epoch.equals(call.epoch())
                    && !simulation.cluster.hasDiverged) {
                assertTrue(
                        found.revision() >= committed, "a linearizable read lacks committed changes, of whichever key");
            }
            boolean isNotWritten = answer instanceof Outcome.NoLeader || answer instanceof Outcome.NoQuorum;
            if (!isAnswered.getAndSet(true)) {
                answered(call, !host.epoch.equals(call.epoch()) || (isNotWritten && mayBeApplied) ? unknown : answer);
            }
        };
        if (host.isUp()) {
            simulation.process(host).request(call::input, then);
        }
        simulation.cluster.after(Plan.any(simulation.random, TIMEOUT / 10, 2 * TIMEOUT), () -> then.accept(unknown));
    }

    @SuppressWarnings("unchecked") // all reads are those of a key
    private void answered(Call call, Object answer) {
        History history = histories.computeIfAbsent(call.epoch(), first -> new History());
        long now = simulation.cluster.nanos();
        if (answer instanceof Outcome.Unknown && !isStopping && simulation.random.nextInt(5) > 0) {
            simulation.trace.reached("request repeated after an unknown outcome", true);
            attempt(call, anyHost(), true);
            return;
        }
        call.write().ifPresent(write -> history.wrote(call.client(), call.invoked(), now, write, (Outcome) answer));
        if (answer instanceof Reading.Found<?>) {
            var found = (Reading.Found<Optional<KvEntry>>) answer;
            history.read(call.client(), call.invoked(), now, call.key(), found);
            seen.put(call.key(), found.value().orElse(null));
        }
        if (answer instanceof Outcome.Done && simulation.random.nextInt(8) == 0) { // a late repetition has no effect
            simulation.cluster.after(
                    simulation.random.nextLong(8 * SECOND),
                    () -> simulation.process(anyHost()).request(call::input, outcome -> {}));
        }
        next(call.client());
    }

    /** Waits for the current attempts and repeats none, because no node may be left that could answer. */
    void check() {
        isStopping = true;
        simulation.cluster.runUntil(Progress.LIMIT, "all requests are answered", () -> clients == 0);
        if (!simulation.cluster.hasDiverged) {
            histories
                    .values()
                    .forEach(history ->
                            Linearizability.check(history.operations()).orThrow());
        }
    }
}
