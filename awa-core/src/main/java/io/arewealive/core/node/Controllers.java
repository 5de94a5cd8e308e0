package io.arewealive.core.node;

import io.arewealive.StartException;
import io.arewealive.ask.Requests;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.NodeFailover;
import io.arewealive.core.failover.hook.ScriptDriver;
import io.arewealive.core.failover.hook.SupervisedScript;
import io.arewealive.core.failover.lease.CpuLimit;
import io.arewealive.core.fleet.check.CheckPasswords;
import io.arewealive.core.fleet.check.CheckService;
import io.arewealive.core.fleet.check.ScheduledChecks;
import io.arewealive.core.fleet.execution.ActionExecutor;
import io.arewealive.core.fleet.handler.ProgramWorker;
import io.arewealive.core.fleet.handler.Workers;
import io.arewealive.core.fleet.monitor.ServiceMonitor;
import io.arewealive.core.fleet.probe.BackgroundThreads;
import io.arewealive.core.fleet.probe.ProbeContext;
import io.arewealive.core.fleet.probe.ProbeTypes;
import io.arewealive.core.node.api.CoreMonitoring;
import io.arewealive.core.node.settings.LeaseTimes;
import io.arewealive.core.packages.PackageController;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.CheckSettings;
import io.arewealive.core.settings.DriverSettings;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.core.settings.PackageSettings;
import io.arewealive.core.settings.SharedSettings;
import io.arewealive.core.settings.WorkerSettings;
import io.arewealive.event.Events;
import io.arewealive.failover.Driver;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Assembles the active components of a node: leader election, failover packages, service monitoring, actions, checks
 * and workers.
 */
final class Controllers {

    /** The maximum number of threads for the commands and probes of actions, including probes that hang. */
    private static final int MAX_ACTION_THREADS = 256;

    private final Threads threads;
    private final AwaConfig config;
    private final CloseSequence closing;
    private final ControllerContext context;
    private final NodeExec exec;
    private final LeaseTimes leases;
    private final NodeFailover failover;
    private final CoreMonitoring.Registries monitoring;
    private final ServiceMonitor services;
    private final ActionExecutor executor;
    private final CheckService checks;
    private volatile Optional<PackageController> packages = Optional.empty();

    /**
     * The node's facilities that the components use.
     *
     * @param exec runs external programs
     * @param events the stored events
     * @param requests sends requests to other nodes
     * @param status the cluster as observed by this node
     * @param data the data directory; empty if this node stores nothing on disk
     */
    record Resources(
            NodeExec exec,
            Events events,
            Requests requests,
            Supplier<ClusterStatus> status,
            Optional<Path> data,
            StartupWait startup,
            LeaseTimes leases,
            CpuLimit cpuLimit) {}

    Controllers(
            Threads threads, AwaConfig config, CloseSequence closing, ControllerContext context, Resources resources) {
        this.threads = threads;
        this.config = config;
        this.closing = closing;
        this.context = context;
        this.exec = resources.exec();
        this.leases = resources.leases();
        this.failover = closing.add(
                new NodeFailover(threads, context, resources.leases(), resources.startup(), resources.cpuLimit()));
        config.setting("awa.jobs.max-running").map(Integer::valueOf).ifPresent(failover.jobs()::limitRuns);
        CheckSettings allowed = CheckSettings.of(config);
        var probeTypes = new ProbeTypes();
        var probeContext = new ProbeContext(
                exec, new ProbeContext.AccessibleFiles(allowed.roots(), allowed.maxFileBytes()), resources.status());
        this.checks = closing.add(checks(allowed, probeTypes, probeContext, resources));
        var definitions = new ServiceDefinitions(threads, config, probeTypes, probeContext);
        var scheduled = new ScheduledChecks(checks, threads, config.identity().host());
        this.services = closing.add(new ServiceMonitor(
                threads,
                definitions.of(config),
                List.of(definitions, scheduled),
                ServiceDefinitions.mayStop(config),
                context));
        checks.onPass(services::refresh);
        this.executor = new ActionExecutor(
                context,
                services::find,
                closing.add(new BackgroundThreads(threads, "awa-action", MAX_ACTION_THREADS)),
                this::isolated);
        var workers = new Workers(failover.leaderships(), context, resources.events());
        WorkerSettings.of(config).forEach(worker -> workers.add(worker.name(), new ProgramWorker(worker, exec)));
        this.monitoring = new CoreMonitoring.Registries(services, workers, probeTypes);
    }

