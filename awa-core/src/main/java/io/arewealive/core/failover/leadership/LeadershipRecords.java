package io.arewealive.core.failover.leadership;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.HookRecord;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.records.RecordType;
import io.arewealive.node.NodeId;
import java.time.Duration;

/** The record types of leaderships, their candidates and their script hooks. */
final class LeadershipRecords {

    /**
     * The holder of each leadership, keyed by leadership name. The record is bound to a lease whose number is the
     * fencing token.
     */
    static final RecordType<LeaderRecord> HOLDERS = RecordType.in(
            KvState.LEADERSHIPS,
            (holder, fields) -> fields.put("node", holder.node())
                    .put("name", holder.name())
                    .put("start", holder.start())
                    .put("seal", holder.exitProofDigest())
                    .put("since", holder.since())
                    .put("why", holder.why())
                    .put("before", holder.before())
                    .put("end", holder.end())
                    .putIfSet("stopOverdue", holder.isStopOverdue()),
            fields -> new LeaderRecord(
                    fields.node("node"),
                    fields.text("name"),
                    fields.number("start"),
                    fields.text("seal"),
                    fields.time("since"),
                    fields.findText("before"),
                    fields.texts("why"),
                    fields.findText("end"),
                    fields.flag("stopOverdue", false)));

    /** The candidate records, keyed by the name that {@link #candidate} returns. */
    static final RecordType<Candidate> CANDIDATES = RecordType.in(
            "candidate/",
            (candidate, fields) -> fields.put("node", candidate.node())
                    .put("name", candidate.name())
                    .put("priority", candidate.priority())
                    .putIfSet("hasWork", candidate.hasWork())
                    .putIfSet("group", candidate.group())
                    .putIfSet("failure", candidate.failure())
                    .putIfSet("formerFailure", candidate.formerFailure())
                    .putIfSet("failureSettled", candidate.isFailureSettled())
                    .putIfSet("hooks", candidate.hooks()),
            fields -> new Candidate(
                    fields.node("node"),
                    fields.text("name"),
                    fields.integer("priority"),
                    fields.flag("hasWork", false),
                    fields.text("group", ""),
                    fields.text("failure", ""),
                    fields.text("formerFailure", ""),
                    fields.flag("failureSettled", false),
                    fields.texts("hooks")));

    /** The node on which the program of each script hook may be running, keyed by {@code LEADERSHIP/HOOK}. */
    static final RecordType<HookRecord> HOOKS = RecordType.in(
            "hook/",
            (hook, fields) -> fields.put("node", hook.node())
                    .put("name", hook.name())
                    .put("token", hook.token())
                    .put("stopLimitMillis", hook.stopLimit().toMillis())
                    .putIfSet("seal", hook.exitProofDigest())
                    .putIfSet("abandoned", hook.isAbandoned()),
            fields -> new HookRecord(
                    fields.node("node"),
                    fields.text("name"),
                    fields.number("token"),
                    Duration.ofMillis(fields.number("stopLimitMillis")),
                    fields.text("seal", ""),
                    fields.flag("abandoned", false)));

    private LeadershipRecords() {}

    /** Returns the name of a node's candidate record for a leadership. */
    static String candidate(String leadership, NodeId node) {
        return leadership + "/" + node;
    }

    /** Extracts the leadership name from the name of a candidate record. */
    static String leadershipOf(String candidate) {
        int slash = candidate.indexOf('/');
        return slash < 0 ? candidate : candidate.substring(0, slash);
    }
}
