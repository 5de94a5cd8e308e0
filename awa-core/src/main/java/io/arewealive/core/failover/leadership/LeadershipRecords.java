package io.arewealive.core.failover.leadership;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.failover.rules.Candidate;
import io.arewealive.core.failover.rules.LeaderRecord;
import io.arewealive.core.failover.rules.RunLease;
import io.arewealive.core.failover.rules.ScheduledRun;
import io.arewealive.core.records.RecordType;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Optional;

/** The records of leaderships, candidates, scheduled jobs and locks. */
final class LeadershipRecords {

    /** The holder of a leadership, by its name. The record is bound to a lease whose number is the fencing token. */
    static final RecordType<LeaderRecord> HOLDERS = RecordType.in(
            KvState.LEADERSHIPS,
            (holder, fields) -> fields.put("node", holder.node())
                    .put("name", holder.name())
                    .put("start", holder.start())
                    .put("seal", holder.exitProofDigest())
                    .put("since", holder.since())
                    .put("why", holder.why())
                    .put("before", holder.before())
                    .put("end", holder.end()),
            fields -> new LeaderRecord(
                    fields.node("node"),
                    fields.text("name"),
                    fields.number("start"),
                    fields.text("seal"),
                    fields.time("since"),
                    fields.findText("before"),
                    fields.texts("why"),
                    fields.findText("end")));

    /** A candidate for a leadership, by {@link #candidate}. */
    static final RecordType<Candidate> CANDIDATES = RecordType.in(
            "candidate/",
            (candidate, fields) -> fields.put("node", candidate.node())
                    .put("name", candidate.name())
                    .put("priority", candidate.priority())
                    .putIfSet("hasWork", candidate.hasWork()),
            fields -> new Candidate(
                    fields.node("node"),
                    fields.text("name"),
                    fields.integer("priority"),
                    fields.flag("hasWork", false)));

    /** The last run of a scheduled job, by its name. */
    static final RecordType<ScheduledRun> RUNS = RecordType.in(
            "schedule/",
            (run, fields) -> fields.put("node", run.node())
                    .put("name", run.name())
                    .put("start", run.start())
                    .put("schedule", run.schedule())
                    .put("due", run.due())
                    .put("state", run.state())
                    .put("began", run.began())
                    .put("ended", run.ended().map(Instant::toString))
                    .put("message", run.message())
                    .putIfSet("leased", run.isLeased()),
            fields -> new ScheduledRun(
                    fields.text("schedule"),
                    fields.time("due"),
                    fields.node("node"),
                    fields.text("name"),
                    fields.number("start"),
                    fields.word("state", RunState.class),
                    fields.time("began"),
                    fields.findTime("ended"),
                    fields.findText("message"),
                    fields.flag("leased", false)));

    /** The run in progress of a scheduled job, by its name. The record is bound to a lease whose number is the fencing token. */
    static final RecordType<RunLease.Holder> RUN_LEASES = RecordType.in(
            "schedule-lease/",
            (holder, fields) -> fields.put("node", holder.node())
                    .put("start", holder.start())
                    .put("due", holder.due())
                    .put("exitProof", holder.exitProofDigest()),
            fields -> new RunLease.Holder(
                    fields.node("node"), fields.number("start"), fields.time("due"), fields.text("exitProof")));

    /** The holder of a lock, by its name. Informs operators only. */
    static final RecordType<LockHolder> LOCKS = RecordType.in(
            KvState.LOCKS,
            (holder, fields) ->
                    fields.put("node", holder.node()).put("name", holder.name()).put("since", holder.since()),
            fields -> new LockHolder(fields.node("node"), fields.text("name"), fields.time("since")));

    /** The holder of a lock, and since when it holds it. */
    record LockHolder(NodeId node, String name, Instant since) {}

    private LeadershipRecords() {}

    /** Returns why a record that must be bound to a lease cannot be used. */
    static Optional<String> problemOfLeased(StoredRecord<?> stored) {
        return stored.problem()
                .or(() -> stored.lease() == 0 ? Optional.of("its record is not bound to a lease") : Optional.empty());
    }

    /** Returns the name of the record of a candidate. */
    static String candidate(String leadership, NodeId node) {
        return leadership + "/" + node;
    }

    /** Returns the leadership in the name of the record of a candidate. */
    static String leadershipOf(String candidate) {
        int slash = candidate.indexOf('/');
        return slash < 0 ? candidate : candidate.substring(0, slash);
    }
}
