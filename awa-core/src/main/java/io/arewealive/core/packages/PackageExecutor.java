package io.arewealive.core.packages;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.packages.agents.FenceAgent;
import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.host.KeptRun;
import io.arewealive.core.packages.host.LinkMonitor;
import io.arewealive.core.packages.host.PackageControl;
import io.arewealive.core.packages.host.PackageControls;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.HostGuard;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.ServiceAddress;
import io.arewealive.core.packages.rules.LocalNode;
import io.arewealive.core.packages.rules.PackageDecision;
import io.arewealive.core.packages.rules.PackageMachine;
import io.arewealive.core.packages.rules.PackageRules;
import io.arewealive.core.process.guard.CrashNotifier;
import io.arewealive.core.process.guard.StopSupervisor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * Passes input to the {@link PackageMachine} of one package, and executes its decisions. Used only by the controller
 * thread.
 */
final class PackageExecutor implements LocalNode, AutoCloseable {
    private static final AsyncLogger LOG = AsyncLogger.of(PackageExecutor.class);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final String name;
    private final PackageContext context;
    private final PackageMachine machine;
    private final KeptRun kept;
    private final SerialCalls calls;
    private final SerialCalls fences;
    private final PingMonitor pings;
    private final LinkMonitor links = new LinkMonitor();

    /** The results of calls and writes, which other threads queue for the controller thread. */
    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();

    /**
     * The last usable control. A run keeps using it while the control script is unusable, for example during an edit.
     */
    private Optional<PackageControl> control = Optional.empty();

    private Optional<String> defect = Optional.empty();
    private Optional<PackageCandidacy> candidacy = Optional.empty();
    private Optional<LocalNode.Lease> lease = Optional.empty();
    private Optional<PackageRun> run = Optional.empty();
    private HostFacts facts = HostFacts.UNKNOWN;
    private String failureSecret = CrashNotifier.newSecret();

    PackageExecutor(String name, PackageContext context, KeptRun kept) {
        this.kept = kept;
        this.name = name;
        this.context = context;
        this.machine = new PackageMachine(name);
        String suffix = context.threads().node() + "-" + name;
        this.calls = new SerialCalls(context.threads(), "awa-package-" + suffix);
        this.fences = new SerialCalls(context.threads(), "awa-fence-" + suffix);
        this.pings = new PingMonitor(new SerialCalls(context.threads(), "awa-ping-" + suffix));
    }

    /** Evaluates the rules and starts executing their decisions. */
    void update(PackageRules placement, PackageControls.Found current) {
        List<Resource> previous = resources();
        control = current.control().or(() -> control);
        if (!resources().equals(previous)) {
            machine.resourcesChanged();
        }
        defect = current.defect();
        facts = current.control().isPresent() || machine.hasRun()
                ? readFacts(placement.packages().definitions().getOrDefault(name, PackageDefinition.DEFAULT))
                : HostFacts.UNKNOWN;
        for (Runnable result = results.poll(); result != null; result = results.poll()) {
            result.run();
        }
        lease = candidacy.flatMap(PackageCandidacy::takeLease);
        for (PackageDecision decision :
                machine.decide(placement, this, context.node().nanos().getAsLong())) {
            try {
                execute(decision);
            } catch (IOException | RuntimeException e) { // continue, because a later decision may be a stop
                context.threads().failed("package " + name, e);
            }
        }
        if (machine.isSettled()) {
            candidacy.ifPresent(PackageCandidacy::settle);
        }
    }

    /**
     * Collects the facts that this node reports. During a run, the links are checked for the addresses with which the
     * run started, even if the definition has changed since.
     */
    private HostFacts readFacts(PackageDefinition definition) {
        List<ServiceAddress> addresses = definition.ignoresLink()
                ? List.of()
                : run().map(PackageRun::definition).orElse(definition).addresses();
        long nanos = context.node().nanos().getAsLong();
        HostFacts.Link link = links.read(addresses, nanos);
        return new HostFacts(
                resources().stream().map(Resource::agent).collect(Collectors.joining(", ")),
                definition
                        .ping()
                        .map(ping -> pings.read(ping.address(), link, nanos))
                        .orElse(link),
                true);
    }

    private List<Resource> resources() {
        return control.map(PackageControl::resources).orElse(List.of());
    }

    /** Updates the stop supervisor if the stop command or the stop order of the current run has changed. */
    void updateStop(StopSupervisor.Order order) {
        if (run().isPresent()) {
            run.orElseThrow().update(control.orElseThrow(), order);
        }
    }

    private void execute(PackageDecision decision) throws IOException {
        if (decision instanceof PackageDecision.Call call) {
            (call instanceof PackageDecision.Fence ? fences : calls)
                    .submit(prepare(call), result -> post(() -> machine.returned(call.number(), result)));
        } else if (decision instanceof PackageDecision.Write write) {
            context.node()
                    .store()
                    .submit(
                            write.change().firstTransaction(),
                            WRITE_TIMEOUT,
                            outcome -> post(() -> machine.written(outcome)));
        } else if (decision instanceof PackageDecision.Enter enter) {
            enter(enter);
        } else if (decision instanceof PackageDecision.Leave) {
            candidacy.orElseThrow().leave();
        } else if (decision instanceof PackageDecision.Resign resign) {
            candidacy.orElseThrow().resign(resign.pause());
        } else if (decision instanceof PackageDecision.ExtendStop) {
            run.orElseThrow().extendStop();
        } else if (decision instanceof PackageDecision.KillUnitsAt kill) {
            run.orElseThrow().killUnitsAt(kill.nanos());
        } else if (decision instanceof PackageDecision.CancelFence) {
            fences.cancel();
        } else if (decision instanceof PackageDecision.Warn warn) {
            LOG.warn("node={} package {}: {}", context.threads().node(), name, warn.message());
        }
    }

