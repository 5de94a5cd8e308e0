package io.arewealive.snmp;

import io.arewealive.Awa;
import io.arewealive.event.EventStream;
import io.arewealive.snmp.agent.Agent;
import io.arewealive.snmp.agent.EngineFile;
import io.arewealive.snmp.agent.EngineIdentity;
import io.arewealive.snmp.mib.AwaMib;
import io.arewealive.snmp.trap.Notifier;
import io.arewealive.spi.ExtensionContext;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exposes one instance through an SNMP agent, and sends notifications about it. */
final class AgentView implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AgentView.class);
    private static final long RETRY_MILLIS = 1_000;
    private static final int MAX_ATTEMPTS = 60;

    private final Awa awa;
    private final String cluster;
    private final String node;
    private final SharedAgent shared;
    private final NewestEvents events;
    private final Thread loadingThread;
    private Optional<Notifier> notifier = Optional.empty(); // set by start
    private final AtomicBoolean closed = new AtomicBoolean();

    private AgentView(ExtensionContext context, SharedAgent shared) {
        this.awa = context.awa();
        this.shared = shared;
        this.cluster = awa.status().cluster();
        this.node = awa.status().viewer();
        this.events = new NewestEvents(awa.events());
        this.loadingThread = context.thread("awa-snmp-events-" + node, this::load);
    }

    static AgentView open(ExtensionContext context, SnmpSettings settings) {
        SharedAgent shared = context.resource(SharedAgent.class).orElseGet(SharedAgent::new);
        InstantSource clock = context.resource(InstantSource.class).orElseGet(InstantSource::system);
        var agentView = new AgentView(context, shared);
        agentView.start(context, settings, clock);
        return agentView;
    }

    private void start(ExtensionContext context, SnmpSettings settings, InstantSource clock) {
        var mib = AwaMib.at(settings.root());
        var views = new LatestView(awa, events, clock);
        EngineIdentity identity =
                EngineFile.next(context.directory(), awa.id().toString().replace("-", ""), clock.instant());
        shared.join(
                () -> Agent.open(
                        settings.address(),
                        settings.principals(),
                        identity,
                        new Agent.Host(
                                node, work -> context.thread("awa-snmp-" + node, work), context::reportProblems)),
                cluster,
                mib,
                views);
        awa.addListener(events, Set.of(EventStream.CLUSTER));
        if (!settings.receivers().isEmpty()) {
            var opened = Notifier.open(
                    awa,
                    new Notifier.Source(mib, views),
                    new Notifier.Sender(
                            settings.address().host(),
                            identity,
                            settings.principals().users()),
                    settings.receivers(),
                    clock.instant(),
                    (name, work) -> context.thread("awa-snmp-" + name + "-" + node, work));
            notifier = Optional.of(opened);
            awa.addListener(opened);
        }
        loadingThread.start();
    }

    /** Loads earlier events. The database opens later than the agent, so this is retried. */
    private void load() {
        try {
            for (int tries = 0; tries < MAX_ATTEMPTS && !closed.get(); tries++) {
                events.load();
                if (events.isComplete()) {
                    return;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.debug("node={} earlier events cannot be read: {}", node, e.toString());
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            awa.removeListener(events);
            notifier.ifPresent(each -> {
                awa.removeListener(each);
                each.close();
            });
            shared.leave(cluster);
            loadingThread.interrupt();
            try {
                loadingThread.join(RETRY_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
