package io.arewealive.core.failover.jobs;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.failover.jobs.rules.ScheduleRules;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.Interruption;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The rules of several nodes and the real store in virtual time. The test ends runs and expires leases. */
final class JobCluster {
    private static final Duration MAX_SLEEP = Duration.ofSeconds(1);
    static final String JOB = "report";
    static final WriteContext WRITER = new WriteContext("", 0, 1 << 20, change -> {}, lease -> {});

    final KvState store = new KvState();
    final List<JobDecision.Begin> begun = new ArrayList<>();
    final Instance a = new Instance(1, "a");
    final Instance b = new Instance(2, "b");
    private final Map<Long, RecordSnapshot> recordsByRevision = new HashMap<>();
    private final JobAlerts alerts = new JobAlerts();
    long millis;
    Instant skippedUntil = Instant.MIN;

    final class Instance {
        final NodeId id;
        final String name;
        final List<Interruption> interruptions = new ArrayList<>();
        ScheduleRules rules;
        NodeState state = NodeState.ONLINE;
        boolean isConnected = true;
        boolean hasAllRecords = true;
        boolean isAlone;
        boolean isAvoided;

        /** The kinds of writes that are lost, with an unknown outcome. */
        final Set<Class<?>> lost = new HashSet<>();

        final List<JobDecision> decided = new ArrayList<>();

        /** Whether the test writes this node's records itself, instead of running its rules. */
        boolean isPlayedByTest;

        private long start;
        private long seenRevision;
        private long wakeNanos;

        Instance(int number, String name) {
            this.id = new NodeId(new UUID(1, number));
            this.name = name;
            restart();
        }

        void restart() {
            rules = new ScheduleRules(++start, name, new LeaseTiming(Duration.ofSeconds(2)));
            state = NodeState.ONLINE;
        }

        void register(Schedule schedule, JobOptions options) {
            rules.enter(JOB, DueTimes.of(schedule, options), schedule.catchesUp(), options, now());
        }

        <T> List<T> decided(Class<T> type) {
            return decided.stream().filter(type::isInstance).map(type::cast).toList();
        }

        void succeed() {
            rules.ended(JOB, Optional.empty(), now());
            run(500);
        }

        void fail() {
            rules.ended(JOB, Optional.of("disk full"), now());
            run(500);
        }

        JobSnapshot snapshot() {
            return new JobSnapshot(
                    id,
                    name,
                    hasAllRecords,
                    isConnected,
                    JobEntries.of(records()),
                    isAlone ? Map.of(id, member()) : Map.of(a.id, a.member(), b.id, b.member()),
                    skippedUntil);
        }

        private JobSnapshot.Member member() {
            return new JobSnapshot.Member(name, state, isAvoided);
        }

        /** Like the real thread, it sleeps until something changes or the rules have asked for it. */
        private boolean isAwake() {
            return nanos() >= wakeNanos || seenRevision != store.totals().revision();
        }

        void decide() {
            seenRevision = store.totals().revision();
            List<JobDecision> decisions = rules.decide(snapshot(), nanos(), now());
            wakeNanos = decisions.isEmpty() ? Math.min(rules.deadlineNanos(), nanos() + MAX_SLEEP.toNanos()) : 0;
            decided.addAll(decisions);
            for (JobDecision decision : decisions) {
                if (decision instanceof JobDecision.Begin begin) {
                    begun.add(begin);
                } else if (decision instanceof JobDecision.Interrupt interrupt) {
                    interruptions.add(interrupt.cause());
                } else if (decision instanceof JobDecision.BrokenJob broken) {
                    throw broken.cause();
                } else if (lost.contains(decision.getClass()) && decision instanceof JobDecision.Write write) {
                    rules.written(write.number(), new Outcome.Unknown(CommandId.madeAt(0), "no answer"));
                } else if (isConnected && decision instanceof JobDecision.Write write) {
                    rules.written(write.number(), apply(JobCommands.of(write)));
                }
            }
        }
    }

    /** Unchanged records are the same object, as on a real node. Otherwise the rules would evaluate every job each time. */
    private RecordSnapshot records() {
        return recordsByRevision.computeIfAbsent(store.totals().revision(), revision -> RecordSnapshot.of(store));
    }

    Instant now() {
        return Instant.ofEpochMilli(millis);
    }

    long nanos() {
        return millis * 1_000_000;
    }

    void run(long durationMillis) {
        a.wakeNanos = 0;
        b.wakeNanos = 0;
        for (long end = millis + durationMillis; millis < end; millis += 10) {
            Stream.of(a, b)
                    .filter(node -> node.state == NodeState.ONLINE && !node.isPlayedByTest && node.isAwake())
                    .forEach(Instance::decide);
            if (millis % 100 == 0) {
                alerts.observe(shown(), records(), b.isConnected, now());
            }
        }
    }

    /** Jumps to this hour of 1970, and lets the nodes react. */
    void runAt(int hour) {
        millis = Duration.ofHours(hour).toMillis();
        run(500);
    }

    void operate(JobOperation operation) {
        apply(new JobOperations(b.snapshot(), now())
                        .change(operation, JOB, "operator")
                        .firstTransaction())
                .orElseThrow();
        run(500);
    }

    Outcome apply(Command command) {
        if (command instanceof Command.WriteAndPublish publish) {
            return apply(new Command.Write(publish.write()));
        }
        return store.apply(((Command.Write) command).write(), WRITER).outcome(CommandId.madeAt(0), false);
    }

    void expireLease() {
        store.expire(b.snapshot().entry(JOB).lease().orElseThrow().number(), 0, WRITER);
    }

    JobSection shown() {
        return JobSection.of(b.snapshot(), now());
    }

    JobStatus job() {
        return shown().jobs().get(0);
    }

    /** Returns the runs that have begun, as the hour of the due time and the attempt. */
    List<String> runs() {
        return begun.stream()
                .map(run -> run.due().getEpochSecond() / 3_600 + "h#" + run.attempt())
                .toList();
    }

    /** Waits for the hold, and returns the states in alerts, and their ends. */
    List<String> alertsAfterHold() {
        run(JobAlerts.HOLD_MILLIS);
        return alerts();
    }

    List<String> alerts() {
        return alerts.states();
    }
}
