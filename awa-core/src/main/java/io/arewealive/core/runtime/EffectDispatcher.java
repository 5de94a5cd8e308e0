package io.arewealive.core.runtime;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.core.network.Channel;
import io.arewealive.core.runtime.publish.EventBus;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.internal.AlertDetails;
import io.arewealive.internal.EventTimes;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Passes the effects of the state machine to the components that execute them. Called only by the loop; never blocks.
 */
public final class EffectDispatcher implements Consumer<Effect> {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    private final String node;
    private final Threads threads;
    private final Instant started;
    private final RoutineEvents routineEvents = new RoutineEvents();

    private final Channel channel;
    private final LogWriter log;
    private final StoreWriter store;
    private final PendingCalls calls;
    private final SnapshotHolder snapshots;
    private final EventBus events;
    private final KeyHistory keys;
    private final ReachabilityCheck reachability;
    private final Consumer<Effect.QueryTieBreaker> tieBreaker;
    private final Consumer<Effect.DatabaseQuery> discovery;

    /** Creates a dispatcher for these components. */
    public EffectDispatcher(
            Threads threads,
            Instant started,
            Channel channel,
            LogWriter log,
            StoreWriter store,
            PendingCalls calls,
            SnapshotHolder board,
            EventBus events,
            KeyHistory keys,
            ReachabilityCheck dialer,
            Consumer<Effect.QueryTieBreaker> witness,
            Consumer<Effect.DatabaseQuery> discovery) {
        this.node = threads.node();
        this.threads = threads;
        this.started = started;
        this.channel = channel;
        this.log = log;
        this.store = store;
        this.calls = calls;
        this.snapshots = board;
        this.events = events;
        this.keys = keys;
        this.reachability = dialer;
        this.tieBreaker = witness;
        this.discovery = discovery;
    }

    @Override
    public void accept(Effect effect) {
        if (effect instanceof Effect.Send
                || effect instanceof Effect.Broadcast
                || effect instanceof Effect.SetSuspectedNodes
                || effect instanceof Effect.SetPeers
                || effect instanceof Effect.SetMemberAddresses
                || effect instanceof Effect.Dial) {
            try {
                send(effect);
            } catch (Throwable e) {
                // Report the failure and continue: it is equivalent to a lost message, which nodes tolerate.
                threads.failed("sending to other nodes", e);
            }
        } else if (effect instanceof Effect.JoinedCluster joined) {
            channel.setClusterId(joined.clusterId());
            log.add(effect);
        } else if (effect instanceof Effect.Store batch) {
            store.write(batch);
        } else if (effect instanceof Effect.RebuildStore image) {
            store.rebuild(image);
        } else if (effect instanceof Effect.QueryTieBreaker ask) {
            tieBreaker.accept(ask);
        } else if (effect instanceof Effect.DatabaseQuery query) {
            discovery.accept(query);
        } else if (effect instanceof Effect.Publish publish) {
            snapshots.publish(publish.snapshot());
        } else if (effect instanceof Effect.PublishEvent happened) {
            logEvent(happened.event());
            events.publish(happened.event());
        } else if (effect instanceof Effect.LogLine note) {
            logEvent(note.severity(), note.text());
        } else {
            answer(effect);
        }
    }

    private void send(Effect effect) {
        if (effect instanceof Effect.Send send) {
            channel.send(send.to(), MessageCodec.encode(send.message()));
        } else if (effect instanceof Effect.Broadcast broadcast) {
            channel.broadcast(MessageCodec.encode(broadcast.message()));
        } else if (effect instanceof Effect.SetSuspectedNodes suspected) {
            channel.setSuspectedNodes(suspected.nodes());
        } else if (effect instanceof Effect.SetPeers peers) {
            channel.setPeers(peers.addresses());
            channel.join(); // The channel can look for the cluster only now that it has the peer addresses.
        } else if (effect instanceof Effect.SetMemberAddresses members) {
            channel.setMemberAddresses(members.addresses(), members.suspendsView());
        } else if (effect instanceof Effect.Dial dial) {
            reachability.check(dial);
        }
    }

    private void answer(Effect effect) {
        if (effect instanceof Effect.CommandDone done) {
            calls.answer(done.token(), done.outcome());
        } else if (effect instanceof Effect.CommittedIndex reached) {
            calls.reached(reached.logIndex());
        } else if (effect instanceof Effect.ReadDone done) {
            calls.answer(done.token(), done.reading());
        } else if (effect instanceof Effect.KeysChanged changed) {
            keys.addAll(changed.changes());
        } else if (effect instanceof Effect.KeysRestored restored) {
            keys.restored(restored.revision());
        } else if (effect instanceof Effect.StatusDone done) {
            calls.answer(done.token(), done.status());
        } else if (effect instanceof Effect.SnapshotDone done) {
            calls.answer(done.token(), done.outcome());
        } else if (effect instanceof Effect.LeaveDone done) {
            calls.answer(done.token(), effect);
        } else {
            log.add(effect);
        }
    }

    /**
     * Logs an event. Some events occur in both the local stream and the cluster stream. If the copy in the cluster
     * stream has the severity INFO, that copy is logged only at debug level.
     */
    private void logEvent(Event event) {
        boolean isDuplicate = event.stream() == EventStream.CLUSTER
                && event.severity() == Severity.INFO
                && (event.type() == EventType.NODE_STATUS
                        || event.type() == EventType.LEADER
                        || AlertDetails.of(event)
                                .flatMap(AlertDetails::announcedBy)
                                .isPresent());
        boolean aboutItself =
                event.type() == EventType.NODE_STATUS && event.subject().equals(node);
        boolean isRoutine = routineEvents.isRoutine(event);
        if (aboutItself && !isDuplicate) {
            // Other nodes have reported a state change of this node. Log the report at info level only: it is outdated,
            // because this node is running.
            LOG.info("node={} other nodes reported about this node: {}", node, event.message());
        } else if (isDuplicate || isRoutine) {
            LOG.debug("node={} event={} {}", node, event.number(), event.message());
        } else {
            // A restarted node also logs the events that it missed, so show when they occurred.
            String when = event.stream() == EventStream.CLUSTER && event.time().isBefore(started)
                    ? " (at " + event.time() + ", before this node started)"
                    : "";
            logEvent(event.severity(), describeMonitoringGap(event).orElse(event.message()) + when);
        }
    }

    /**
     * Returns a more accurate log message for an event about a gap in monitoring, or empty for any other event.
     *
     * <p>The Raft log records once a minute that the nodes are being monitored. The event's stored text claims that the
     * cluster has had no leader since the last such record. That claim can be wrong: a stopped cluster may have worked
     * for up to a minute after the record.
     *
     * <p>Only the log message is corrected, because the stored text is replicated state and must not change.
     */
    private static Optional<String> describeMonitoringGap(Event event) {
        Optional<Instant> from = EventTimes.detail(event, "from");
        Optional<Instant> to = EventTimes.detail(event, "to");
        if (event.type() != EventType.QUORUM || from.isEmpty() || to.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("node monitoring resumed at " + to.get() + " after the cluster was stopped or had no leader;"
                + " monitoring had stopped at " + from.get() + " or up to a minute later");
    }

    private void logEvent(Severity severity, String text) {
        switch (severity) {
            case INFO -> LOG.info("node={} {}", node, text);
            case WARNING -> LOG.warn("node={} {}", node, text);
            case CRITICAL -> LOG.error("node={} {}", node, text);
        }
    }
}
