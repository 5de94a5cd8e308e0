package io.arewealive.core.failover.jobs.rules;

import io.arewealive.command.Refusal;
import io.arewealive.internal.DueTimes;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes this node's jobs to the job records, and removes this node from the records of jobs that it does not have.
 * Runs do not wait for these writes.
 */
final class JobRegistrations {
    private static final int MAX_NODES = 20;

    private static final long RETRY_NANOS = Duration.ofMillis(250).toNanos();

    private final Agenda agenda;
    private final WriteLimit limit;

    /** The earliest time at which each job record may be written again, keyed by job name. */
    private final Map<String, Long> notBeforeNanos = new HashMap<>();

    JobRegistrations(WriteLimit limit, Agenda agenda) {
        this.limit = limit;
        this.agenda = agenda;
    }

    /**
     * Returns the write that brings a job record up to date, if one is needed and may be sent now.
     *
     * @param job the local job state; null unless this node has registered the job or is still running it
     */
    Optional<JobDecision> decide(JobEntry entry, @Nullable ScheduledJob job, JobSnapshot snapshot, long nowNanos) {
        Long notBefore = notBeforeNanos.get(entry.name());
        if (notBefore != null && nowNanos - notBefore < 0) {
            agenda.addAt(entry.name(), notBefore);
            return Optional.empty();
        }
        notBeforeNanos.remove(entry.name());
        if (!snapshot.quorum() || !snapshot.complete() || !entry.isReadable()) {
            return Optional.empty();
        }
        if (job == null) {
            return entry.job()
                    .filter(stored ->
                            stored.nodes().contains(snapshot.self()) && limit.admits(entry.name(), snapshot.self()))
                    .map(stored -> write(
                            entry, stored.withNodes(otherNodes(stored, snapshot).toList()), nowNanos));
        }
        return job.isRegistered
                        && job.writtenOver.isEmpty()
                        && isOutdated(job, entry, snapshot)
                        && limit.admits(job.name, snapshot.self())
                ? Optional.of(write(entry, registered(job, entry, snapshot), nowNanos))
                : Optional.empty();
    }

    /**
     * Returns true if this node must write the job record. There are three reasons:
     *
     * <ul>
     *   <li>The record does not list this node, and lists fewer than {@link #MAX_NODES} online nodes.
     *   <li>The job has neither a last run nor a time from which its due times count.
     *   <li>The stored definition differs from this node's definition. The stored definition belongs to the last node
     *       that the record lists. While that node is online, no other node replaces the definition.
     * </ul>
     */
    private static boolean isOutdated(ScheduledJob job, JobEntry entry, JobSnapshot snapshot) {
        StoredJob stored = entry.jobOrDefault();
        List<NodeId> nodes = stored.nodes();
        if (!nodes.contains(snapshot.self())) {
            return nodes.stream().filter(snapshot::isOnline).count() < MAX_NODES;
        }
        NodeId author = nodes.get(nodes.size() - 1);
        return (entry.run().isEmpty() && stored.since().isEmpty())
                || (!stored.definition().equals(job.definition.stored())
                        && (author.equals(snapshot.self()) || !snapshot.isOnline(author)));
    }

    private static StoredJob registered(ScheduledJob job, JobEntry entry, JobSnapshot snapshot) {
        StoredJob stored = entry.jobOrDefault();
        JobDefinition definition = job.definition.stored();
        boolean hasRun = entry.run()
                .filter(run -> DueTimes.isSame(run.schedule(), definition.schedule()))
                .isPresent();
        Instant since = DueTimes.isSame(stored.definition().schedule(), definition.schedule())
                ? stored.since().orElse(job.since())
                : job.since();
        return stored.withDefinition(definition, hasRun ? Optional.empty() : Optional.of(since))
                .withNodes(Stream.concat(otherNodes(stored, snapshot), Stream.of(snapshot.self()))
                        .toList());
    }

    private static Stream<NodeId> otherNodes(StoredJob job, JobSnapshot snapshot) {
        return job.nodes().stream()
                .filter(node ->
                        !node.equals(snapshot.self()) && snapshot.nodes().containsKey(node));
    }

    private JobDecision write(JobEntry entry, StoredJob job, long nowNanos) {
        long timeoutNanos = nowNanos + JobDecision.WRITE_TIMEOUT.toNanos();
        notBeforeNanos.put(entry.name(), timeoutNanos);
        agenda.addAt(entry.name(), timeoutNanos);
        long number = limit.add(entry.name(), nowNanos, outcome -> {
            if (outcome.isDone() || outcome.isRefused(Refusal.NO_MATCH)) {
                notBeforeNanos.put(entry.name(), nowNanos + RETRY_NANOS);
            }
        });
        return new JobDecision.StoreJob(number, entry, job);
    }
}
