package io.arewealive.core.node;

import io.arewealive.AwaProvider;
import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.FencingTokens;
import io.arewealive.core.consensus.state.OfflineLogSurvey;
import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.failover.jobs.LastRecovery;
import io.arewealive.core.network.Channel;
import io.arewealive.core.remedy.StartRemedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.LogWriter;
import io.arewealive.core.security.HostResolver;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LastStart;
import io.arewealive.core.storage.log.LogOptions;
import io.arewealive.node.NodeId;
import io.arewealive.spi.RemedyStyle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;

/** Determines how a node starts: with its stored identity, by joining a cluster, or by bootstrapping one. */
final class StartMode {

    private static final AsyncLogger LOG = AsyncLogger.of(StartMode.class);

    private final AwaProvider.Plan plan;
    private final AwaConfig config;
    private final DataDirectory data;
    private final LongSupplier nanos;
    private final LongSupplier wallMillis;
    private final DirectoryPointer pointer;
    private final Optional<AbandonedDirectory> abandoned;

    StartMode(
            AwaProvider.Plan plan, AwaConfig config, DataDirectory data, LongSupplier nanos, LongSupplier wallMillis) {
        this.plan = plan;
        this.config = config;
        this.data = data;
        this.nanos = nanos;
        this.wallMillis = wallMillis;
        this.pointer = new DirectoryPointer(plan, config);
        String name = config.identity().name();
        boolean mayForm = config.start().first() || config.start().bootstrapsTogether();
        this.abandoned = mayForm && data.identity().clusterId().isEmpty()
                ? pointer.read().map(path -> new AbandonedDirectory(name, path))
                : Optional.empty();
    }

    /** Returns the previous data directory that keeps this node from forming a cluster. */
    Optional<AbandonedDirectory> abandoned() {
        return abandoned;
    }

    /** Returns the id of this node's cluster; empty if the node has neither bootstrapped nor joined a cluster yet. */
    Optional<UUID> cluster(Wording wording) {
        Optional<UUID> known = data.identity().clusterId();
        if (known.isPresent() && config.start().first()) {
            LOG.info(
                    "node={} already belongs to cluster={} id={} and continues in it; awa.first no longer has any effect",
                    config.identity().name(),
                    config.identity().cluster(),
                    known.get());
        }
        if (known.isEmpty()) {
            requireStartMode(plan, config, wording);
        }
        if (abandoned.isPresent() && config.start().first()) {
            throw abandoned.get().refusal();
        }
        return known;
    }

    /**
     * Verifies that an empty node is configured to bootstrap or join a cluster. Called before anything is written to
     * the disk.
     */
    static void requireStartMode(AwaProvider.Plan plan, AwaConfig config, Wording wording) {
        boolean isConfigured = config.start().first()
                || !config.start().join().isEmpty()
                || config.start().discovery().database();
        if (!isConfigured && (plan.standalone() || plan.failFast())) {
            throw new StartException(
                    Reason.NO_START_GIVEN,
                    "the data directory is empty and no start mode is configured: "
                            + wording.name(StartRemedies.chooseStartMode()));
        }
    }

    /**
     * Adds a note to a failure if the node's address comes from a previous startup instead of the current
     * configuration.
     */
    StartException withPreviousAddress(StartException failure) {
        List<String> previous = config.previousAddress();
        return previous.isEmpty()
                ? failure
                : new StartException(
                        failure.reason(),
                        failure.getMessage() + " (" + String.join(" and ", previous)
                                + (previous.size() == 1 ? " is" : " are")
                                + " from an earlier startup, file "
                                + data.path()
                                        .map(path -> path + "/" + LastStart.NAME)
                                        .orElse(LastStart.NAME)
                                + "; explicit settings take precedence)",
                        failure);
    }

    /**
     * Returns the address to which this node's host name resolved at the previous startup; empty if the host name was
     * different.
     */
    Optional<String> previousAddress() {
        Map<String, String> last = data.path().map(LastStart::read).orElse(Map.of());
        if (!config.identity().host().equals(last.get(LastStart.HOST))) {
            return Optional.empty();
        }
        return Optional.ofNullable(last.get(LastStart.ADDRESS))
                .filter(address -> address.matches("[0-9a-fA-F.:]+")); // only IP addresses, to avoid a DNS lookup
    }

