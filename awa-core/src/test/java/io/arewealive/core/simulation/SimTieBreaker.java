package io.arewealive.core.simulation;

import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.TieBreakerAnswer;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A simulated tie-breaker for two nodes. */
public final class SimTieBreaker extends SimStorage {
    public Optional<TieBreakerRecord> record = Optional.empty();

    /** Each node reaches a different storage, as if a directory were not mounted. */
    public boolean isSplit;

    /** Called after each change of the record, when a fault is most likely to reveal a bug. */
    public Runnable onChange = () -> {};

    private final List<Optional<TieBreakerRecord>> backups = new ArrayList<>(List.of(record));

    /** The starts of the hosts whose latest write is confirmed. */
    private final Map<SimHost, IncarnationHistory> confirmed = new HashMap<>();

    public SimTieBreaker(long seed) {
        super(seed);
    }

    void request(LocalCluster cluster, SimHost host, Effect.QueryTieBreaker query) {
        Optional<TieBreakerRecord> write = query.newRecord();
        IncarnationHistory starts = host.starts;
        write.ifPresent(any -> confirmed.remove(host));
        Supplier<TieBreakerAnswer> request = () -> write.map(this::write).orElseGet(() -> read(host));
        call(cluster, host, write.isPresent(), request, new TieBreakerAnswer.Failed("no answer"), answer -> {
            write.filter(any -> answer instanceof TieBreakerAnswer.Written).ifPresent(written -> {
                host.seenRecord(written);
                confirmed.put(host, starts);
            });
            return new Input.TieBreakerAnswered(query.request(), answer);
        });
    }

    /** Otherwise an earlier write may still be in transit, and let the other node decide. */
    boolean hasConfirmed(SimHost host) {
        return host.starts.equals(confirmed.get(host));
    }

    private TieBreakerAnswer read(SimHost host) {
        var found = new TieBreakerAnswer.Found(record, isSplit ? host.self.port() : 4711, host.seenRecord);
        record.ifPresent(host::seenRecord);
        return found;
    }

    private TieBreakerAnswer write(TieBreakerRecord next) {
        if (record.map(TieBreakerRecord::number).orElse(0L) + 1 != next.number()) {
            return new TieBreakerAnswer.Conflict();
        }
        backups.add(record);
        record = Optional.of(next);
        onChange.run();
        return new TieBreakerAnswer.Written();
    }

    @Override
    boolean restoreBackup() {
        var before = record;
        record = backups.get(random.nextInt(backups.size()));
        return !record.equals(before);
    }
}
