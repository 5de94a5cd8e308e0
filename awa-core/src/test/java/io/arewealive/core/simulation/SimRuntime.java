package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.OfflineLogSurvey;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.failover.jobs.LastRecovery;
import io.arewealive.core.storage.log.LogFailedException;
import io.arewealive.core.storage.log.LogStalledException;
import io.arewealive.core.storage.log.SimDisk;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/** Executes the effects of simulated nodes, in place of the threads, disks and databases of the real runtime. */
final class SimRuntime {
    private final LocalCluster cluster;
    private final Random random;
    private final Map<List<?>, Bytes> states = new HashMap<>();

    SimRuntime(LocalCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    void execute(SimHost host, Effect effect) {
        boolean needsDisk = effect instanceof Effect.Persist
                || effect instanceof Effect.PersistSnapshot
                || effect instanceof Effect.SaveSnapshot
                || effect instanceof Effect.SendSnapshotChunk
                || effect instanceof Effect.TrimLog
                || effect instanceof Effect.NewEpoch
                || effect instanceof Effect.EncodeSnapshot
                || effect instanceof Effect.FormCluster;
        if (cluster.syncNanos == 0 || !needsDisk) {
            executeNow(host, effect);
        } else {
            if (host.pendingWrites.isEmpty()) {
                host.syncAt = Math.max(cluster.nanos(), host.diskBusyUntil)
                        + cluster.syncNanos / 2
                        + random.nextLong(cluster.syncNanos);
            }
            host.pendingWrites.add(effect);
        }
    }

    /** Completes the pending writes. If the disk fails, the remaining ones stall or are lost, as with the real log writer. */
    void sync(SimHost host) {
        host.syncAt = Long.MAX_VALUE;
        while (!host.pendingWrites.isEmpty()) {
            try {
                if (!host.diskFailed) {
                    executeNow(host, host.pendingWrites.getFirst());
                }
                host.pendingWrites.removeFirst();
            } catch (LogStalledException e) {
                if (!host.diskStalled) {
                    cluster.post(host.id, new Input.PersistStalled(String.valueOf(e.getMessage())));
                }
                host.diskStalled = true;
                host.syncAt = cluster.nanos() + 1_000_000_000;
                return;
            } catch (LogFailedException e) {
                host.diskFailed = true;
                cluster.post(host.id, new Input.PersistFailed(String.valueOf(e.getMessage())));
            } catch (SimDisk.Crash e) {
                cluster.kill(host.number());
                ((SimDisk) host.disk).crash();
                return;
            }
        }
        if (host.diskStalled) {
            host.diskStalled = false;
            cluster.post(host.id, new Input.PersistResumed());
        }
    }

    private void stall(SimHost host, Effect effect) {
        if (host.stalledEffects.isEmpty() && !host.diskSilent) {
            cluster.post(host.id, new Input.PersistStalled("no room"));
        }
        host.stalledEffects.add(effect);
    }

    private void executeNow(SimHost host, Effect effect) {
        if (host.storeHangs && (effect instanceof Effect.Store || effect instanceof Effect.RebuildStore)) {
            return;
        }
        if (host.diskFull && (effect instanceof Effect.Persist || effect instanceof Effect.PersistSnapshot)) {
            stall(host, effect);
        } else if (host.fullForSnapshots && effect instanceof Effect.SaveSnapshot) {
            cluster.post(host.id, new Input.SnapshotFailed("no room"));
        } else if (effect instanceof Effect.Persist persist) {
            if (!host.diskHangs) {
                host.writeCount++;
                host.log.orElseThrow().persist(persist.work());
                host.stored.store(persist.work());
                if (persist.work().entries().isEmpty()) {
                    host.log.orElseThrow().writeCommit(); // the real writer does this as soon as it is idle
                }
                cluster.post(host.id, new Input.Persisted(persist.work().sequence()));
            }
        } else if (effect instanceof Effect.PersistSnapshot persist) {
            host.log.orElseThrow().installSnapshot(persist.work());
            host.stored.store(persist.work());
            cluster.post(host.id, new Input.Persisted(persist.work().sequence()));
        } else if (effect instanceof Effect.SaveSnapshot save) {
            save(host, save);
        } else if (effect instanceof Effect.SendSnapshotChunk chunk) {
            var work = chunk.work();
            host.log
                    .orElseThrow()
                    .readSnapshot(work.meta(), work.offset(), work.maxBytes())
                    .ifPresent(part -> cluster.network.send(
                            host,
                            work.to(),
                            new Message.Raft(new RaftMessage.SnapshotChunk(
                                            work.term(), work.meta(), work.offset(), part.totalBytes(), part.data()))
                                    .inEpoch(host.epoch)));
        } else if (effect instanceof Effect.TrimLog trim) {
            host.log.orElseThrow().trim(trim.throughIndex());
        } else if (effect instanceof Effect.Send send) {
            cluster.network.send(host, send.to(), send.message());
        } else if (effect instanceof Effect.Broadcast broadcast) {
            cluster.hosts.keySet().stream()
                    .filter(id -> !id.equals(host.id))
                    .forEach(id -> cluster.network.send(host, id, broadcast.message()));
        } else if (effect instanceof Effect.Dial dial) {
            SimHost target = cluster.hosts.get(dial.node());
            boolean listens =
                    cluster.hosts.values().stream().anyMatch(any -> any.isUp() && any.self.port() == dial.port());
            if (target != null
                    && !target.isUp()
                    && !target.isOff
                    && !listens
                    && cluster.network.connected(host.id, dial.node())) {
                cluster.post(host.id, new Input.DialRefused(dial.node()));
            }
        } else if (effect instanceof Effect.NewEpoch begun) {
            host.log.ifPresent(LocalCluster::close);
            host.setDiskAside(cluster.disks.get());
            host.epoch = begun.epoch();
            host.log = Optional.of(LocalCluster.open(host));
            cluster.post(host.id, new Input.EpochBegun(begun.epoch()));
        } else if (effect instanceof Effect.QueryTieBreaker query) {
            cluster.witness.orElseThrow().request(cluster, host, query);
        } else if (effect instanceof Effect.QueryDiscovery query) {
            host.databaseCopy.orElseGet(cluster.database::orElseThrow).request(host, query);
        } else if (effect instanceof Effect.FormCluster form) {
            formCluster(host, form);
        } else if (effect instanceof Effect.QueryLog query) {
            host.databaseCopy.orElseGet(cluster.database::orElseThrow).request(host, query);
        } else if (effect instanceof Effect.EncodeSnapshot encode) {
            cluster.post(
                    host.id,
                    new Input.SnapshotEncoded(encode.meta(), encode.data().get()));
        } else if (effect instanceof Effect.JoinedCluster joined) {
            host.clusterId = Optional.of(joined.clusterId());
        } else if (effect instanceof Effect.StoreLineage store) {
            host.lineage = Optional.of(store.lineage());
        } else if (effect instanceof Effect.MarkOutdated) {
            host.outdated = true;
        } else if (effect instanceof Effect.StorePromise keep) {
            host.promise = keep.promise();
            cluster.post(host.id, new Input.PromiseStored(keep.number()));
        } else if (effect instanceof Effect.Bootstrap request) {
            bootstrap(host, request.clusterId());
        } else if (effect instanceof Effect.ChangeNodeId adopt) {
            cluster.hosts.remove(host.id);
            host.id = adopt.reserved();
            cluster.hosts.put(host.id, host);
            cluster.post(host.id, new Input.NodeIdChanged(host.id));
            cluster.network.updateViews();
        } else if (effect instanceof Effect.CommandDone done) {
            host.answer(cluster.nanos(), done.token(), done.outcome());
        } else if (effect instanceof Effect.CommittedIndex reached) {
            host.committedIndex = reached.logIndex();
        } else if (effect instanceof Effect.ReadDone done) {
            host.answer(cluster.nanos(), done.token(), done.reading());
        } else if (effect instanceof Effect.KeysChanged changed) {
            host.keyChanges.addAll(changed.changes());
        } else if (effect instanceof Effect.StatusDone done) {
            host.answer(cluster.nanos(), done.token(), done.status());
        } else if (effect instanceof Effect.SnapshotDone done) {
            host.answer(cluster.nanos(), done.token(), done.outcome());
        } else if (effect instanceof Effect.LeaveDone done) {
            host.answer(cluster.nanos(), done.token(), done);
        } else if (effect instanceof Effect.Publish publish) {
            host.published = Optional.of(publish.snapshot());
            host.snapshotCount++;
        } else if (effect instanceof Effect.Store store) {
            var batch = store.batch();
            host.storedVersions.add(batch.version());
            cluster.post(
                    host.id,
                    new Input.StoreWritten(
                            new Input.Stored(batch.lastApplied(), batch.version(), batch.hash()),
                            store.clusterEvent(),
                            store.localEvent()));
        } else if (effect instanceof Effect.RebuildStore rebuild) {
            var image = rebuild.image();
            host.storedVersions.add(image.version());
            cluster.post(
                    host.id,
                    new Input.StoreWritten(
                            new Input.Stored(image.lastApplied(), image.version(), image.hash()),
                            rebuild.clusterEvent(),
                            0));
        } else if (effect instanceof Effect.PublishEvent happened) {
            host.events.add(happened.event());
        } else if (effect instanceof Effect.SetSuspectedNodes lost) {
            host.lostNodes = lost.nodes();
        } else if (effect instanceof Effect.SetMemberAddresses members) {
            cluster.network.setViewSuspended(host, members.suspendsView());
        } else if (effect instanceof Effect.LogLine note) {
            host.logLines.add(note.text());
        }
    }

    /** Does not retry if the disk is full, as the real log writer: the state machine requests a newer snapshot later. */
    private void save(SimHost host, Effect.SaveSnapshot save) {
        try {
            Bytes data = save.data().get();
            List<?> position = List.of(host.clusterId, host.epoch, save.meta());
            assertTrue(
                    states.computeIfAbsent(position, first -> data).equals(data) || cluster.hasDiverged,
                    "different states at one index");
            host.log.orElseThrow().saveSnapshot(save.meta(), data);
            cluster.post(host.id, new Input.SnapshotSaved(save.meta()));
        } catch (LogStalledException e) {
            cluster.post(host.id, new Input.SnapshotFailed(String.valueOf(e.getMessage())));
        }
    }

    private void formCluster(SimHost host, Effect.FormCluster form) {
        ClusterEntry formed = form.cluster();
        if (host.disk instanceof SimDisk) {
            Faults.repairDisk(host); // the real node would have to be restarted
        }
        host.log.ifPresent(LocalCluster::close);
        var initial = OfflineLogSurvey.of(
                        formed.clusterId(),
                        form.storedLog().orElse(LocalCluster.open(host).recovered()))
                .form(
                        host.id,
                        formed,
                        Map.of(),
                        LastRecovery.write(
                                Instant.ofEpochMilli(cluster.now(host).wallMillis())),
                        form.isLossless(),
                        cluster.now(host).wallMillis())
                .with(form.rule());
        host.setDiskAside(cluster.disks.get());
        LocalCluster.open(host)
                .installSnapshot(new RaftEffect.PersistSnapshot(0, initial.meta(), initial.data(), true));
        host.log = Optional.of(LocalCluster.open(host));
        host.stored.replaceBy(initial.meta().index(), List.of());
        host.epoch = formed.epoch();
        host.clusterId = Optional.of(formed.clusterId());
        cluster.post(host.id, new Input.ClusterFormed(formed, host.log.get().recovered()));
    }

    private void bootstrap(SimHost host, UUID clusterId) {
        RecoveredState recovered = RecoveredState.forBootstrap(host.id);
        var state = ClusterState.bootstrapSnapshot(clusterId, Map.of(), 0);
        host.log.orElseThrow().installSnapshot(new RaftEffect.PersistSnapshot(0, recovered.snapshot(), state, true));
        host.stored.replaceBy(recovered.snapshot().index(), List.of());
        host.clusterId = Optional.of(clusterId);
        cluster.post(
                host.id,
                new Input.Bootstrapped(
                        clusterId,
                        new RecoveredState(recovered.hardState(), 1, recovered.snapshot(), state, List.of())));
    }
}
