package io.arewealive.core.failover.leadership;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState.Term;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.ClusterState.Applied;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.failover.jobs.JobCommands;
import io.arewealive.core.failover.jobs.JobEntries;
import io.arewealive.core.failover.rules.ClusterSnapshot;
import io.arewealive.core.failover.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.rules.Decision;
import io.arewealive.core.failover.rules.LeadershipRules;
import io.arewealive.core.failover.rules.LeaseTiming;
import io.arewealive.core.failover.schedule.JobDecision;
import io.arewealive.core.failover.schedule.JobSnapshot;
import io.arewealive.core.failover.schedule.ScheduleRules;
import io.arewealive.core.records.RecordCache;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvKeys;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Simulates three nodes in virtual time that compete for the same leaderships and run the same scheduled job. They use the real replicated
 * state, which responds late, loses responses and changes its leader. Processes are killed, paused and disconnected, and clocks drift. The
 * other nodes usually receive the exit proof of a killed process immediately, but sometimes late, repeatedly or never.
 *
 * <p>A leadership must never have two leaders at once, fencing tokens must not decrease, and no due time of the job may run twice or
 * beside another run, unless that one was paused. After the
 * last fault, each leadership must have a leader again, and the job must run at every due time.
 */
final class LeaseSimulation {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final LeaseTiming TIMING = new LeaseTiming(Duration.ofSeconds(3));
    private static final long FAULT_PERIOD = 24 * SECOND;
    private static final long QUIET_PERIOD = 14 * SECOND;
    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration JOB_INTERVAL = Duration.ofSeconds(2);
    private static final double MAX_DRIFT = 0.005;
    private static final int MAX_IMMEDIATE_DECISIONS = 20;
    private static final List<String> NAMES = List.of("a", "b");
    private static final Membership VOTERS = Membership.of(Set.of(id(1)));

    private final SplittableRandom random;
    private final PriorityQueue<Event> queue = new PriorityQueue<>();
    private final List<Process> processes = new ArrayList<>();
    private final Map<String, Long> tokens = new HashMap<>();
    /** The due times for which the job was started. */
    private final Set<Instant> startedRuns = new TreeSet<>();

    private final Map<Instant, Integer> nextAttempts = new HashMap<>();

    private long now;
    private long eventCount;
    private int leaderChanges;

    private final ClusterState state = new ClusterState(new UUID(1, 1));
    private final List<KvChange> changes = new ArrayList<>();
    private final Map<Long, Long> leaseEnds = new TreeMap<>();
    private double leaderClockRate = 1;
    private long leaderAvailableFrom;
    private long index;

