package io.arewealive.core.simulation;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.machine.leases.LeaseChoice;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.consensus.step.QuorumNeed;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.event.Event;
import io.arewealive.kv.KvChange;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** A host with a disk, which keeps its content when the process ends. */
public final class SimHost {
    public NodeId id;
    BootstrapPromise promise = BootstrapPromise.NONE;
    boolean replace;
    /** How long the node waits for contact before it bootstraps the cluster, if it is configured as the first one. */
    Optional<NodeSetup.FirstWait> first = Optional.empty();

    public boolean outdated;
    public Optional<Lineage> lineage = Optional.empty();
    public long committedIndex;
    public Disk disk;
    StoredCopy stored = new StoredCopy();
    public Epoch epoch = Epoch.FIRST;
    public final List<Disk> setAside = new ArrayList<>();
    public Node self;
    public Optional<UUID> clusterId = Optional.empty();
    public IncarnationHistory starts = IncarnationHistory.NONE;
    /** Whether the node reports its previous starts. Earlier versions of AWA do not. */
    public boolean reportsStarts = true;

    /** The protocol version that the node reports. Before {@link Protocol#NEIGHBOURS}, it sends its heartbeats to all nodes. */
    public int protocol = Protocol.VERSION;

    Optional<NodeMachine> machine = Optional.empty();
    public Optional<FileLog> log = Optional.empty();
    public Optional<NodeSnapshot> published = Optional.empty();
    public final List<Event> events = new ArrayList<>();
    public Set<NodeId> lostNodes = Set.of();
    public boolean isViewSuspended;
    public final List<String> logLines = new ArrayList<>();
    /** The versions of the node table that were written to the database. */
    public final List<Long> storedVersions = new ArrayList<>();

    /** The record of the tie-breaker with the highest number that this node has seen. It outlives the process. */
    Optional<TieBreakerRecord> seenRecord = Optional.empty();

    public final Map<Long, Object> answers = new HashMap<>();
    public final List<KvChange> keyChanges = new ArrayList<>();
    long nextStepNanos;
    public boolean frozen;
    boolean diskFull;
    public boolean fullForSnapshots;
    final List<Effect> stalledEffects = new ArrayList<>();
    final List<Input> mailbox = new ArrayList<>();
    public long stepCount;
    public long messageCount;

    /** The number of writes to the log. */
    public long writeCount;

    /** The nodes from which this one has pulled, in order and without immediate repetitions. */
    public final List<NodeId> pulledFrom = new ArrayList<>();

    public long snapshotCount;
    public boolean diskHangs;
    /** The database accepts writes but never confirms them. */
    public boolean storeHangs;
    /** The size of the largest key-value store that the heap can hold, in bytes. */
    public long storeCapacity = Long.MAX_VALUE;

    boolean diskSilent;
    boolean diskFailed;
    boolean diskStalled;
    final Deque<Effect> pendingWrites = new ArrayDeque<>();
    long syncAt = Long.MAX_VALUE;

    /** The offset of this host's wall clock from the other hosts. */
    public long clockMillis;

    /** By how many millionths the monotonic clock runs too fast. */
    int driftPpm;

    /** Whether the host has gone without closing its connections, and refuses none. */
    public boolean isOff;

    boolean runsPackages;

    /** What the next process needs from the quorum, if it has no database although the other nodes have one. */
    public Optional<QuorumNeed> withoutDatabase = Optional.empty();

    /** How the next process on this host chooses its lease. */
    public LeaseChoice.Setup leaseChoice = LeaseChoice.Setup.NEVER;

    /** By how much each step reports a further delay, as on a host without free CPU time. */
    public long extraDelayNanos;

    /** The database of a node that does not use the cluster's database. */
    Optional<SimDatabase> databaseCopy = Optional.empty();

    long diskBusyUntil;

    /** When each request was answered. */
    final Map<Long, Long> answeredAt = new HashMap<>();

    SimHost(NodeId id, Node self, Disk disk) {
        this.id = id;
        this.self = self;
        this.disk = disk;
    }

    /** Continues with an empty disk for a new epoch. */
    void setDiskAside(Disk empty) {
        setAside.add(disk);
        disk = empty;
        stored = new StoredCopy();
    }

    void answer(long at, long token, Object answer) {
        answers.put(token, answer);
        answeredAt.put(token, at);
    }

    public void seenRecord(TieBreakerRecord record) {
        if (seenRecord.filter(it -> it.number() >= record.number()).isEmpty()) {
            seenRecord = Optional.of(record);
        }
    }

    public boolean isUp() {
        return machine.isPresent();
    }

    public NodeSnapshot snapshot() {
        return published.orElseThrow();
    }

    int number() {
        return (int) id.value().getLeastSignificantBits();
    }

    RaftView raft() {
        return machine.orElseThrow().raft();
    }

    long ownNanos(long trueNanos) {
        return trueNanos + trueNanos * driftPpm / 1_000_000;
    }

    long trueNanos(long ownNanos) {
        return driftPpm == 0 ? ownNanos : (long) (ownNanos / (1 + driftPpm / 1e6) + 3);
    }

    @Override
    public String toString() {
        return "n" + number();
    }
}
