package io.arewealive.core.packages;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.failover.leadership.Successors;
import io.arewealive.core.packages.agents.WatchdogDevice;
import io.arewealive.core.packages.host.FenceDevices;
import io.arewealive.core.packages.host.KeptRun;
import io.arewealive.core.packages.host.PackageControls;
import io.arewealive.core.packages.host.PreviousSupervisors;
import io.arewealive.core.packages.host.Watchdog;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.rules.PackageRelations;
import io.arewealive.core.packages.rules.PackageRules;
import io.arewealive.core.packages.rules.PackagesSnapshot;
import io.arewealive.core.packages.rules.SharedUnits;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.guard.GuardEndpoint;
import io.arewealive.core.process.guard.StopSupervisor;
import io.arewealive.core.settings.PackageSettings;
import io.arewealive.failover.PackageStatus;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Manages the failover packages that this node can run. Such a package is defined in the cluster, and this node has
 * either its control script or permission to assign its addresses. One thread evaluates the rules of all packages;
 * scripts run on other threads.
 */
public final class PackageController implements AutoCloseable {

    /** The prefix of a package's leadership name. The package name follows it. */
    public static final String LEADERSHIP = PackageStatus.LEADERSHIP_PREFIX;

    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Threads threads;
    private final PackageContext context;
    private final Thread thread;
    private final Path keptRuns;
    private final StopSupervisorClient supervisor;

    /**
     * A separate stop supervisor for packages with {@code quorum_loss=freeze}, which must keep running when the other
     * packages are stopped.
     */
    private final StopSupervisorClient frozenSupervisor;

    private volatile boolean closing;
    private volatile boolean isWaiting;
    private volatile List<Problem> problems = List.of();

    /** The packages that run on this node, with the definitions with which they were started. */
    private volatile Map<String, PackageDefinition> running = Map.of();

    // The following fields are used only by the controller thread.
    private final PackageControls controls;
    private final Map<String, PackageExecutor> executors = new TreeMap<>();
    private final Map<String, PackageControls.Found> files = new HashMap<>();
    private Map<String, String> conflicts = Map.of();
    private Map<String, PackageDefinition> definitions = Map.of();
    private PackageRelations relations = new PackageRelations(Map.of());
    private long refreshedNanos;

    /**
     * Creates the controller and starts its thread.
     *
     * @param marks the working directory of the {@link StopSupervisor}
     * @param isOwnIncarnation tests whether an incarnation was started from this node's data directory
     * @param fenceDelay returns how long after the expiry of a lost host's lease a fence agent may power the host off
     */
    public PackageController(
            Threads threads,
            PackageSettings settings,
            Path marks,
            LeadershipController controller,
            NodeExec exec,
            ControllerContext node,
            LongPredicate isOwnIncarnation,
            Supplier<Duration> fenceDelay) {
        this.threads = threads;
        this.controls = new PackageControls(threads, settings, exec);
        this.keptRuns = marks.resolve("kept");
        Path frozenMarks = marks.resolve("frozen");
        Supplier<List<GuardEndpoint>> successors =
                () -> Successors.of(node.snapshot().get(), controller.leadershipStates());
        this.supervisor = new StopSupervisorClient(threads, marks, successors);
        this.frozenSupervisor = new StopSupervisorClient(threads, frozenMarks, successors);
        this.thread = threads.restarting("awa-packages-" + threads.node(), this::run);
        this.context = new PackageContext(
                threads,
                exec,
                node,
                controller,
                definition -> definition.freezes() ? frozenSupervisor : supervisor,
                new PreviousSupervisors(threads, List.of(marks, frozenMarks)),
                new FinalReports(),
                settings.fenceFile().map(file -> new FenceDevices(threads, exec, node, file)),
                fenceDelay,
                new Watchdog(threads, exec, new WatchdogDevice(settings.watchdog(), settings.watchdogTimeout()), marks),
                isOwnIncarnation,
                name -> executor(name).filter(each -> each.machine().hasRun()).isPresent(),
                () -> closing,
                () -> LockSupport.unpark(thread));
        node.records().addListener(() -> {
            if (isWaiting) {
                LockSupport.unpark(thread);
            }
        });
        thread.start();
    }

    private void run() {
        while (!Thread.interrupted()) {
            isWaiting = true; // a record change during this evaluation must trigger another one
            PackagesSnapshot packages = snapshot();
            if (packages.records().isComplete()) {
                update(packages);
            }
            if (closing && executors.values().stream().allMatch(PackageExecutor::isDone)) {
                break;
            }
            LockSupport.parkNanos(this, INTERVAL.toNanos());
        }
        executors.values().forEach(PackageExecutor::close);
    }

    private PackagesSnapshot snapshot() {
        return snapshot(context.node());
    }

    static PackagesSnapshot snapshot(ControllerContext node) {
        NodeSnapshot snapshot = node.snapshot().get();
        Map<NodeId, Long> reporters = new HashMap<>(snapshot.packageHosts());
        reporters.put(snapshot.status().viewerId(), node.incarnation());
        return PackagesSnapshot.read(node.records().snapshot(), snapshot.status(), reporters, node.clusterTime());
    }