    private void enter(PackageDecision.Enter enter) throws IOException {
        if (candidacy().isPresent()) {
            candidacy.orElseThrow().change(enter);
        } else {
            candidacy.ifPresent(PackageCandidacy::settle);
            candidacy = Optional.of(new PackageCandidacy(name, enter, context));
        }
    }

    private SerialCalls.Call prepare(PackageDecision.Call call) {
        var outside = new ControlCalls(control.orElseThrow(), context);
        if (call instanceof PackageDecision.Probe probe) {
            return () -> outside.probe(probe);
        } else if (call instanceof PackageDecision.FindStray search) {
            return () -> outside.findStray(search);
        } else if (call instanceof PackageDecision.StopStray stop) {
            return () -> outside.stop(stop);
        } else if (call instanceof PackageDecision.Fence fence) {
            return () -> outside.fence(fence);
        } else if (call instanceof PackageDecision.Start start) {
            run = Optional.of(new PackageRun(
                    context, candidacy.orElseThrow(), control.orElseThrow(), start, failureSecret, kept));
            failureSecret = CrashNotifier.newSecret();
            return run.get()::start;
        } else if (call instanceof PackageDecision.Stop) {
            run.orElseThrow().beginStop();
            return run.get()::stop;
        } else if (call instanceof PackageDecision.Detach) {
            return run.orElseThrow()::detach;
        }
        return run.orElseThrow()::check;
    }

    private void post(Runnable result) {
        results.add(result);
        context.wakeUp().run();
    }

    PackageMachine machine() {
        return machine;
    }

    /** Returns the current run; empty if there is none or it has ended. */
    Optional<PackageRun> run() {
        return run.filter(each -> !each.hasEnded());
    }

    /** Returns true if this node neither runs the package nor is a candidate for it. */
    boolean isDone() {
        return machine.isSettled() && candidacy().isEmpty();
    }

    @Override
    public Optional<PackageDecision.Enter> candidacy() {
        return candidacy.flatMap(PackageCandidacy::entered);
    }

    @Override
    public Optional<LocalNode.Lease> lease() {
        return lease;
    }

    @Override
    public Duration leaseRemaining(long token) {
        return context.leaderships().leaseRemaining(PackageController.LEADERSHIP + name, token);
    }

    @Override
    public Optional<String> stoppingUnit() {
        return run().flatMap(PackageRun::stoppingUnit);
    }

    @Override
    public boolean hasFence() {
        return control.filter(PackageControl::hasFence).isPresent();
    }

    @Override
    public boolean usesBlockStorage() {
        // A run keeps the resources with which it started, even if the file has changed since.
        return run().map(PackageRun::control)
                .or(() -> control)
                .filter(PackageControl::usesBlockStorage)
                .isPresent();
    }

    @Override
    public HostGuard guard(PackageDefinition definition) {
        return context.guard(definition);
    }

    @Override
    public Duration agentLimit(String node) {
        return context.fenceDevices().map(each -> each.limit(node)).orElse(FenceAgent.DEFAULT_LIMIT);
    }

    @Override
    public Duration fenceDelay() {
        return context.fenceDelay().get();
    }

    @Override
    public Optional<String> defect() {
        return defect;
    }

    @Override
    public HostFacts facts() {
        return facts;
    }

    @Override
    public String stoppedDigest() {
        return candidacy.map(PackageCandidacy::stoppedDigest).orElse("");
    }

    @Override
    public String failureDigest() {
        return CrashNotifier.digestOf(failureSecret);
    }

    @Override
    public OptionalLong stoppedNanos() {
        return run.map(PackageRun::stoppedNanos).orElse(OptionalLong.empty());
    }

    @Override
    public boolean hasReceived(String digest) {
        return context.finalReports().has(digest);
    }

    @Override
    public boolean hasExpiredSupervisor() {
        return candidacy.filter(each -> each.supervisors().last().hasExpired()).isPresent();
    }

    @Override
    public boolean hasPreviousSupervisor() {
        return context.previousSupervisors().isAnyRunning();
    }

    @Override
    public boolean isOwnIncarnation(long incarnation) {
        return context.isOwnIncarnation().test(incarnation);
    }

    @Override
    public boolean runs(String otherPackage) {
        return context.runs().test(otherPackage);
    }

    @Override
    public boolean isClosing() {
        return context.isClosing().getAsBoolean();
    }

    /**
     * Leaves the election and interrupts the calls in progress. If a run is still active, its lease is not released,
     * and the stop supervisor stops the package.
     */
    @Override
    public void close() {
        candidacy.ifPresent(PackageCandidacy::leave);
        if (!machine.hasRun()) {
            candidacy.ifPresent(PackageCandidacy::settle);
        }
        calls.close();
        fences.close();
        pings.close();
    }
}
