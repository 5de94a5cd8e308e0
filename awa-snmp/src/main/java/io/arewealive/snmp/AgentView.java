package io.arewealive.snmp;

import io.arewealive.Awa;
import io.arewealive.snmp.agent.Agent;
import io.arewealive.snmp.agent.EngineFile;
import io.arewealive.snmp.agent.EngineIdentity;
import io.arewealive.snmp.mib.AwaMib;
import io.arewealive.snmp.trap.Notifier;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.status.Problem;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exposes one node through an SNMP agent, and sends the node's notifications. */
final class AgentView implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AgentView.class);

    private final Awa awa;
    private final String cluster;
    private final String node;
    private final SharedAgent shared;
    private Optional<Notifier> notifier = Optional.empty(); // set by start
    private final AtomicBoolean closed = new AtomicBoolean();

    private AgentView(ExtensionContext context, SharedAgent shared) {
        this.awa = context.awa();
        this.shared = shared;
        this.cluster = awa.status().cluster();
        this.node = awa.status().viewer();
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
        var views = new LatestView(awa, new NewestEvents(awa.events()), clock);
        EngineIdentity identity =
                EngineFile.next(context.directory(), awa.id().toString().replace("-", ""), clock.instant());
        boolean hasReceivers = !settings.receivers().isEmpty();
        Optional<Problem> unsent = hasReceivers ? Snmp4jVersion.problemOfNotifications(node) : Optional.empty();
        Consumer<List<Problem>> problemListener = problems -> context.reportProblems(
                Stream.concat(problems.stream(), unsent.stream()).toList());
        unsent.ifPresent(problem -> {
            LOG.warn("snmp: {}; {}", problem.message(), problem.remedy());
            problemListener.accept(List.of());
        });
        shared.join(
                () -> Agent.open(
                        settings.address(),
                        settings.principals(),
                        identity,
                        new Agent.Host(
                                node,
                                work -> context.thread("awa-snmp-" + node, work),
                                problemListener,
                                context.isEmbedded()
                                        ? Optional.of(new Agent.EmbeddedNode(views, clock))
                                        : Optional.empty())),
                cluster,
                mib,
                views);
        try {
            if (hasReceivers && unsent.isEmpty()) {
                var sender = new Notifier.Sender(
                        settings.address().host(),
                        identity,
                        settings.principals().users());
                notifier = Optional.of(
                        Notifier.open(context, new Notifier.Source(mib, views), sender, settings.receivers()));
            }
        } catch (RuntimeException | Error e) {
            close(); // leave the agent, which would otherwise stay open after the node has failed to start
            throw e;
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            notifier.ifPresent(Notifier::close);
            shared.leave(cluster);
        }
    }
}
