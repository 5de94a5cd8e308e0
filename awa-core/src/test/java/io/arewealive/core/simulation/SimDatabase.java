package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DiscoveryAnswer;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.discovery.LogAnswer;
import io.arewealive.core.consensus.discovery.LogCodec;
import io.arewealive.core.consensus.discovery.LogDownload;
import io.arewealive.core.consensus.discovery.LogRequest;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.machine.context.DiscoverySetup;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.HardState;
import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.LogWrite;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.QuorumNeed;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A simulated discovery table. */
public final class SimDatabase extends SimStorage {
    public static final Duration TIMEOUT = Duration.ofSeconds(6);

    /** The value of {@code awa.discovery.timeout}. */
    public Duration timeout = TIMEOUT;

    public final Map<String, DiscoveryRow> rows = new TreeMap<>();

    /** The value of {@code awa.discovery.recover} for nodes that start from now on. */
    public boolean recover;

    public int requests;

    /** The value of {@code awa.discovery.quorum} for nodes that start from now on. */
    public QuorumSetting quorum = QuorumSetting.INSTANCES;

    public final NavigableMap<LogBlock.Key, String> blocks =
            new TreeMap<>(Comparator.comparingLong(LogBlock.Key::number).thenComparingLong(LogBlock.Key::revision));
    boolean hasLostCommits;

    private record Backup(Map<String, DiscoveryRow> rows, Map<LogBlock.Key, String> blocks) {}

    /** A restore closes all connections, and so ends the requests in progress. */
    int restores;

    private final Map<Epoch, StoredCopy> copies = new HashMap<>();
    private final Map<LogBlock.Key, LogBlock> decoded = new HashMap<>();

    /** Whether each write is checked. Scenarios damage the table on purpose. */
    boolean isChecked;

    /** Whether writes that insert blocks fail, as if the database accepted only small statements. */
    public boolean rejectsLargeWrites;

    /** Whether it stands for an embedded database, such as H2 in memory. */
    public boolean isInProcess;

    /** Whether the nodes have alert receivers. */
    public boolean hasReceivers;

    private final LocalCluster cluster;
    private final List<Backup> backups = new ArrayList<>();

    public SimDatabase(LocalCluster cluster, long seed) {
        super(seed);
        this.cluster = cluster;
        cluster.database = Optional.of(this);
    }

    DiscoverySetup setup(SimHost host) {
        return new DiscoverySetup(
                quorum,
                recover,
                settings -> timeout,
                () -> hasReceivers,
                () -> host.databaseCopy.orElse(this).isInProcess,
                host.lineage);
    }

    /** Starts ephemeral nodes with empty disks. */
    public void start(int... numbers) {
        IntStream.of(numbers).forEach(number -> cluster.join(LocalCluster.node(number, Lifetime.EPHEMERAL), false));
    }

    /** Starts a node that has an empty disk and no database. */
    public void startWithout(Node self, QuorumNeed need) {
        var host = new SimHost(self.id(), self, cluster.disks.get());
        host.withoutDatabase = Optional.of(need);
        cluster.hosts.put(host.id, host);
        cluster.boot(host);
    }

    /** Returns the empty database of another environment. */
    public SimDatabase another() {
        var other = new SimDatabase(cluster, random.nextLong());
        cluster.database = Optional.of(this);
        return other;
    }

    /** Returns another database with the current content of this one, which can also serve as a dump. */
    public SimDatabase copy() {
        SimDatabase copy = another();
        copy.load(this);
        return copy;
    }

    /** Replaces the content by that of a dump. */
    public void load(SimDatabase dump) {
        restores++;
        rows.clear();
        rows.putAll(dump.rows);
        blocks.clear();
        blocks.putAll(dump.blocks);
    }

    /** Starts a stopped node with its data directory and this database. */
    public void boot(int number) {
        SimHost host = cluster.host(number);
        host.databaseCopy = Optional.of(this).filter(database -> !cluster.database.equals(Optional.of(database)));
        cluster.boot(host);
    }

    /** Returns those of the given keys that a new instance would find in the stored log. */
    public List<String> storedKeys(Collection<String> keys) {
        Optional<LogHead> head = head().filter(each -> each.log().hasContent());
        if (head.isEmpty()) {
            return List.of();
        }
        RecoveredState log = download(head.get());
        ClusterState state = ClusterState.restore(log.snapshotData());
        log.entries().forEach(entry -> state.apply(entry, log.snapshot().membership()));
        return keys.stream().filter(key -> state.kv().find(key).isPresent()).toList();
    }

    /** Starts a node in another environment, whose database is a copy of this one. */
    public SimHost startOnCopy(int number) {
        SimDatabase copy = copy();
        start(number);
        cluster.host(number).databaseCopy = Optional.of(copy);
        return cluster.host(number);
    }

    public void disconnect(int... numbers) {
        IntStream.of(numbers).forEach(number -> cutOff.add(LocalCluster.id(number)));
    }

    void request(SimHost host, Effect.QueryDiscovery query) {
        requests++;
        query.changes().stream()
                .flatMap(change -> change.next().stream())
                .filter(row -> isChecked && row.key().equals(InstanceEntry.keyOf(LocalCluster.id(host.number()))))
                .forEach(row -> host.snapshot().longLease().ifPresent(lease -> checkTimeout(row, lease)));
        DiscoveryAnswer failure = new DiscoveryAnswer.Failed("connection refused");
        Function<DiscoveryAnswer, Input> input = answer -> new Input.DiscoveryAnswered(query.request(), answer);
        call(cluster, host, !query.changes().isEmpty(), () -> execute(query.changes()), failure, input);
    }

