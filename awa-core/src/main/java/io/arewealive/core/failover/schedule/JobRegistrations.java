package io.arewealive.core.failover.schedule;

import io.arewealive.command.Refusal;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores the jobs of this node in the cluster, and removes this node from those that it does not have. Runs do not wait for that. */
final class JobRegistrations {
    private static final int MAX_NODES = 20;
    private static final int MAX_PENDING = 128;
    private static final long RETRY_NANOS = Duration.ofMillis(250).toNanos();

    private final PendingWrites writes;

    /** Before when the record of a job is not written again. */
    private final Map<String, Long> notBeforeNanos = new HashMap<>();

    JobRegistrations(PendingWrites writes) {
        this.writes = writes;
    }

    /** @param jobs the jobs that this node has or still runs */
    List<JobDecision> decide(JobSnapshot snapshot, Map<String, ScheduledJob> jobs, boolean isClosing, long nowNanos) {
        notBeforeNanos.values().removeIf(nanos -> nowNanos - nanos >= 0);
        List<JobDecision> decisions = new ArrayList<>();
        if (isClosing || !snapshot.quorum() || !snapshot.complete()) {
            return decisions;
        }
        for (ScheduledJob job : jobs.values()) {
            JobEntry entry = snapshot.entry(job.name);
            if (job.isRegistered && job.writtenOver.isEmpty() && mayWrite(entry) && isOutdated(job, entry, snapshot)) {
                decisions.add(write(entry, registered(job, entry, snapshot), nowNanos));
            }
        }
        for (JobEntry entry : snapshot.entries().values()) {
            entry.job()
                    .filter(job ->
                            !jobs.containsKey(entry.name()) && job.nodes().contains(snapshot.self()) && mayWrite(entry))
                    .ifPresent(job -> decisions.add(
                            write(entry, job.withNodes(otherNodes(job, snapshot).toList()), nowNanos)));
        }
        return decisions;
    }

    long deadlineNanos() {
        return notBeforeNanos.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
    }

    private boolean mayWrite(JobEntry entry) {
        return entry.isReadable() && notBeforeNanos.size() < MAX_PENDING && !notBeforeNanos.containsKey(entry.name());
    }

    /** Of different definitions, that of the last node counts while that node is online. */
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
                .filter(run -> run.schedule().equals(definition.schedule()))
                .isPresent();
        Instant since = stored.since()
                .filter(time -> stored.definition().schedule().equals(definition.schedule()))
                .orElse(job.since());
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
        notBeforeNanos.put(entry.name(), nowNanos + JobDecision.WRITE_TIMEOUT.toNanos());
        long number = writes.add(outcome -> {
            if (outcome.isDone() || outcome.isRefused(Refusal.NO_MATCH)) {
                notBeforeNanos.put(entry.name(), nowNanos + RETRY_NANOS);
            }
        });
        return new JobDecision.StoreJob(number, entry, job, Optional.empty());
    }
}
