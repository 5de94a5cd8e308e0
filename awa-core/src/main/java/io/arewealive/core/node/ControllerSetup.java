package io.arewealive.core.node;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.network.Channel;
import io.arewealive.core.network.HostChannels;
import io.arewealive.core.network.requests.NodeRequests;
import io.arewealive.core.node.api.CommandSubmitter;
import io.arewealive.core.node.api.CoreEvents;
import io.arewealive.core.node.api.CoreSettings;
import io.arewealive.core.node.api.EffectiveSettings;
import io.arewealive.core.node.api.StatusAssembler;
import io.arewealive.core.node.settings.IgnoredSettings;
import io.arewealive.core.node.settings.LeaseTimes;
import io.arewealive.core.node.settings.SettingsAdoption;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramRunner;
import io.arewealive.core.process.guard.CrashNotifier;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.pool.ConnectionLimit;
import io.arewealive.status.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Connects the controllers and the alerts to the loop of a node. */
final class ControllerSetup {

    private final NodeEnvironment env;
    private final AwaConfig config;
    private final Threads threads;
    private final NodeRuntime running;
    private final CommandSubmitter commands;
    private final ControllerContext context;
    private final CoreEvents events;
    private final NodeRequests requests;
    private final Controllers.Resources resources;
    private final NodeAlerts alerts;
    private final Controllers controllers;
    private final ConnectionLimit limit;
    private final EffectiveSettings settings;

    ControllerSetup(NodeEnvironment env, NodeResources opened, NodeRuntime running) {
        this.env = env;
        this.config = env.config();
        this.threads = env.threads();
        this.running = running;
        DataDirectory data = opened.data();
        SnapshotHolder snapshots = running.snapshots();
        StatusAssembler statusAssembler = running.status();

        LongSupplier nanos = env.nanos();
        this.commands = new CommandSubmitter(env.calls(), env.wording());
        Optional<CrashNotifier> guard = guard();
        var exec = new NodeExec(
                threads,
                ExecSettings.of(config),
                env.closeSequence().add(new ProgramRunner(threads, nanos)),
                env.wallClock());
        this.context = new ControllerContext(
                data.identity().incarnation(),
                snapshots::latest,
                running.records(),
                commands.by(LeadershipController.author(env.name()))::submit,
                guard,
                nanos,
                env.wallClock()::instant);
        this.events = new CoreEvents(snapshots, running.bus(), running.store());
        this.requests = createRequests(data, opened.channel());
        this.resources = new Controllers.Resources(
                exec,
                events,
                requests,
                statusAssembler::statusOfMembers,
                data.path(),
                env.calls().startup(),
                new LeaseTimes(config),
                env.cpuLimit());
        // The close sequence runs in reverse order, so the alerts are closed after the controllers and can report a
        // controller that fails to stop. The alerts are closed before the node leaves the cluster.
        var alertFile = env.closeSequence().add(new DataDirectoryAlertFile(threads, data));
        this.alerts = env.closeSequence()
                .add(new NodeAlerts(threads, config, context, statusAssembler::forAlerts, alertFile));
        running.setHasReceivers(alerts::hasReceivers);
        this.controllers = new Controllers(threads, config, env.closeSequence(), context, resources);
        opened.stored()
                .setDependence(() -> DatabaseDependence.of(
                        snapshots.latest(),
                        config.start().discovery().quorum(),
                        controllers.failover().hasWork()));
        this.limit = new ConnectionLimit(threads, opened.stored().storage().connections(), requests);
        statusAssembler.setLocalProblems(() -> localProblems(opened.stored().storage()));
        statusAssembler.setSources(
                controllers.failover().leaderships()::drivers,
                controllers.failover().jobs()::conflicts);
        this.settings = new EffectiveSettings(config.withPort(opened.channel().port()), snapshots);
    }

    private List<Problem> localProblems(Storage storage) {
        List<Problem> problems = new ArrayList<>(controllers.problems());
        problems.addAll(storage.problems());
        limit.problem().ifPresent(problems::add);
        problems.addAll(alerts.problems());
        return problems;
    }

    Controllers controllers() {
        return controllers;
    }

    ControllerContext context() {
        return context;
    }

    Controllers.Resources resources() {
        return resources;
    }

    CoreEvents events() {
        return events;
    }

    NodeRequests requests() {
        return requests;
    }

    CommandSubmitter commands() {
        return commands;
    }

    EffectiveSettings settings() {
        return settings;
    }

    NodeAlerts alerts() {
        return alerts;
    }

    void followSnapshots() {
        SnapshotHolder snapshots = running.snapshots();
        var adoption = env.closeSequence()
                .add(new SettingsAdoption(
                        threads,
                        config,
                        resources.leases(),
                        snapshots,
                        requests,
                        new CoreSettings(settings, commands.by(LeadershipController.author(env.name())))));
        var ignored = new IgnoredSettings(config, resources.leases());
        var idleLog = new IdleLog(running.status()::status);
        running.onSnapshot(() -> {
            controllers.snapshotChanged();
            controllers.isolated("the comparison of settings", adoption::snapshotChanged);
            controllers.isolated(
                    "the warning of ignored settings", () -> ignored.update(snapshots.latest(), threads.nowNanos()));
            controllers.isolated("the check of the pool", limit::update);
            controllers.isolated("the delivery of events", alerts::snapshotChanged);
            boolean canWork =
                    snapshots.latest().joined() && snapshots.latest().status().quorum();
            controllers.isolated(
                    "the warning of an idle node",
                    () -> idleLog.update(
                            !canWork
                                    && !env.plan().standalone()
                                    && controllers.failover().hasWork(),
                            threads.nowNanos()));
            if (snapshots.latest().joined()) {
                running.store().openNow();
            }
        });
    }

    private NodeRequests createRequests(DataDirectory data, Channel channel) {
        SnapshotHolder snapshots = running.snapshots();
        var created = env.closeSequence()
                .add(new NodeRequests(
                        threads,
                        () -> snapshots.latest().status(), // only the list of nodes is used
                        (to, message) -> channel.send(to, MessageCodec.encode(message))));
        env.receiver().setRequestListener((from, sender, message) -> {
            // With a discovery database, the sender must also be in the node table. The cluster id is not enough,
            // because an instance that uses a copy of the database has the same cluster id.
            boolean isMember = !running.hasDiscovery()
                    || snapshots.latest().table().nodes().stream()
                            .anyMatch(node -> node.id().equals(from));
            if (isMember && data.identity().clusterId().equals(Optional.of(sender))) {
                created.received(from, message);
            }
        });
        return created;
    }

    /**
     * Creates the crash notifier if {@code awa.guard} is enabled. A node that uses the host application's JGroups
     * channel has no notifier, because crash notifications could not be delivered over that channel.
     */
    private Optional<CrashNotifier> guard() {
        return env.isOn("awa.guard") && HostChannels.of(env.plan()).isEmpty()
                ? Optional.of(env.closeSequence().add(new CrashNotifier(threads)))
                : Optional.empty();
    }
}
