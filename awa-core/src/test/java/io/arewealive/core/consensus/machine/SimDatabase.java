package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.discovery.DiscoveryAnswer;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A simulated discovery table. It can be unreachable, execute requests late, and lose its responses. */
final class SimDatabase {
    static final Duration TIMEOUT = Duration.ofSeconds(6);

    final Map<String, DiscoveryRow> rows = new TreeMap<>();

    /** The nodes that cannot reach it. */
    final Set<NodeId> cutOff = new HashSet<>();

    /** The value of {@code awa.discovery.recover} for nodes that start from now on. */
    boolean recover;

    /** The percentage of requests that are executed, possibly seconds later, although the node receives an error. */
    int faultPercent;

    int requests;

    private final LocalCluster cluster;
    private final Random random;

    SimDatabase(LocalCluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new Random(seed);
        cluster.database = Optional.of(this);
    }

    DiscoverySetup setup() {
        return new DiscoverySetup(recover, settings -> TIMEOUT);
    }

    /** Starts ephemeral nodes with empty disks. */
    void start(int... numbers) {
        IntStream.of(numbers).forEach(number -> cluster.join(LocalCluster.node(number, Lifetime.EPHEMERAL), false));
    }

    void disconnect(int... numbers) {
        IntStream.of(numbers).forEach(number -> cutOff.add(LocalCluster.id(number)));
    }

    void request(SimHost host, Effect.QueryDiscovery query) {
        requests++;
        var process = host.machine;
        Consumer<DiscoveryAnswer> reply = answer -> cluster.after(random.nextInt(5_000_000), () -> {
            if (host.machine.equals(process)) {
                cluster.post(host.id, new Input.DiscoveryAnswered(query.request(), answer));
            }
        });
        if (cutOff.contains(host.id)) {
            reply.accept(new DiscoveryAnswer.Failed("connection refused"));
        } else if (random.nextInt(100) < faultPercent) {
            reply.accept(new DiscoveryAnswer.Failed("connection reset"));
            cluster.after(random.nextBoolean() ? 0 : random.nextInt(2_000_000_000), () -> execute(query.changes()));
        } else {
            cluster.after(random.nextInt(20_000_000), () -> reply.accept(execute(query.changes())));
        }
    }

    private DiscoveryAnswer execute(List<RowChange> changes) {
        boolean applies = changes.stream()
                .allMatch(change -> change.expectedRevision()
                        == Optional.ofNullable(rows.get(change.key()))
                                .map(DiscoveryRow::revision)
                                .orElse(RowChange.ABSENT));
        if (applies) {
            changes.forEach(change ->
                    rows.compute(change.key(), (key, before) -> change.next().orElse(null)));
        }
        return new DiscoveryAnswer.Listed(applies, List.copyOf(rows.values()));
    }
}