    private record Event(long at, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at == other.at ? Long.compare(number, other.number) : Long.compare(at, other.at);
        }
    }

    /** Thrown when a guarantee is violated. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        private Violation(String message) {
            super(message);
        }
    }

    private LeaseSimulation(long seed) {
        random = new SplittableRandom(seed);
        for (int number = 1; number <= 3; number++) {
            processes.add(new Process(number));
        }
    }

    /** Runs one seed. Returns the number of leader changes. */
    static int run(long seed) {
        var simulation = new LeaseSimulation(seed);
        try {
            return simulation.run();
        } catch (RuntimeException e) {
            throw new IllegalStateException("seed " + seed + " at " + simulation.now / MILLI + " ms", e);
        }
    }

    private int run() {
        processes.forEach(process -> after(random.nextLong(SECOND), process::boot));
        for (long fault = 2 * SECOND; fault < FAULT_PERIOD; fault += SECOND / 2 + random.nextLong(5 * SECOND)) {
            after(fault, this::injectFault);
        }
        long last = FAULT_PERIOD + QUIET_PERIOD;
        while (!queue.isEmpty() && queue.peek().at() <= last) {
            Event next = queue.poll();
            now = next.at();
            next.action().run();
        }
        for (String name : NAMES) {
            require(
                    processes.stream().filter(process -> process.isLeader(name)).count() == 1,
                    "there is not exactly one leader of " + name);
        }
        // after a period without faults, the job runs at every due time
        for (Instant due = EPOCH.plusNanos(FAULT_PERIOD + QUIET_PERIOD / 2);
                due.isBefore(EPOCH.plusNanos(last - SECOND));
                due = due.plus(JOB_INTERVAL)) {
            Instant expected = DueTimes.of(Schedule.every(JOB_INTERVAL), JobOptions.DEFAULT)
                    .after(due);
            require(
                    startedRuns.contains(expected) || !expected.isBefore(EPOCH.plusNanos(last - SECOND)),
                    "the run due at " + expected + " is missing");
        }
        return leaderChanges;
    }

    private void after(long delay, Runnable action) {
        queue.add(new Event(now + Math.max(0, delay), ++eventCount, action));
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new Violation(message);
        }
    }

    /** Called when a process becomes leader or continues after a pause. A second leader cannot appear at any other time. */
    private void checkLeaders() {
        for (String name : NAMES) {
            List<Process> leaders =
                    processes.stream().filter(process -> process.isLeader(name)).toList();
            require(leaders.size() < 2, "there are two leaders of " + name);
            for (Process leader : leaders) {
                require(
                        processes.stream().noneMatch(other -> other != leader && other.isStopping(name)),
                        "there is a leader of " + name + " while another process is still stopping its work");
                long token = leader.held.get(name).token();
                long before = tokens.getOrDefault(name, 0L);
                require(token >= before, "token " + token + " after " + before);
                leaderChanges += token > before ? 1 : 0;
                tokens.put(name, token);
            }
        }
    }

    private void injectFault() {
        List<Process> leading = processes.stream()
                .filter(process -> NAMES.stream().anyMatch(process::isLeader))
                .toList();
        List<Process> candidates = leading.isEmpty() || random.nextInt(4) == 0 ? processes : leading;
        Process victim = candidates.get(random.nextInt(candidates.size()));
        switch (random.nextInt(8)) {
            case 0, 1 -> victim.kill();
            case 2, 3 -> victim.pause(List.of(300L, 1_000L, 3_500L, 9_000L).get(random.nextInt(4)) * MILLI);
            case 4, 5 -> victim.disconnect(List.of(300L, 2_000L, 6_000L).get(random.nextInt(3)) * MILLI);
            case 6 -> victim.leaderships.resign(NAMES.get(random.nextInt(NAMES.size())), Duration.ZERO, victim.clock());
            default -> changeLogLeader();
        }
    }

    // the replicated state: a single copy, whose leader may change

    private void changeLogLeader() {
        leaderAvailableFrom = now + (100 + random.nextLong(400)) * MILLI;
        leaderClockRate = randomClockRate();
        leaseEnds.clear();
        after(leaderAvailableFrom - now, () -> state.kv().terms().forEach(this::startLeaseTimer));
    }

    private double randomClockRate() {
        return 1 + MAX_DRIFT * (2 * random.nextDouble() - 1);
    }

    /** Starts the timer of a lease, like {@code LeaseExpiry}. The clock of the leader may run faster. */
    private void startLeaseTimer(Term term) {
        long millis = term.millis() + term.millis() / 100;
        long end = now + (long) (millis * MILLI / leaderClockRate);
        leaseEnds.put(term.lease(), end);
        after(end - now, () -> {
            if (leaseEnds.getOrDefault(term.lease(), 0L) == end) {
                apply("", new Command.ExpireLease(term.lease(), term.renewals()));
            }
        });
    }

    private Outcome apply(String author, Command command) {
        var envelope = new Envelope(CommandId.madeAt(index), now / MILLI, author, command, index);
        Applied applied = state.apply(new Entry(++index, 1, Entry.Kind.COMMAND, envelope.encode()), VOTERS);
        changes.addAll(applied.changes());
        applied.leases().forEach(lease -> state.kv().term(lease).ifPresent(this::startLeaseTimer));
        if (!applied.changes().isEmpty()) {
            processes.forEach(process -> after(networkDelay(), () -> process.run(process::catchUp)));
        }
        return applied.outcome().orElseThrow();
    }

    private long networkDelay() {
        return (random.nextInt(20) == 0 ? 20_000 : 300 + random.nextLong(2_000)) * 1_000;
    }

    private static NodeId id(int number) {
        return new NodeId(new UUID(0, number));
    }

    /** A node with its rules, its copy of the records and its clock. */
    @SuppressWarnings("JavaLangClash") // java.lang.Process is not used here
    private final class Process {

        private record Held(long token, long untilNanos) {}

        private final int number;
        private final double clockRate = randomClockRate();
        private final Map<String, Held> held = new HashMap<>();
        /** The leaderships whose work is being stopped, with their tokens. A pause clears them. */
        private final Map<String, Long> stopping = new HashMap<>();

        private final RecordCache records = new RecordCache();
        private LeadershipRules leaderships;
        private ScheduleRules schedules;
        private long incarnation;
        private boolean isRunning;
        private long pausedUntil;
        private long disconnectedUntil;
        private int nextChange;
        /** The token of the run in progress; 0 if there is none. */
        private long runToken;

        private long nextWakeup = Long.MAX_VALUE;
        /** How many times in a row the rules requested the next decision immediately. */
        private int immediateDecisions;

        private Process(int number) {
            this.number = number;
        }

        /** The runs of one node are repeated, and those of the others are not. */
        private JobOptions options() {
            return number == 2 ? JobOptions.DEFAULT.withRerunIfLost() : JobOptions.DEFAULT;
        }

        private long clock() {
            return (long) (now * clockRate);
        }

        private boolean isPaused() {
            return now < pausedUntil;
        }

        private boolean isDisconnected() {
            return now < disconnectedUntil;
        }

        boolean isLeader(String name) {
            Held now = held.get(name);
            return isRunning && !isPaused() && now != null && clock() < now.untilNanos();
        }

        boolean isStopping(String name) {
            return isRunning && !isPaused() && stopping.containsKey(name);
        }

        private void boot() {
            isRunning = true;
            incarnation++;
            held.clear();
            stopping.clear();
            nextWakeup = Long.MAX_VALUE;
            leaderships = new LeadershipRules(incarnation, exitProof(), TIMING);
            schedules = new ScheduleRules(incarnation, exitProof(), TIMING);
            runToken = 0;
            schedules.enter("tick", DueTimes.of(Schedule.every(JOB_INTERVAL), options()), true, options(), wall());
            NAMES.forEach(name -> leaderships.enter(name, name.equals("a") ? number : 0, false));
            readAll();
            run(this::decide);
        }

        /** Reads all records while they change. Changes made since the start of the read are delivered again. */
        private void readAll() {
            int since = Math.max(0, changes.size() - random.nextInt(4));
            records.begin(state.kv().withPrefix(KvKeys.OWN), since, changes.size());
            nextChange = since;
            after(networkDelay(), () -> run(this::catchUp));
        }

        private void catchUp() {
            if (isDisconnected()) {
                after(disconnectedUntil - now + networkDelay(), () -> run(this::catchUp));
                return;
            }
            for (; nextChange < changes.size(); nextChange++) {
                records.changed(changes.get(nextChange));
            }
            decide();
        }

        /** Runs an action if the process is running; if it is paused, after the pause. */
        private void run(Runnable action) {
            long current = incarnation;
            if (isRunning && isPaused()) {
                after(pausedUntil - now + 1, () -> {
                    if (incarnation == current) {
                        run(action);
                    }
                });
            } else if (isRunning) {
                action.run();
            }
        }

        private void decide() {
            Map<NodeId, ObservedNode> nodes = new TreeMap<>();
            processes.forEach(other -> nodes.put(
                    id(other.number),
                    new ObservedNode(
                            "n" + other.number,
                            other == this || (other.isRunning && !other.isDisconnected() && !other.isPaused()),
                            other.number == 1,
                            false)));
            LeadershipStates states = LeadershipStates.of(records.snapshot());
            var snapshot = new ClusterSnapshot(
                    id(number), "n" + number, records.isComplete(), states.leaderships(), nodes, !isDisconnected());

            leaderships.decide(snapshot, clock(), wall()).forEach(this::execute);
            Map<NodeId, JobSnapshot.Member> members = new TreeMap<>();
            nodes.forEach((id, node) -> members.put(
                    id,
                    new JobSnapshot.Member(node.name(), node.online() ? NodeState.ONLINE : NodeState.OFFLINE, false)));
            var jobs = new JobSnapshot(
                    id(number),
                    snapshot.name(),
                    snapshot.complete(),
                    snapshot.quorum(),
                    JobEntries.of(records.snapshot()),
                    members,
                    Instant.MIN);
            schedules.decide(jobs, clock(), wall()).forEach(this::execute);
            long deadline = Math.min(leaderships.deadlineNanos(), schedules.deadlineNanos());
            immediateDecisions = deadline <= clock() ? immediateDecisions + 1 : 0;
            require(immediateDecisions < MAX_IMMEDIATE_DECISIONS, "the rules decide again and again without a change");
            long wake = deadline == Long.MAX_VALUE ? deadline : Math.max(now, (long) (deadline / clockRate)) + 1_000;
            if (wake < nextWakeup || nextWakeup <= now) {
                nextWakeup = wake;
                schedule(wake - now, () -> {
                    if (nextWakeup == wake) {
                        nextWakeup = Long.MAX_VALUE;
                        decide();
                    }
                });
            }
        }

        private Instant wall() {
            return EPOCH.plusNanos(now).plusMillis(number * 3L);
        }

        /** Runs an action after a delay, unless the process is killed before. */
        private void schedule(long delay, Runnable action) {
            long current = incarnation;
            after(delay, () -> {
                if (incarnation == current) {
                    run(action);
                }
            });
        }

        private void execute(JobDecision decision) {
            if (decision instanceof JobDecision.Begin begin) {
                startedRuns.add(begin.due());
                require(
                        begin.attempt() >= nextAttempts.getOrDefault(begin.due(), 1),
                        "the run due at " + begin.due() + " is started twice");
                nextAttempts.put(begin.due(), options().isRerunIfLost() ? begin.attempt() + 1 : Integer.MAX_VALUE);
                require(
                        processes.stream().noneMatch(Process::runsJob),
                        "the run due at " + begin.due() + " overlaps with another");
                require(begin.token() > tokens.getOrDefault("tick", 0L), "the token of a run does not increase");
                tokens.put("tick", begin.token());
                runToken = begin.token();
                boolean isLong = now < FAULT_PERIOD - 8 * SECOND && random.nextInt(3) == 0;
                endRunAfter(random.nextLong(isLong ? 12_000 : 800) * MILLI);
            } else if (decision instanceof JobDecision.Interrupt) {
                endRunAfter(random.nextLong(250) * MILLI);
            } else if (decision instanceof JobDecision.Write write) {
                send(
                        JobCommands.of(write),
                        JobDecision.WRITE_TIMEOUT,
                        outcome -> schedules.written(write.number(), outcome));
            } else {
                require(decision instanceof JobDecision.Announce, decision.toString());
            }
        }

        private void execute(Decision decision) {
            if (decision instanceof Decision.Lead lead) {
                held.put(lead.name(), new Held(lead.token(), lead.untilNanos()));
                checkLeaders();
            } else if (decision instanceof Decision.Stop stop) {
                Held before = held.remove(stop.name());
                if (before != null
                        && clock() - before.untilNanos() < MILLI) { // unless a pause has delayed the decision
                    stopping.put(stop.name(), stop.token());
                }
                schedule(random.nextLong(250) * MILLI, () -> {
                    stopping.remove(stop.name());
                    leaderships.stopped(stop.name(), stop.token(), clock());
                    decide();
                });
            } else {
                var write = (Decision.Write) decision;
                send(
                        LeadershipCommands.command(write),
                        write.timeout(),
                        outcome -> leaderships.written(write.number(), outcome, clock()));
            }
        }

        /** After a pause, a run needs a moment to stop. */
        private boolean runsJob() {
            return isRunning && runToken != 0 && now > pausedUntil + 251 * MILLI;
        }

        private void endRunAfter(long delay) {
            long token = runToken;
            schedule(delay, () -> {
                if (runToken == token) {
                    runToken = 0;
                    schedules.ended("tick", Optional.empty(), wall());
                    decide();
                }
            });
        }

        private void send(Command command, Duration limit, Consumer<Outcome> then) {
            long timeout = now + limit.toNanos();
            deliver(then, command, timeout, incarnation);
            schedule(limit.toNanos(), () -> complete(then, new Outcome.Unknown(CommandId.madeAt(0), "no answer")));
        }

        /** Delivers a write. One that was already sent arrives even if its sender is killed; retries and responses need the sender. */
        private void deliver(Consumer<Outcome> then, Command command, long timeout, long sender) {
            after(networkDelay(), () -> {
                boolean isSenderAlive = incarnation == sender;
                if (now > timeout + SECOND) {
                    return; // no further retries
                }
                if (!isDisconnected() && now >= leaderAvailableFrom) {
                    Outcome outcome = apply(KvKeys.ownAuthor("n" + number), command);
                    if (isSenderAlive) {
                        boolean late = random.nextInt(100) == 0;
                        schedule(
                                late ? random.nextLong(6 * SECOND) : networkDelay(),
                                () -> receiveResponse(then, outcome));
                    }
                } else if (isSenderAlive && random.nextInt(4) == 0) { // the node knows that there is no leader
                    complete(then, new Outcome.Unknown(CommandId.madeAt(0), "no leader"));
                } else if (isSenderAlive) {
                    schedule(
                            Math.max(disconnectedUntil, leaderAvailableFrom) - now,
                            () -> deliver(then, command, timeout, sender));
                }
            });
        }

        private void receiveResponse(Consumer<Outcome> then, Outcome outcome) {
            if (isDisconnected()) {
                schedule(disconnectedUntil - now + networkDelay(), () -> receiveResponse(then, outcome));
            } else {
                complete(then, outcome);
            }
        }

        private void complete(Consumer<Outcome> then, Outcome outcome) {
            then.accept(outcome);
            decide();
        }

        private void kill() {
            if (isRunning) {
                isRunning = false;
                String exitProof = exitProof();
                processes.stream().filter(other -> other != this).forEach(other -> other.receiveExitProof(exitProof));
                incarnation++; // discards all actions that this process has scheduled
                after(SECOND + random.nextLong(6 * SECOND), this::boot);
            }
        }

        private String exitProof() {
            return number + "/" + incarnation;
        }

        private void receiveExitProof(String exitProof) {
            for (int times = random.nextInt(4); times > 0; times--) {
                after((random.nextInt(5) == 0 ? random.nextInt(8_000) : 1 + random.nextInt(40)) * MILLI, () -> {
                    if (!isDisconnected()) {
                        run(() -> {
                            leaderships.processEnded(exitProof);
                            schedules.processEnded(exitProof);
                            decide();
                        });
                    }
                });
            }
        }

        private void pause(long nanos) {
            pausedUntil = Math.max(pausedUntil, now + nanos);
            after(pausedUntil - now, LeaseSimulation.this::checkLeaders);
            stopping.clear(); // a paused process cannot notify its work
        }

        private void disconnect(long nanos) {
            disconnectedUntil = Math.max(disconnectedUntil, now + nanos);
        }
    }
}