    private void update(PackagesSnapshot packages) {
        refresh(packages.definitions());
        Map<String, List<String>> units = new HashMap<>();
        files.forEach((name, each) -> units.put(name, each.units()));
        conflicts = SharedUnits.conflicts(units, packages);
        var placement = new PackageRules(
                packages, relations, name -> filesOf(name).control().isPresent());
        forEach((name, executor) -> executor.update(placement, filesOf(name)));
        forEach((name, executor) -> executor.updateStop(stopOrder(name, placement)));

        List<Problem> found = new ArrayList<>();
        Map<String, PackageDefinition> runs = new TreeMap<>();
        forEach((name, executor) -> {
            found.addAll(PackageProblems.unrecorded(name, executor.machine(), packages.status()));
            executor.defect()
                    .or(executor.machine()::inability)
                    .ifPresent(why -> found.add(
                            PackageProblems.unusable(name, packages.status().viewer(), why, packages.status())));
            filesOf(name).fenceWarning().ifPresent(why -> found.add(PackageProblems.fenceRejected(name, why)));
            executor.run()
                    .ifPresent(run -> found.addAll(
                            AddressProblems.of(name, packages.status().viewer(), run.addressFaults())));
            executor.run().ifPresent(run -> runs.put(name, run.definition()));
            if (!definitions.containsKey(name) && executor.isDone()) {
                executors.remove(name);
                executor.close();
            }
        });
        context.fenceDevices().map(FenceDevices::problems).ifPresent(found::addAll);
        problems = found;
        running = runs;
        isWaiting = executors.values().stream().anyMatch(each -> each.machine().isWaiting());
    }

    /** Rereads the control files if the definitions have changed, and otherwise at most once per {@link #INTERVAL}. */
    private void refresh(Map<String, PackageDefinition> now) {
        if (!now.equals(definitions)) {
            relations = new PackageRelations(now);
            now.keySet()
                    .forEach(name -> executors.computeIfAbsent(
                            name, unused -> new PackageExecutor(name, context, new KeptRun(keptRuns.resolve(name)))));
            definitions = now;
        } else if (threads.nowNanos() - refreshedNanos < INTERVAL.toNanos()) {
            return;
        }
        refreshedNanos = threads.nowNanos();
        context.previousSupervisors().update(now.values());
        files.clear();
        now.forEach((name, definition) -> files.put(name, controls.find(name, definition)));
    }

    private PackageControls.Found filesOf(String name) {
        return conflicts.containsKey(name)
                ? new PackageControls.Found(
                        Optional.empty(), Optional.ofNullable(conflicts.get(name)), Optional.empty())
                : files.getOrDefault(name, PackageControls.Found.NOTHING);
    }

    /** Runs an action for each package. A failure affects only its package. */
    private void forEach(BiConsumer<String, PackageExecutor> action) {
        new TreeMap<>(executors).forEach((name, executor) -> {
            try {
                action.accept(name, executor);
            } catch (RuntimeException e) {
                threads.failed("package " + name, e);
            }
        });
    }

    private Optional<PackageExecutor> executor(String name) {
        return Optional.ofNullable(executors.get(name));
    }

    private StopSupervisor.Order stopOrder(String name, PackageRules placement) {
        List<Path> first = placement.stoppedBefore(name).stream()
                .flatMap(each -> executor(each).flatMap(PackageExecutor::run).stream())
                .map(run -> run.token().started())
                .toList();
        return first.isEmpty() ? StopSupervisor.Order.NONE : new StopSupervisor.Order(first, relations.stopDelay(name));
    }

    /**
     * Records the digest of a secret that this node has received. Another node's stop supervisor may have sent the
     * secret, either because it has stopped all its packages or because it could not stop one of them. Thread-safe.
     */
    public void processEnded(String digest) {
        context.finalReports().add(digest);
        LockSupport.unpark(thread);
    }

    /**
     * Returns the problems that only this node knows about, because it cannot store them in the package records.
     * Thread-safe.
     */
    public List<Problem> problems() {
        return problems;
    }

    /**
     * Stops the packages on this node and waits until they run on other nodes. The wait is limited by the packages'
     * stop and start timeouts.
     */
    @Override
    public void close() {
        var handover = new ShutdownHandover(
                threads.node(), running, this::snapshot, context.node().nanos());
        closing = true;
        LockSupport.unpark(thread);
        handover.awaitStops(thread);
        thread.interrupt();
        Threads.join(thread, CLOSE_TIMEOUT);
        handover.await(running.keySet());
        PackagesSnapshot last = snapshot();
        boolean isRecorded =
                last.definitions().keySet().stream().map(last::view).noneMatch(PackageView::mayRunHere);
        supervisor.close(isRecorded);
        frozenSupervisor.close(isRecorded);
        context.watchdog().close();
        context.fenceDevices().ifPresent(FenceDevices::close);
    }
}
