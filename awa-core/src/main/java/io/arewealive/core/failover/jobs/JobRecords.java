package io.arewealive.core.failover.jobs;

import io.arewealive.core.failover.jobs.rules.JobDefinition;
import io.arewealive.core.failover.jobs.rules.RunLease;
import io.arewealive.core.failover.jobs.rules.ScheduledRun;
import io.arewealive.core.failover.jobs.rules.StoredJob;
import io.arewealive.core.records.RecordBuilder;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.Attempt;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.RunHistory;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The record types of scheduled jobs. */
public final class JobRecords {
    private static final int MAX_EARLIER_MESSAGE = 120;

    /** The job records, keyed by job name. */
    static final RecordType<StoredJob> JOBS = RecordType.in(
            "job/",
            (job, fields) -> fields.put("schedule", job.definition().schedule())
                    .putIfSet("skipsMissed", !job.definition().catchesUp())
                    .put("timeLimit", job.definition().timeLimitMillis())
                    .put("maxRunning", job.definition().maxRunning())
                    .putTime("since", job.since())
                    .put("nodes", job.nodes().stream().map(NodeId::toString).toList())
                    .putIfSet("paused", job.isPaused())
                    .putTime("requested", job.requested())
                    .putIfSet("alert", job.alert()),
            fields -> new StoredJob(
                    new JobDefinition(
                            fields.text("schedule"),
                            !fields.flag("skipsMissed", false),
                            fields.findNumber("timeLimit"),
                            fields.findNumber("maxRunning")),
                    fields.findTime("since"),
                    fields.texts("nodes").stream().map(NodeId::parse).toList(),
                    fields.flag("paused", false),
                    fields.findTime("requested"),
                    fields.text("alert", "")));

    /** The last run of each job, keyed by job name. */
    static final RecordType<ScheduledRun> RUNS = RecordType.in("schedule/", JobRecords::writeRun, JobRecords::readRun);

    /**
     * The holder of each run in progress, keyed by job name. The record is bound to a lease whose number is the fencing
     * token.
     */
    static final RecordType<RunLease.Holder> RUN_LEASES = RecordType.in(
            "schedule-lease/",
            (holder, fields) -> fields.put("node", holder.node())
                    .put("start", holder.start())
                    .put("due", holder.due())
                    .put("exitProof", holder.exitProofDigest()),
            fields -> new RunLease.Holder(
                    fields.node("node"), fields.number("start"), fields.time("due"), fields.text("exitProof")));

    /**
     * A read-only view of the schedule in each job record. It is a separate type so that the schedule is parsed only
     * when the job record changes.
     */
    static final RecordType<Optional<DueTimes>> TIMES =
            RecordType.in("job/", (times, fields) -> {}, fields -> DueTimes.parse(fields.text("schedule")));

    private JobRecords() {}

    /** Returns the key prefixes of all these record types. */
    public static List<String> prefixes() {
        return List.of(JOBS.prefix(), RUNS.prefix(), RUN_LEASES.prefix());
    }

    /** Returns the key that is bound to the lease of a run. */
    public static String leaseKey(String job) {
        return RUN_LEASES.key(job);
    }

    /** Returns whether the cluster knows any job. */
    public static boolean existIn(RecordSnapshot records) {
        return records.hasAny(JOBS) || records.hasAny(RUNS);
    }

    private static void writeRun(ScheduledRun run, RecordBuilder fields) {
        fields.put("node", run.node())
                .put("name", run.name())
                .put("start", run.start())
                .put("schedule", run.schedule())
                .put("due", run.due())
                .put("state", run.state())
                .put("began", run.began())
                .putTime("ended", run.ended())
                .put("message", run.message())
                .putIfSet("leased", run.isLeased())
                .put("attempt", unless(1, run.attempt().number()))
                .put("retries", unless(0, run.attempt().retries()))
                .putTime("repeatAt", run.attempt().repeatAt())
                .putTime("alerted", run.failingSince())
                .putIfSet("withdrawn", run.isWithdrawn())
                .putTime("lastSuccess", run.earlier().lastSuccess());
        if (!run.earlier().runs().isEmpty()) {
            fields.putObjects("earlier", run.earlier().runs(), JobRecords::writeEarlier);
        }
    }

    private static ScheduledRun readRun(RecordFields fields) {
        return new ScheduledRun(
                fields.text("schedule"),
                fields.time("due"),
                fields.node("node"),
                fields.text("name"),
                fields.number("start"),
                fields.word("state", RunState.class),
                fields.time("began"),
                fields.findTime("ended"),
                fields.findText("message"),
                fields.flag("leased", false),
                new Attempt(fields.integer("attempt", 1), fields.integer("retries", 0), fields.findTime("repeatAt")),
                new RunHistory(
                        fields.objects("earlier").stream()
                                .map(JobRecords::readEarlier)
                                .toList(),
                        fields.findTime("lastSuccess")),
                fields.findTime("alerted"),
                fields.flag("withdrawn", false));
    }

    private static void writeEarlier(RunStatus run, RecordBuilder fields) {
        fields.put("due", run.due().toEpochMilli())
                .put("attempt", unless(1, run.attempt()))
                .put("name", run.node())
                .put("state", run.outcome())
                .put("began", run.began().toEpochMilli())
                .put("millis", run.durationMillis())
                .put("message", run.message().map(text -> ScheduledRun.shortened(text, MAX_EARLIER_MESSAGE)));
    }

    private static RunStatus readEarlier(RecordFields fields) {
        return new RunStatus(
                fields.name(),
                Instant.ofEpochMilli(fields.number("due")),
                fields.integer("attempt", 1),
                fields.text("name"),
                fields.word("state", RunState.class),
                Instant.ofEpochMilli(fields.number("began")),
                fields.findNumber("millis"),
                fields.findText("message"));
    }

    private static OptionalLong unless(int defaultValue, int value) {
        return value == defaultValue ? OptionalLong.empty() : OptionalLong.of(value);
    }
}
