package io.arewealive.core.failover.packages;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.ControllerContext;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.failover.leadership.LeadershipController.ExternalStop;
import io.arewealive.core.failover.leadership.LeadershipController.Guarded;
import io.arewealive.core.failover.leadership.Successors;
import io.arewealive.core.failover.packages.PackageRules.Move;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.guard.GuardEndpoint;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.kv.KvWrite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Manages the failover packages that this node can run: those that are defined in the cluster and for which this node has a control script,
 * or the right to assign their addresses. One thread takes part in their elections as operators want it, and tells the {@link
 * StopSupervisor} how long the packages may run.
 */
public final class PackageController implements AutoCloseable {

    /** The prefix of the leadership of a package, followed by the name of the package. */
    public static final String LEADERSHIP = PackageStatus.LEADERSHIP_PREFIX;

    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration FORMER_SUPERVISOR_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration PREFERRED_NODE_DELAY = Duration.ofSeconds(5);

    private final Threads threads;
    private final Place place;
    private final LeadershipController controller;
    private final NodeExec exec;
    private final ControllerContext context;
    private final Thread thread;
    private final PackageControls controls;
    private final StopSupervisorClient supervisor;
    /** Frozen packages continue when others are stopped, so a separate shell stops them. */
    private final StopSupervisorClient frozenSupervisor;

    private final PackageFencing fencing;

    private final Map<String, PackageParticipation> parts = new ConcurrentHashMap<>();
    /** When this node first saw that operators want the package to run. */
    private final Map<String, Long> wanted = new HashMap<>();

    /** The reasons to move packages to another node, and whether this node has acted on them. */
    private final Map<String, PendingMove> moves = new HashMap<>();

    private final LocalPackages localPackages = new LocalPackages();
    private final FinalReports finalReports = new FinalReports();
    private PackageRelations relations = new PackageRelations(Map.of());
    private Map<String, PackageDefinition> definitions = Map.of();
    private volatile boolean closing;

    /** When this node first saw a reason to move, and whether it has acted on it. */
    private record PendingMove(String reason, long sinceNanos, boolean done) {}

    /** The participation of this node in a package. */
    private record PackageParticipation(
            PackageRun run, PackageDefinition definition, Guarded guarded, LeadershipOptions options) {}

    /**
     * The settings of this node for packages.
     *
     * @param scripts the directory of control scripts, each named like its package
     * @param networks the networks whose service addresses this node may assign
     * @param marks the working directory of the {@link StopSupervisor}
     */
    public record Place(Optional<Path> scripts, List<IpPrefix> networks, Path marks) {

        /** Copies the list. */
        public Place {
            networks = List.copyOf(networks);
        }

        Path frozenMarks() {
            return marks.resolve("frozen");
        }
    }

    /** Starts to manage packages. */
    public PackageController(
            Threads threads, Place place, LeadershipController controller, NodeExec exec, ControllerContext context) {
        this.threads = threads;
        this.place = place;
        this.controller = controller;
        this.exec = exec;
        this.context = context;
        this.controls = new PackageControls(threads, place, exec);
        Supplier<List<GuardEndpoint>> successors =
                () -> Successors.of(context.snapshot().get(), controller.leadershipStates());
        this.supervisor = new StopSupervisorClient(threads, place.marks(), successors);
        this.frozenSupervisor = new StopSupervisorClient(threads, place.frozenMarks(), successors);
        this.fencing = new PackageFencing(threads, exec, context.nanos(), this::free);
        this.thread = threads.restarting("awa-packages-" + threads.node(), this::run);
        thread.start();
    }

