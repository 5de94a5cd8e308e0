package io.arewealive.core.packages;

import static io.arewealive.core.packages.SimCluster.NAME;
import static io.arewealive.core.packages.SimCluster.SECOND;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.LeadershipCommands;
import io.arewealive.core.failover.leadership.LeadershipStates;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.leadership.rules.LeadershipDecision;
import io.arewealive.core.failover.leadership.rules.LeadershipRules;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.packages.SimHost.Word;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.HostGuard;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.rules.CallResult;
import io.arewealive.core.packages.rules.LocalNode;
import io.arewealive.core.packages.rules.PackageDecision;
import io.arewealive.core.packages.rules.PackageMachine;
import io.arewealive.core.packages.rules.PackageRelations;
import io.arewealive.core.packages.rules.PackageRules;
import io.arewealive.core.packages.rules.PackagesSnapshot;
import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.core.packages.rules.StatusPhase;
import io.arewealive.core.records.RecordCache;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.PackageStatus;
import io.arewealive.kv.KvKeys;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Fitness;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A simulated server process. It executes the decisions of the real rules, as {@link PackageExecutor} does. */
class SimServer implements LocalNode {
    private static final String LEADERSHIP = PackageStatus.LEADERSHIP_PREFIX + NAME;

    final PackageMachine machine = new PackageMachine(NAME);
    private final SimHost host;
    private final SimCluster cluster;
    private final LeadershipRules leaderships;
    private final RecordCache records = new RecordCache();
    private final Set<String> received = new HashSet<>();
    private final List<SimSupervisor> previousSupervisors;
    private final Queue<Runnable> inbox = new ArrayDeque<>();
    private SimSupervisor supervisor;
    private int nextChange;
    private int runs;
    private PackageDefinition definition = PackageDefinition.DEFAULT;
    private Optional<PackageDecision.Enter> candidacy = Optional.empty();
    private Optional<LeadershipDecision.Lead> lead = Optional.empty();
    private long leftToken;
    private long endingToken;
    private Optional<Presence.Run> run = Optional.empty();
    private Optional<Presence.Run> adopted = Optional.empty();
    private boolean isStopping;
    private boolean isClosing;
    private boolean handsOver;
    private OptionalLong doneNanos = OptionalLong.empty();
    private Optional<SimHost.ScriptCall> call = Optional.empty();
    private Optional<SimHost.ScriptCall> fence = Optional.empty();

    SimServer(SimHost host) {
        this.host = host;
        this.cluster = host.cluster;
        this.leaderships = new LeadershipRules(host.incarnation(), "", new LeaseTiming(Duration.ofSeconds(3)));
        this.previousSupervisors = List.copyOf(host.supervisors);
        this.supervisor = new SimSupervisor(host, this);
        long revision = cluster.store.totals().revision();
        records.begin(cluster.store.withPrefix(KvKeys.OWN), revision, revision);
        nextChange = cluster.changes.size();
    }

    /** Returns what this node knows now. */
    PackagesSnapshot read() {
        if (host.isInContact() && cluster.random.nextInt(8) > 0) {
            cluster.changes.subList(nextChange, cluster.changes.size()).forEach(records::changed);
            nextChange = cluster.changes.size();
        }

        Map<NodeId, Long> reporters = new HashMap<>();
        cluster.members().forEach(each -> reporters.put(each.id, each.incarnation()));
        reporters.put(host.id, host.incarnation());
        return PackagesSnapshot.read(records.snapshot(), cluster.status(host), reporters, cluster.wall());
    }

    void tick() {
        PackagesSnapshot packages = read();
        for (int waiting = inbox.size(); waiting > 0; waiting--) {
            inbox.remove().run();
        }
        if (!supervisor.isAlive()) {
            supervisor = new SimSupervisor(host, this);
        }
        elect(packages.status(), packages.records());
        if (doneNanos.isPresent()) {
            awaitHandover(packages);
            return;
        }
        machine.decide(
                        new PackageRules(
                                packages, new PackageRelations(packages.definitions()), any -> host.hasControl),
                        this,
                        cluster.now)
                .forEach(this::execute);
        supervisor.hold(
                run,
                definition.stop(),
                isStopping
                        ? Duration.ofSeconds(2)
                        : lease().map(LocalNode.Lease::left).orElse(Duration.ZERO));
        lease().map(LocalNode.Lease::left)
                .filter(left -> !left.isZero() && run.isPresent())
                .ifPresent(left -> host.watchdog.permit(left.plus(definition.stopAllowance())));
        if (machine.isSettled() && endingToken != 0) {
            leaderships.stopped(LEADERSHIP, endingToken, cluster.now);
            endingToken = 0;
        }
        if (isClosing && !host.stopsOtherPackage && machine.isSettled() && candidacy.isEmpty()) {
            doneNanos = OptionalLong.of(cluster.now);
        }
    }