    /**
     * Returns the current address of this node's host name, or the previous address if the name cannot be resolved. The
     * result of the lookup is still cached at this point.
     */
    private Optional<String> address() {
        try {
            List<String> peers =
                    config.start().join().stream().map(HostPort::toString).toList();
            return Optional.of(new HostResolver(config.network().bind())
                    .advertised(config.identity().host(), peers)
                    .getHostAddress());
        } catch (UnknownHostException e) {
            return previousAddress();
        }
    }

    /** The nodes of the demo are not standalone either, but the launcher runs them. */
    private boolean isOfApplication() {
        return !plan.standalone() && !plan.resource(RemedyStyle.class).equals(Optional.of(RemedyStyle.COMMANDS));
    }

    /** Stores the settings and the data directory of this startup for the next startup. */
    void storeSettings(int port) {
        if (data.identity().clusterId().isPresent()) {
            data.path().ifPresent(pointer::write);
        }
        Map<String, String> settings = new TreeMap<>(config.valuesForNextStart());
        if (config.identity().port().isEmpty()) {
            settings.put(LastStart.FREE_PORT, Integer.toString(port));
        }
        address().ifPresent(address -> settings.put(LastStart.ADDRESS, address));
        if (isOfApplication()) {
            settings.put(LastStart.EMBEDDED, "true");
        }
        try {
            data.started(settings);
        } catch (IOException e) {
            LOG.warn(
                    "node={} the startup settings could not be stored ({}); specify them again at the next startup: {}",
                    config.identity().name(),
                    e.toString(),
                    settings);
        }
    }

    /** Returns the operations that change the identity of this node, for the thread that owns the log. */
    LogWriter.IdentityStore identityStore(FileLog log, Channel channel) {
        return new LogWriter.IdentityStore() {
            @Override
            public void joined(UUID clusterId) {
                storeCluster(clusterId);
            }

            @Override
            public void storePromise(BootstrapPromise promise) {
                data.stateFiles().storePromise(promise.encode());
            }

            @Override
            public void storeLineage(Lineage lineage) {
                data.stateFiles().storeLineage(lineage);
            }

            @Override
            public RecoveredState bootstrap(UUID clusterId) {
                return StartMode.this.bootstrap(log, clusterId);
            }

            @Override
            public void changeNodeId(NodeId reserved) {
                data.adopt(reserved);
                channel.changeNodeId(reserved);
            }

            @Override
            public void outdated(String message) {
                data.stateFiles().markOutdated(message);
            }

            @Override
            public FileLog formCluster(Effect.FormCluster form) {
                return StartMode.this.formCluster(form);
            }

            @Override
            public FileLog startEpoch(Epoch epoch) {
                data.beginEpoch(epoch);
                return data.openLog(LogOptions.standard(), nanos);
            }
        };
    }

    private void storeCluster(UUID clusterId) {
        data.joined(clusterId);
        data.path().ifPresent(pointer::write);
    }

    private FileLog formCluster(Effect.FormCluster form) {
        ClusterEntry cluster = form.cluster();
        long now = wallMillis.getAsLong();
        var initial = OfflineLogSurvey.of(cluster.clusterId(), form.storedLog().orElseGet(this::readClosedLog))
                .form(
                        data.identity().node(),
                        cluster,
                        config.clusterSeed(),
                        LastRecovery.write(
                                Instant.ofEpochMilli(cluster.stoppedMillis().orElse(now))),
                        form.isLossless(),
                        now)
                .with(form.rule());
        data.formCluster(cluster.clusterId(), cluster.epoch(), initial.meta(), initial.data());
        return data.openLog(LogOptions.standard(), nanos);
    }

    private RecoveredState readClosedLog() {
        if (data.identity().clusterId().isEmpty()) {
            return RecoveredState.empty();
        }
        try (FileLog log = data.openLog(LogOptions.standard(), nanos)) {
            return log.recovered();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RecoveredState bootstrap(FileLog log, UUID clusterId) {
        RecoveredState founding = RecoveredState.forBootstrap(data.identity().node());
        SnapshotMeta meta = founding.snapshot();
        var state = ClusterState.bootstrapSnapshot(
                clusterId, config.clusterSeed(), FencingTokens.floorAt(wallMillis.getAsLong()));
        log.installSnapshot(new RaftEffect.PersistSnapshot(0, meta, state, true));
        storeCluster(clusterId);
        return new RecoveredState(founding.hardState(), 1, meta, state, List.of());
    }
}
