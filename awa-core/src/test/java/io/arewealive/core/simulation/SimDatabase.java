package io.arewealive.core.simulation;

import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DiscoveryAnswer;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.machine.context.DiscoverySetup;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.node.Lifetime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A simulated discovery table. */
public final class SimDatabase extends SimStorage {
    public static final Duration TIMEOUT = Duration.ofSeconds(6);

    public final Map<String, DiscoveryRow> rows = new TreeMap<>();

    /** The value of {@code awa.discovery.recover} for nodes that start from now on. */
    public boolean recover;

    public int requests;

    private final LocalCluster cluster;
    private final List<Map<String, DiscoveryRow>> backups = new ArrayList<>();

    public SimDatabase(LocalCluster cluster, long seed) {
        super(seed);
        this.cluster = cluster;
        cluster.database = Optional.of(this);
    }

    DiscoverySetup setup() {
        return new DiscoverySetup(recover, settings -> TIMEOUT);
    }

    /** Starts ephemeral nodes with empty disks. */
    public void start(int... numbers) {
        IntStream.of(numbers).forEach(number -> cluster.join(LocalCluster.node(number, Lifetime.EPHEMERAL), false));
    }

    public void disconnect(int... numbers) {
        IntStream.of(numbers).forEach(number -> cutOff.add(LocalCluster.id(number)));
    }

    void request(SimHost host, Effect.QueryDiscovery query) {
        requests++;
        DiscoveryAnswer failure = new DiscoveryAnswer.Failed("connection refused");
        Function<DiscoveryAnswer, Input> input = answer -> new Input.DiscoveryAnswered(query.request(), answer);
        call(cluster, host, !query.changes().isEmpty(), () -> execute(query.changes()), failure, input);
    }

    @Override
    boolean restoreBackup() {
        Epoch before = epoch();
        rows.clear();
        rows.putAll(backups.get(random.nextInt(backups.size())));
        return !epoch().equals(before);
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
        if (rows.containsKey(ClusterEntry.KEY)) {
            backups.add(Map.copyOf(rows));
        }
        return new DiscoveryAnswer.Listed(applies, List.copyOf(rows.values()));
    }

    private Epoch epoch() {
        var view = new DiscoveryView();
        view.read(List.copyOf(rows.values()), TIMEOUT, 0);
        return view.cluster().orElseThrow().epoch();
    }
}