    /** Begins a clean stop, as {@link PackageController#close} does. */
    void close() {
        host.log("server is closing");
        isClosing = true;
        handsOver = run.isPresent();
    }

    private void awaitHandover(PackagesSnapshot packages) {
        if (!handsOver
                || !packages.isHandoverPending(NAME)
                || cluster.now - doneNanos.orElseThrow()
                        > definition.start().plusSeconds(5).toNanos()) {
            host.killServer();
        }
    }

    private void elect(ClusterStatus status, RecordSnapshot known) {
        Map<NodeId, ObservedNode> nodes = new TreeMap<>();
        status.nodes()
                .forEach(row -> nodes.put(
                        row.id(),
                        new ObservedNode(
                                row.name(),
                                row.state() == NodeState.ONLINE,
                                false,
                                row.maintenance().isPresent(),
                                false,
                                Fitness.UNKNOWN)));
        var snapshot = new ClusterSnapshot(
                host.id, host.name, true, LeadershipStates.of(known).leaderships(), nodes, status.quorum());
        for (LeadershipDecision decision : leaderships.decide(snapshot, cluster.now, cluster.wall())) {
            if (decision instanceof LeadershipDecision.Lead now) {
                lead = Optional.of(now);
            } else if (decision instanceof LeadershipDecision.Stop stop) {
                lead = Optional.empty();
                endingToken = stop.token();
            } else if (decision instanceof LeadershipDecision.Write write) {
                send(
                        LeadershipCommands.command(write),
                        outcome -> leaderships.written(write.number(), outcome, cluster.now));
            }
        }
    }

    /** A write may arrive after its outcome was reported as unknown, and after the end of its sender. */
    void send(Command command, Consumer<Outcome> then) {
        boolean isSent = host.isInContact();
        boolean isLate = cluster.random.nextInt(60) == 0;
        Outcome unknown = new Outcome.Unknown(CommandId.madeAt(0), "no answer");
        if (isLate) {
            cluster.after(SECOND, () -> inbox.add(() -> then.accept(unknown)));
        }
        cluster.after(isLate ? cluster.random.nextLong(5 * SECOND) : 0, () -> {
            Outcome outcome =
                    isSent && cluster.hasQuorum() ? cluster.apply(KvKeys.ownAuthor(host.name), command) : unknown;
            if (!isLate) {
                inbox.add(() -> then.accept(outcome));
            }
        });
    }

    void receive(String digest) {
        inbox.add(() -> {
            received.add(digest);
            leaderships.processEnded(digest);
        });
    }

    private void execute(PackageDecision decision) {
        host.decisions.add(decision);
        if (decision instanceof PackageDecision.Write write) {
            send(write.change().firstTransaction(), machine::written);
        } else if (decision instanceof PackageDecision.Enter enter) {
            enter(enter);
        } else if (decision instanceof PackageDecision.Leave) {
            candidacy = Optional.empty();
            leftToken = lead.map(LeadershipDecision.Lead::token).orElse(0L);
            leaderships.withdraw(LEADERSHIP);
        } else if (decision instanceof PackageDecision.Resign resign) {
            leaderships.resign(LEADERSHIP, resign.pause(), cluster.now);
        } else if (decision instanceof PackageDecision.ExtendStop) {
            host.watchdog.permit(leaseRemaining(run.orElseThrow().token()).plus(definition.stopAllowance()));
            call.orElseThrow().extend(definition.stop());
        } else if (decision instanceof PackageDecision.KillUnitsAt kill) {
            host.killAt = OptionalLong.of(kill.nanos().orElse(Long.MAX_VALUE));
        } else if (decision instanceof PackageDecision.CancelFence) {
            fence.ifPresent(host::cancel);
        } else if (decision instanceof PackageDecision.Fence request) {
            fence(request);
        } else if (decision instanceof PackageDecision.Call request) {
            call.ifPresent(host::cancel);
            call = Optional.of(call(request));
        }
    }

