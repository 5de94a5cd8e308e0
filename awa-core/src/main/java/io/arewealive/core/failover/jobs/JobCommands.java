package io.arewealive.core.failover.jobs;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.JobEntry;
import io.arewealive.core.failover.jobs.rules.JobEvents;
import io.arewealive.core.failover.jobs.rules.RunLease;
import io.arewealive.core.failover.jobs.rules.ScheduledRun;
import io.arewealive.core.failover.jobs.rules.StoredJob;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.util.List;
import java.util.Optional;

/**
 * Converts the writes that the job rules request into commands. Each command is atomic, and includes the event that
 * reports the write.
 */
public final class JobCommands {
    private JobCommands() {}

    /** Returns the command for a write. */
    public static Command of(JobDecision.Write write) {
        if (write instanceof JobDecision.ClaimRun claim) {
            return new Command.Write(claim(claim));
        } else if (write instanceof JobDecision.EndRun end) {
            JobEvents.End ended = end.end();
            KvWrite outcome = JobRecords.RUNS.writeAt(
                    end.entry().runRevision(), end.entry().name(), ended.run());
            return command(
                    end.lease() == 0 ? outcome : new KvWrite.All(List.of(outcome, new KvWrite.Revoke(end.lease()))),
                    ended.event());
        } else if (write instanceof JobDecision.StoreJob store) {
            return new Command.Write(new KvWrite.All(store(store.entry(), store.job())));
        } else if (write instanceof JobDecision.RenewRun renew) {
            return new Command.Write(new KvWrite.Renew(renew.lease()));
        }
        return new Command.Write(new KvWrite.Revoke(((JobDecision.ReleaseRun) write).lease()));
    }

    /** Returns the key-value write of a decision, without its event. */
    public static KvWrite writeOf(JobDecision.Write write) {
        Command command = of(write);
        return command instanceof Command.WriteAndPublish both ? both.write() : ((Command.Write) command).write();
    }

    /**
     * Returns the writes that replace the job record, provided that neither the job record nor the run record has
     * changed.
     */
    static List<KvWrite> store(JobEntry entry, StoredJob job) {
        return List.of(
                new KvWrite.RequireRevision(JobRecords.RUNS.key(entry.name()), entry.runRevision()),
                JobRecords.JOBS.writeAt(entry.jobRevision(), entry.name(), job));
    }

    /**
     * Returns the write that claims a run. The write is also conditional on the revision of the job record, so that no
     * run is claimed after the job has been paused.
     */
    private static KvWrite claim(JobDecision.ClaimRun claim) {
        JobEntry entry = claim.entry();
        ScheduledRun run = claim.run();
        KvValue holder = JobRecords.RUN_LEASES.write(
                new RunLease.Holder(run.node(), run.start(), run.due(), claim.exitProofDigest()));
        KvWrite job = entry.job()
                .filter(stored -> !stored.after(run).equals(stored))
                .map(stored -> JobRecords.JOBS.writeAt(entry.jobRevision(), entry.name(), stored.after(run)))
                .orElseGet(() -> new KvWrite.RequireRevision(JobRecords.JOBS.key(entry.name()), entry.jobRevision()));
        // Write the lease before the run. Readers may see the changes one by one, and would treat a run in progress
        // without a lease as lost.
        return new KvWrite.All(List.of(
                new KvWrite.Grant(claim.lease()),
                new KvWrite.SetAtRevision(JobRecords.RUN_LEASES.key(entry.name()), 0, holder, KvWrite.NEW_LEASE),
                JobRecords.RUNS.writeAt(entry.runRevision(), entry.name(), run),
                job));
    }

    private static Command command(KvWrite write, Optional<ClusterEventDraft> event) {
        return event.<Command>map(draft -> new Command.WriteAndPublish(write, List.of(draft)))
                .orElseGet(() -> new Command.Write(write));
    }
}