    private void run() {
        try {
            for (Path marks : List.of(place.marks(), place.frozenMarks())) {
                Files.createDirectories(marks);
                StopSupervisor.awaitFormer(marks, FORMER_SUPERVISOR_TIMEOUT, context.nanos());
            }
            while (!closing || !parts.isEmpty()) {
                update(snapshot());
                LockSupport.parkNanos(this, INTERVAL.toNanos());
                if (Thread.interrupted()) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private PackagesSnapshot snapshot() {
        return PackagesSnapshot.read(
                context.records().snapshot(),
                context.snapshot().get().status(),
                context.wall().get());
    }

    private void update(PackagesSnapshot packages) throws IOException {
        if (!packages.definitions().equals(definitions)) {
            definitions = packages.definitions();
            relations = new PackageRelations(definitions);
            localPackages.follow(relations);
            controls.retain(definitions.keySet());
        }
        var rules = new PackageRules(
                packages,
                relations,
                name -> controls.find(name, definition(name)).isPresent());
        wanted.keySet()
                .removeIf(name -> !definitions.containsKey(name)
                        || !packages.desired(name).desired().run());
        for (String name : definitions.keySet()) {
            recordChanged(name, packages.records());
            release(name, packages);
            participate(name, rules);
        }
        if (!closing) {
            fencing.update(packages, controls::find);
        }
        for (String name : List.copyOf(parts.keySet())) {
            if (!definitions.containsKey(name)) {
                leave(name);
            }
        }
    }

    /** Clears the blocked state of a package that this node could not stop before it ended, once it is stopped. */
    private void release(String name, PackagesSnapshot packages) {
        boolean isOurs =
                packages.blockedOn(name).filter(packages.self()::equals).isPresent();
        boolean isHeld = packages.token(name) != 0
                || runs().anyMatch(run -> run.name().equals(name)
                        && run.holds()); // includes packages from whose election this node has withdrawn
        if (!isOurs || isHeld || !packages.status().quorum()) {
            return;
        }
        PackageDefinition definition = definition(name);
        if (controls.find(name, definition)
                .filter(control -> controls.isFree(control, definition))
                .isPresent()) {
            change(name, report -> report.over(context.wall().get()));
        }
    }

    /**
     * Reports that the process with this exit proof has ended. The secret may come from the stop supervisor of another node, which has
     * stopped all packages or could not stop one of them. Thread-safe.
     */
    public void processEnded(String seal) {
        finalReports.add(seal);
        RecordSnapshot records = context.records().snapshot();
        for (String name : PackageRecords.names(records)) {
            controller.findToken(LEADERSHIP + name, seal).ifPresent(token -> finalReports.add(stopped(name, token)));
            recordChanged(name, records);
        }
    }

    /**
     * Updates the record of a package according to the final reports. They remain valid until the record shows them: a report that the node
     * sent before its end may be written later, and overwrite the record.
     */
    private void recordChanged(String name, RecordSnapshot records) {
        PackageRecords.report(name, records).ifPresent(report -> {
            boolean isBlocked = report.state() == PackageState.BLOCKED;
            if (!isBlocked && finalReports.has(report.stopFailureDigest())) {
                change(
                        name,
                        said -> said.blocked(
                                context.wall().get(), "it could not be stopped after its server had ended"));
            } else if (isBlocked
                    && (finalReports.has(report.stoppedDigest()) || finalReports.has(stopped(name, report.token())))) {
                change(name, said -> said.over(context.wall().get()));
            }
        });
    }

    private static String stopped(String name, long token) {
        return "stopped " + name + " " + token;
    }

    /**
     * Updates the record of a package that another node ran, or an earlier start of this one. If several nodes do so, one of them succeeds.
     */
    private void change(String name, UnaryOperator<PackageReport> how) {
        RecordSnapshot records = context.records().snapshot();
        PackageRecords.report(name, records).ifPresent(before -> {
            PackageReport now = how.apply(before);
            PackageEvents.of(
                            name,
                            now,
                            Optional.of(before),
                            PackageRecords.desiredState(name, records).run())
                    .ifPresent(events -> context.store()
                            .submit(
                                    new Command.WriteAndPublish(
                                            new KvWrite.All(List.of(PackageRecords.REPORTS.writeAt(
                                                    records.revision(PackageRecords.REPORTS, name),
                                                    name,
                                                    events.report()))),
                                            events.notices()),
                                    WRITE_TIMEOUT,
                                    outcome -> {}));
        });
    }

    private PackageDefinition definition(String name) {
        return definitions.getOrDefault(name, PackageDefinition.DEFAULT);
    }

    private void participate(String name, PackageRules rules) throws IOException {
        Optional<LeadershipOptions> options = closing ? Optional.empty() : rules.options(name);
        PackageParticipation part = parts.get(name);
        if (part != null) {
            part.run().setMaintenance(rules.isInMaintenance(name));
            Optional<PackageControl> control = controls.find(name, definition(name));
            if (control.isPresent()) {
                part.run().setControl(control.get());
            }
        }
        if (part == null) {
            if (options.isPresent()) {
                enter(name, options.get(), rules);
            }
        } else if (options.isEmpty()) {
            if (isFree(name, part, rules)) {
                leave(name);
            }
        } else if (!part.definition().equals(definition(name)) && !part.run().holds()) {
            leave(name); // a running package is stopped as it was started; the new definition applies from the next
            // start
        } else if (!part.options().equals(options.get())) {
            part.guarded().change(options.get());
            parts.put(name, new PackageParticipation(part.run(), part.definition(), part.guarded(), options.get()));
        } else {
            moveIfNeeded(name, part, rules);
        }
    }

    /** Returns whether all packages that must stop before this one have stopped. Notifies them that it is about to stop. */
    private static boolean isFree(String name, PackageParticipation part, PackageRules rules) {
        boolean isNeeded = part.run().holds() && rules.isNeeded(name);
        part.run().setEnding(isNeeded);
        return !isNeeded;
    }

    /** Releases the package if it should run on another node, once for each reason. */
    private void moveIfNeeded(String name, PackageParticipation part, PackageRules rules) {
        Optional<Move> call = rules.findMove(name);
        if (call.isEmpty()) {
            moves.remove(name);
            part.run().setEnding(false);
        } else if (part.run().holds()) {
            follow(name, part, call.get(), rules);
        }
    }

    private void follow(String name, PackageParticipation part, Move call, PackageRules rules) {
        long now = context.nanos().getAsLong();
        PendingMove known = moves.get(name);
        if (known == null || !known.reason().equals(call.reason())) {
            known = new PendingMove(call.reason(), now, false);
            moves.put(name, known);
        }
        if (!known.done() && now - known.sinceNanos() >= call.steady().toNanos() && isFree(name, part, rules)) {
            moves.put(name, new PendingMove(known.reason(), now, true));
            part.guarded().resign(call.rest());
        }
    }

    /** Returns whether the package was started so recently that the preferred node may not know it yet. */
    private boolean isNew(String name) {
        long since = wanted.computeIfAbsent(name, unused -> context.nanos().getAsLong());
        return context.nanos().getAsLong() - since < PREFERRED_NODE_DELAY.toNanos();
    }

    private void enter(String name, LeadershipOptions options, PackageRules rules) throws IOException {
        PackageDefinition definition = definition(name);
        PackageControl control = controls.find(name, definition).orElseThrow();
        if (!controls.isFree(control, definition) || (isNew(name) && rules.isBetterNodeComing(name))) {
            return;
        }
        StopSupervisorClient its = definition.freezes() ? frozenSupervisor : supervisor;
        var unused = its.supervisor(); // must be running before this node can acquire the package
        var guarded = new CompletableFuture<Guarded>();
        var means = new PackageContext(threads, its, exec, context, localPackages);
        var run = new PackageRun(control, definition, means, report -> report(name, report), guarded);
        its.add(run);
        guarded.complete(controller.participateGuarded(
                LEADERSHIP + name,
                options,
                run,
                new ExternalStop(
                        () -> its.last().exitProofDigest(), definition.stopAllowance(), definition.freezes())));
        parts.put(name, new PackageParticipation(run, definition, guarded.join(), options));
    }

    private void leave(String name) {
        PackageParticipation part = parts.remove(name);
        if (part != null) {
            part.guarded().close();
            part.run().finish();
        }
    }

    /** Revokes the lease of a node that no longer runs the package. */
    private void free(String name, long token) {
        context.store().submit(new Command.Write(new KvWrite.Revoke(token)), WRITE_TIMEOUT, outcome -> {});
    }

    /**
     * Writes a report on condition that this node still holds the package. A delayed report, as after a long pause of the process, would
     * otherwise overwrite that of the next node.
     */
    private void report(String name, PackageReport said) {
        RecordSnapshot records = context.records().snapshot();
        boolean isKept = records.revision(PackageRecords.DEFINITIONS, name)
                != 0; // a deleted package leaves no state record behind
        Optional<PackageReport> former = PackageRecords.report(name, records);
        var holds = new KvWrite.RequireLease(said.token());
        PackageEvents.of(
                        name,
                        said,
                        former,
                        PackageRecords.desiredState(name, records).run())
                .ifPresent(events -> context.store()
                        .submit(
                                new Command.WriteAndPublish(
                                        new KvWrite.All(isKept ? List.of(holds, keep(name, events)) : List.of(holds)),
                                        events.notices()),
                                WRITE_TIMEOUT,
                                outcome -> {}));
    }

    private static KvWrite keep(String name, PackageEvents events) {
        return new KvWrite.Set(PackageRecords.REPORTS.key(name), PackageRecords.REPORTS.write(events.report()), 0);
    }

    /** Returns the runs that may have processes on this node. */
    private Stream<PackageRun> runs() {
        return Stream.concat(supervisor.runs().stream(), frozenSupervisor.runs().stream());
    }

    /** Returns how long dependent packages may need to stop before the ones on this node. */
    private Duration longestWait() {
        return parts.values().stream()
                .filter(part -> part.run().holds())
                .map(part -> localPackages.relations().longestWait(part.run().name()))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** Stops the packages on this node and waits until they run on other nodes, at most as long as that should take. */
    @Override
    public void close() {
        List<PackageRun> held =
                runs().filter(PackageRun::holds).toList(); // before they are stopped, which may be quick
        closing = true;
        LockSupport.unpark(thread);
        Threads.join(thread, WRITE_TIMEOUT.plus(longestWait()));
        thread.interrupt();
        List.copyOf(parts.keySet()).forEach(this::leave);
        new ShutdownHandover(threads.node(), this::snapshot, context.nanos()).await(runs().toList(), held);
        supervisor.close();
        frozenSupervisor.close();
    }
}