    private void enter(PackageDecision.Enter enter) {
        candidacy = Optional.of(enter);
        definition = enter.definition();
        leaderships.enter(LEADERSHIP, enter.options().priority(), false);
        leaderships.extendHandover(LEADERSHIP, Duration.ofDays(1));
        leaderships.setOnlyHooks(LEADERSHIP, true);
        leaderships.freeze(LEADERSHIP, definition.freezes());
        leaderships.setExternalStop(
                LEADERSHIP, this::stoppedDigest, guard(definition).leaseExtension(definition));
        leaderships.hasWork(LEADERSHIP, true);
    }

    private SimHost.ScriptCall call(PackageDecision.Call request) {
        if (request instanceof PackageDecision.Probe probe) {
            return host.call(Word.STATUS, probe.timeout(), works -> {
                if (host.behaviors.get(Word.STATUS) == SimHost.Behavior.UNUSABLE) {
                    machine.returned(probe.number(), CallResult.impaired("status cannot be run"));
                    return;
                }
                answer(request, works && !host.seesProgram());
                if (works && !host.programRuns && host.watchdog.isArmed()) {
                    machine.returned(probe.number(), new CallResult(CallResult.Kind.UNFIT, "the watchdog is in use"));
                }
            });
        } else if (request instanceof PackageDecision.FindStray search) {
            return host.call(Word.STATUS, search.timeout(), works -> {
                ResourceState state = new ResourceState.Failed("unknown");
                if (works) {
                    state = host.seesProgram()
                            ? new ResourceState.Running("it runs")
                            : new ResourceState.Stopped("it is stopped");
                } else if (host.behaviors.get(Word.STATUS) == SimHost.Behavior.UNUSABLE) {
                    state = new ResourceState.NotInstalled("status cannot be run");
                }
                machine.returned(search.number(), StatusPhase.SEARCH.resultOf(state));
            });
        } else if (request instanceof PackageDecision.Check) {
            return host.call(
                    Word.STATUS,
                    definition.status(),
                    works -> host.reportedState.ifPresentOrElse(
                            state -> machine.returned(request.number(), StatusPhase.CHECK.resultOf(state)),
                            () -> answer(request, works && host.seesProgram())));
        } else if (request instanceof PackageDecision.StopStray stop) {
            return host.callStop(stop.timeout(), isStopped -> answer(request, isStopped));
        } else if (request instanceof PackageDecision.Detach) {
            return host.call(Word.STATUS, definition.status(), works -> {
                if (works) {
                    host.log("leaves the package running");
                    cluster.checks.kept(host, true);
                    run = Optional.empty();
                }
                answer(request, works);
            });
        } else if (request instanceof PackageDecision.Start start && start.adopts()) {
            return adopt(start);
        } else if (request instanceof PackageDecision.Start start) {
            run = Optional.of(start.run());
            runs++;
            host.stoppedNanos = OptionalLong.empty();
            host.killAt = OptionalLong.empty();
            isStopping = false;
            boolean isPermitted = !supervisor.isEnding();
            if (isPermitted) {
                cluster.checks.starting(host, start.run());
                if (definition.watchdog()) {
                    host.watchdog.arm();
                }
                host.programRuns = true; // a start that fails leaves something behind
            }
            return host.call(Word.START, definition.start(), works -> answer(request, works && isPermitted));
        }
        run = run.or(() -> adopted);
        isStopping = true;
        return host.callStop(definition.stop(), isStopped -> {
            host.watchdog.stopEnded(isStopped);
            inbox.add(() -> stopped(request, isStopped));
        });
    }