    void request(SimHost host, Effect.QueryLog query) {
        requests++;
        int connection = restores;
        LogAnswer failure = new LogAnswer.Failed("connection refused");
        call(
                cluster,
                host,
                !(query.request() instanceof LogRequest.Read),
                () -> connection == restores ? execute(query.request()) : failure,
                failure,
                answer -> new Input.LogAnswered(query.number(), answer));
    }

    void deregister(SimHost host) {
        if (cutOff.contains(host.id) || host.withoutDatabase.isPresent()) {
            return;
        }
        if (host.self.lifetime() == Lifetime.EPHEMERAL) {
            rows.remove(InstanceEntry.keyOf(host.id));
        } else {
            InstanceEntry.resignation(List.copyOf(rows.values()), host.id)
                    .flatMap(RowChange::next)
                    .ifPresent(row -> rows.put(row.key(), row));
        }
    }

    public Optional<LogHead> head() {
        return Optional.ofNullable(rows.get(LogCodec.HEAD)).map(LogCodec::headOf);
    }

    @Override
    boolean restoreBackup() {
        Epoch before = epoch();
        goBack(1 + random.nextInt(random.nextBoolean() ? backups.size() : Math.min(10, backups.size())));
        return !epoch().equals(before);
    }

    /** Restores the content that the table had this many requests ago. */
    private void goBack(int count) {
        Backup backup = backups.get(backups.size() - count);
        restores++;
        copies.values().forEach(StoredCopy::forgetTerm);
        rows.clear();
        rows.putAll(backup.rows());
        blocks.clear();
        blocks.putAll(backup.blocks());
    }

    private LogAnswer execute(LogRequest request) {
        if (request instanceof LogRequest.Read read) {
            return new LogAnswer.Blocks(blocks.headMap(read.last(), true).descendingMap().entrySet().stream()
                    .limit(5)
                    .collect(Collectors.toMap(Map.Entry::getKey, block -> LogCodec.blockOf(block.getValue()))));
        }
        if (request instanceof LogRequest.Discard discard) {
            long limit = LogCodec.discardLimit(List.copyOf(rows.values()), discard.firstNeeded());
            blocks.keySet().removeIf(key -> key.number() < limit);
            head().filter(any -> isChecked && restores == 0).ifPresent(this::stored);
            return new LogAnswer.Done(true);
        }
        LogWrite write = ((LogRequest.Write) request).write();
        if (write.isCheck()) {
            return new LogAnswer.Done(LogCodec.passesCheck(rows.values(), write.head()));
        }
        if (rejectsLargeWrites && !write.blocks().isEmpty()) {
            return new LogAnswer.Failed("packet too large");
        }
        write.blocks()
                .forEach((key, block) -> blocks.putIfAbsent(
                        key, LogCodec.textOf(block, write.head().log().isCompressed())));
        DiscoveryRow head = LogCodec.rowOf(write.head());
        execute(List.of(RowChange.put(write.expectedRevision(), head)));
        boolean isApplied = head.equals(rows.get(LogCodec.HEAD));
        if (isApplied && isChecked) {
            stored(write.head());
        }
        return new LogAnswer.Done(isApplied);
    }

    /** Returns what the last write of an epoch has stored, even if a restore has taken that back. */
    StoredCopy copyOf(Epoch epoch) {
        return copies.computeIfAbsent(epoch, first -> new StoredCopy());
    }

    /** Returns whether the table has the log of this leader up to an index. */
    boolean holds(Epoch epoch, long term, long index) {
        return head().filter(head -> head.holdsLog()
                        && head.epoch().equals(epoch)
                        && head.log().lastTerm() == term
                        && head.log().lastIndex() >= index)
                .isPresent();
    }

    /** Loads the log as a new instance would. */
    private void stored(LogHead head) {
        StoredCopy copy = copyOf(head.epoch());
        copy.store(new HardState(head.term(), head.owner()));
        if (head.holdsLog()) {
            copy.replaceBy(head.log().snapshot().index(), download(head).entries());
        }
    }

    private RecoveredState download(LogHead head) {
        var download = new LogDownload(head, 0);
        while (download.next().isPresent()) {
            LogBlock.Key key = download.next().get();
            assertTrue(blocks.containsKey(key), "the log in the database lacks a block");
            download.add(Map.of(key, decoded.computeIfAbsent(key, first -> LogCodec.blockOf(blocks.get(key)))));
        }
        return download.result();
    }

    /** Otherwise the others could continue without this node while its work relies on that lease. */
    private static void checkTimeout(DiscoveryRow row, Duration lease) {
        long millis = Long.parseLong(row.content().split(" ", -1)[3]);
        assertTrue(millis >= 3 * lease.toMillis(), "a row has too short a timeout for the long lease of its node");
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
            backups.add(new Backup(Map.copyOf(rows), new TreeMap<>(blocks)));
        }
        return new DiscoveryAnswer.Listed(applies, List.copyOf(rows.values()));
    }

    private Epoch epoch() {
        return ClusterEntry.in(List.copyOf(rows.values())).orElseThrow().epoch();
    }
}