    private CheckService checks(
            CheckSettings allowed, ProbeTypes probeTypes, ProbeContext probeContext, Resources resources) {
        var rules = new CheckService.Rules(
                config.identity().cluster(),
                ExecSettings.of(config),
                allowed::readKeys,
                allowed.group(),
                resources.data().map(directory -> directory.resolve("checks")),
                new CheckPasswords(new SharedSettings(config).cipher(), allowed.encryptsPasswords()));
        try {
            return new CheckService(threads, rules, probeTypes, probeContext, resources.requests(), context);
        } catch (IOException e) {
            throw new StartException(
                    StartException.Reason.DATA_NOT_WRITABLE,
                    "the stored check results cannot be read: " + e + "; check the owner of the file, or remove it",
                    e);
        }
    }

    CheckService checks() {
        return checks;
    }

    NodeFailover failover() {
        return failover;
    }

    CoreMonitoring.Registries monitoring() {
        return monitoring;
    }

    /**
     * Starts the configured work: the candidacy for the leadership {@code master}, the failover packages and the hooks
     * (drivers).
     *
     * @param markerDirectory returns the directory for the marker files of the stop supervisor with a given name
     * @param starts the startups of this node that its data directory has recorded
     */
    void start(Function<String, Path> markerDirectory, IncarnationHistory starts, Wording wording) {
        if (config.setting("awa.master").filter("true"::equals).isPresent()
                && !config.identity().witness()) {
            failover.leadership(LeadershipStatus.MASTER);
        }
        if (runsPackages(config)) {

            packages = Optional.of(closing.add(new PackageController(
                    threads,
                    PackageSettings.of(config),
                    markerDirectory.apply("packages"),
                    failover.leaderships(),
                    exec,
                    context,
                    starts.numbers()::contains,
                    () -> leases.fenceDelay(context.snapshot().get()))));
        }
        DriverSettings.of(config).stream()
                .filter(hook -> !hook.isUnavailable())
                .forEach(hook -> addDriver(hook, markerDirectory.apply("hook-" + hook.name()), wording));
    }

    static boolean runsPackages(AwaConfig config) {
        return PackageSettings.of(config).isEnabled();
    }

    /** Returns the problems of packages, hooks, leases and locks that only this node knows. */
    List<Problem> problems() {
        List<Problem> problems =
                new ArrayList<>(packages.map(PackageController::problems).orElse(List.of()));
        problems.addAll(failover.localProblems());
        return problems;
    }

    private void addDriver(DriverSettings settings, Path markerDirectory, Wording wording) {
        Driver driver = settings.create();
        if (driver instanceof ScriptDriver script) {
            script.setExecutor(exec);
            var supervised = new SupervisedScript(threads, settings.name(), script, markerDirectory);
            failover.addScriptHook(settings.name(), settings.leadership(), supervised, wording);
        } else {
            failover.addHook(settings.name(), settings.leadership(), driver); // stays registered until the node closes
        }
    }

    /** Notifies the components of a new snapshot. Called from the loop only; returns immediately. */
    void snapshotChanged() {
        isolated("the update of leaderships", failover::snapshotChanged);
        isolated("the update of services", services::snapshotChanged);
        isolated("the update of actions", executor::snapshotChanged);
        isolated("the update of checks", checks::snapshotChanged);
    }

    /**
     * Runs an update, and reports any exception that the update throws. An uncaught exception would terminate the event
     * loop, and the node would fail.
     */
    void isolated(String what, Runnable update) {
        try {
            update.run();
        } catch (RuntimeException e) {
            threads.failed(what, e);
        }
    }

    /**
     * Handles the exit of a node's process. The exit also frees the leaderships and packages of that node.
     *
     * @param exitProofDigest the digest of the exit proof, a secret that the process's crash notifier sends after the
     *     process has exited
     */
    void processEnded(String exitProofDigest) {
        packages.ifPresent(all -> all.processEnded(exitProofDigest));
        failover.processEnded(exitProofDigest);
    }
}