    /** The supervisor learns of the run only after some time. */
    private SimHost.ScriptCall adopt(PackageDecision.Start start) {
        runs++;
        host.stoppedNanos = OptionalLong.empty();
        host.killAt = OptionalLong.empty();
        isStopping = false;
        adopted = Optional.of(start.run());
        return host.call(Word.STATUS, definition.status(), works -> {
            host.log("adopts the package");
            run = adopted;
            cluster.checks.kept(host, start.run().isFrozen());
            machine.returned(
                    start.number(),
                    host.programRuns ? CallResult.OK : new CallResult(CallResult.Kind.SUPERSEDED, "stopped"));
        });
    }

    /** A supervisor that is ending does not answer; its successor does. */
    private void stopped(PackageDecision.Call request, boolean isStopped) {
        if (supervisor.isEnding()) {
            inbox.add(() -> stopped(request, isStopped));
        } else {
            run = run.filter(any -> !isStopped);
            answer(request, isStopped);
        }
    }

    private void fence(PackageDecision.Fence request) {
        SimHost target = Stream.concat(cluster.members().stream(), cluster.hosts.stream())
                .filter(each -> each.name.equals(request.node()))
                .findFirst()
                .orElse(null);
        if (target == null) { // it has just been renamed
            answer(request, false);
            return;
        }
        cluster.checks.fencing(host, target);
        fence = Optional.of(host.call(Word.FENCE, request.timeout(), works -> {
            if (works && cluster.fence.isReal()) {
                target.powerOff();
            }
            answer(request, works || !cluster.fence.isReal());
        }));
    }

    private void answer(PackageDecision.Call request, boolean isOk) {
        machine.returned(
                request.number(),
                isOk ? CallResult.OK : CallResult.failed(request.getClass().getSimpleName() + " failed"));
    }

    void cancelCalls() {
        call.ifPresent(host::cancel);
        fence.ifPresent(host::cancel);
    }

    @Override
    public Optional<PackageDecision.Enter> candidacy() {
        return candidacy;
    }

    @Override
    public Optional<LocalNode.Lease> lease() {
        return lead.filter(each -> candidacy.isPresent() && each.token() != leftToken)
                .map(each -> new LocalNode.Lease(
                        each.token(), each.holder(), Duration.ofNanos(Math.max(0, each.untilNanos() - cluster.now))));
    }

    @Override
    public Duration leaseRemaining(long token) {
        return leaderships
                .keptLease(LEADERSHIP)
                .map(each -> each.remaining(token, cluster.now))
                .orElse(Duration.ZERO);
    }

    @Override
    public Optional<String> stoppingUnit() {
        return Optional.of("db.service").filter(any -> isStopping && host.isUnitStopping());
    }

    @Override
    public boolean hasFence() {
        return EnumSet.range(SimCluster.Fence.IGNORED, SimCluster.Fence.DECLARED)
                .contains(cluster.fence);
    }

    @Override
    public boolean usesBlockStorage() {
        return cluster.usesBlockStorage;
    }

    @Override
    public HostGuard guard(PackageDefinition of) {
        return HostGuard.of(of, cluster.fence == SimCluster.Fence.AGENT, SimWatchdog.DEVICE.resetTime());
    }

    @Override
    public Duration agentLimit(String node) {
        return Duration.ofSeconds(4);
    }

    @Override
    public Duration fenceDelay() {
        return cluster.fenceDelay;
    }

    @Override
    public Optional<String> defect() {
        return Optional.empty();
    }

    @Override
    public HostFacts facts() {
        return host.facts;
    }

    @Override
    public String stoppedDigest() {
        return supervisor.digest;
    }

    @Override
    public String failureDigest() {
        return "failure-" + host.incarnation() + "-" + runs;
    }

    @Override
    public OptionalLong stoppedNanos() {
        return host.stoppedNanos;
    }

    @Override
    public boolean hasReceived(String digest) {
        return received.contains(digest);
    }

    @Override
    public boolean hasExpiredSupervisor() {
        return supervisor.isEnding();
    }

    @Override
    public boolean hasPreviousSupervisor() {
        return previousSupervisors.stream().anyMatch(SimSupervisor::isAlive);
    }

    @Override
    public boolean isOwnIncarnation(long incarnation) {
        return host.incarnations.contains(incarnation);
    }

    @Override
    public boolean runs(String otherPackage) {
        return false;
    }

    @Override
    public boolean isClosing() {
        return isClosing;
    }
}
