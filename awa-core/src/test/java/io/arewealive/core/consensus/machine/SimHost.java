package io.arewealive.core.consensus.machine;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.NodeSnapshot;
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
final class SimHost {
    NodeId id;
    BootstrapPromise promise = BootstrapPromise.NONE;
    boolean replace;
    /** How long the node waits for contact before it bootstraps the cluster, if it is configured as the first one. */
    Optional<NodeSetup.FirstWait> first = Optional.empty();

    boolean outdated;
    long committedIndex;
    Disk disk;
    Epoch epoch = Epoch.FIRST;
    final List<Disk> setAside = new ArrayList<>();
    Node self;
    Optional<UUID> clusterId = Optional.empty();
    IncarnationHistory starts = IncarnationHistory.NONE;
    /** Whether the node reports its previous starts. Earlier versions of AWA do not. */
    boolean reportsStarts = true;

    /** The protocol version that the node reports. Before {@link Protocol#NEIGHBOURS}, it sends its heartbeats to all nodes. */
    int protocol = Protocol.VERSION;

    Optional<NodeMachine> machine = Optional.empty();
    Optional<FileLog> log = Optional.empty();
    Optional<NodeSnapshot> published = Optional.empty();
    final List<Event> events = new ArrayList<>();
    Set<NodeId> lostNodes = Set.of();
    boolean isViewSuspended;
    final List<String> logLines = new ArrayList<>();
    /** The versions of the node table that were written to the database. */
    final List<Long> storedVersions = new ArrayList<>();

    /** The record of the tie-breaker with the highest number that this node has seen. It outlives the process. */
    Optional<TieBreakerRecord> seenRecord = Optional.empty();

    final Map<Long, Object> answers = new HashMap<>();
    final List<KvChange> keyChanges = new ArrayList<>();
    long nextStepNanos;
    boolean frozen;
    boolean diskFull;
    boolean fullForSnapshots;
    final List<Effect> stalledEffects = new ArrayList<>();
    final List<Input> mailbox = new ArrayList<>();
    long stepCount;
    long messageCount;

    /** The number of writes to the log. */
    long writeCount;

    /** The nodes from which this one has pulled, in order and without immediate repetitions. */
    final List<NodeId> pulledFrom = new ArrayList<>();

    long snapshotCount;
    boolean diskHangs;
    /** The database accepts writes but never confirms them. */
    boolean storeHangs;
    /** The size of the largest key-value store that the heap can hold, in bytes. */
    long storeCapacity = Long.MAX_VALUE;

    boolean diskSilent;
    boolean diskFailed;
    boolean diskStalled;
    final Deque<Effect> pendingWrites = new ArrayDeque<>();
    long syncAt = Long.MAX_VALUE;

    /** The offset of this host's wall clock from the other hosts. */
    long clockMillis;

    /** When each request was answered. */
    final Map<Long, Long> answeredAt = new HashMap<>();

    SimHost(NodeId id, Node self, Disk disk) {
        this.id = id;
        this.self = self;
        this.disk = disk;
    }

    void answer(long at, long token, Object answer) {
        answers.put(token, answer);
        answeredAt.put(token, at);
    }

    void seenRecord(TieBreakerRecord record) {
        if (seenRecord.filter(it -> it.number() >= record.number()).isEmpty()) {
            seenRecord = Optional.of(record);
        }
    }

    boolean isUp() {
        return machine.isPresent();
    }

    NodeSnapshot snapshot() {
        return published.orElseThrow();
    }
}
