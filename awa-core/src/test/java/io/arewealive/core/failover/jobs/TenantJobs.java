package io.arewealive.core.failover.jobs;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.failover.jobs.rules.ScheduleRules;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordCache;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;

/** Many hourly jobs on the rules of several nodes and the real store, in virtual time. */
final class TenantJobs {

    final KvState store = new KvState();
    final List<ScheduleRules> nodes = new ArrayList<>();
    final List<String> begun = new ArrayList<>();
    final JobAlerts alerts = new JobAlerts();
    JobOptions options = JobOptions.DEFAULT;
    int mostRuns;
    boolean hasQuorum = true;
    int refusedAsFull;
    boolean savesSpace = true;
    Duration runTime = Duration.ofSeconds(3);
    Optional<String> failure = Optional.empty();

    /** So many writes end as unknown, and are applied a second later. */
    int lateWrites;

    private final RecordCache records = new RecordCache();
    private final Map<NodeId, JobSnapshot.Member> members = new TreeMap<>();
    private final Map<ScheduleRules, Integer> running = new HashMap<>();
    private final TreeMap<Instant, List<Runnable>> agenda = new TreeMap<>();
    private Instant now = Instant.EPOCH;

    TenantJobs(int count) {
        for (int i = 0; i < count; i++) {
            nodes.add(new ScheduleRules(1, "", new LeaseTiming(Duration.ofSeconds(2))));
            members.put(id(i), new JobSnapshot.Member("web-" + i, NodeState.ONLINE, false));
        }
    }

    void register(int count, IntFunction<Schedule> schedules) {
        for (int i = 0; i < count; i++) {
            Schedule schedule = schedules.apply(i);
            for (ScheduleRules rules : nodes) {
                rules.enter("report:" + i, DueTimes.of(schedule, options), schedule.catchesUp(), options, now);
            }
        }
        run(10);
    }

    void runAt(int hour, int seconds) {
        now = Instant.EPOCH.plus(Duration.ofHours(hour));
        run(seconds);
    }

    void run(int seconds) {
        for (Instant end = now.plusSeconds(seconds); now.isBefore(end); now = now.plusMillis(50)) {
            while (!agenda.isEmpty() && !agenda.firstKey().isAfter(now)) {
                agenda.pollFirstEntry().getValue().forEach(Runnable::run);
            }
            for (int i = 0; i < nodes.size(); i++) {
                ScheduleRules rules = nodes.get(i);
                rules.setRecordBytes(savesSpace ? store.totals().ownBytes() : 0);
                rules.decide(snapshot(i), now.toEpochMilli() * 1_000_000, now)
                        .forEach(decision -> execute(rules, decision));
            }
            if (now.toEpochMilli() % 1_000 == 0) {
                alerts.observe(shown(), records.snapshot(), hasQuorum, now);
            }
        }
    }

    JobSection shown() {
        return JobSection.of(snapshot(0), now);
    }

    Outcome apply(KvWrite write) {
        Outcome outcome = store.apply(write, new WriteContext("", 0, 1 << 20, records::changed, lease -> {}))
                .outcome(CommandId.madeAt(0), false);
        refusedAsFull += outcome.isRefused(Refusal.FULL) ? 1 : 0;
        return outcome;
    }

    private void execute(ScheduleRules rules, JobDecision decision) {
        if (decision instanceof JobDecision.Begin run) {
            begun.add(run.name());
            mostRuns = Math.max(mostRuns, running.merge(rules, 1, Integer::sum));
            after(runTime, () -> {
                running.merge(rules, -1, Integer::sum);
                rules.ended(run.name(), failure, now);
            });
        } else if (decision instanceof JobDecision.Write write && lateWrites > 0) {
            lateWrites--;
            rules.written(write.number(), new Outcome.Unknown(CommandId.madeAt(0), "no answer"));
            after(Duration.ofSeconds(1), () -> apply(JobCommands.writeOf(write)));
        } else if (decision instanceof JobDecision.Write write) {
            after(Duration.ZERO, () -> rules.written(write.number(), apply(JobCommands.writeOf(write))));
        }
    }

    private void after(Duration delay, Runnable action) {
        agenda.computeIfAbsent(now.plus(delay), unused -> new ArrayList<>()).add(action);
    }

    private JobSnapshot snapshot(int node) {
        return new JobSnapshot(
                id(node), "web-" + node, true, hasQuorum, JobEntries.of(records.snapshot()), members, Instant.MIN);
    }

    private static NodeId id(int number) {
        return new NodeId(new UUID(1, number));
    }
}
