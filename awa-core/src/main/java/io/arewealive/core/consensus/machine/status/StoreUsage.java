package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.KvView;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Warns before a limit of the key-value store is reached. Called from the node's loop only. */
final class StoreUsage {

    private static final int WARNING_PERCENT = 80;

    /**
     * A warning lasts until the usage falls below this percentage, so that a usage near the threshold raises only one
     * alert.
     */
    private static final int CLEARING_PERCENT = 75;

    private final MachineContext context;
    private final Set<String> warned = new HashSet<>();

    StoreUsage(MachineContext context) {
        this.context = context;
    }

    void addTo(List<Problem> found) {
        KvView.Totals totals = context.state().kv().totals();
        long maxBytes = context.state().replicatedSettings().kvMaxBytes();
        if (isNearlyFull("key-value store", totals.bytes(), maxBytes)) {
            found.add(problem(
                    "key-value store",
                    usage(totals.bytes(), maxBytes) + "; at the limit, writes that add data are refused",
                    "delete keys that are not needed, or raise the limit with "
                            + context.name(Remedies.changeSetting(ReplicatedSettings.KV_BYTES))));
        }
        if (isNearlyFull("AWA records", totals.ownBytes(), KvState.MAX_OWN_BYTES)) {
            found.add(problem(
                    "AWA records",
                    usage(totals.ownBytes(), KvState.MAX_OWN_BYTES)
                            + "; at the limit, jobs, locks and alerts can no longer be recorded",
                    "list the keys below awa/, and remove the jobs, services or checks that are not needed"));
        }
        if (isNearlyFull("lease table", totals.leases(), KvState.MAX_LEASES)) {
            found.add(problem(
                    "lease table",
                    totals.leases() + " of " + KvState.MAX_LEASES
                            + " leases are in use; at the limit, no lock, job run or leader task can start",
                    "release the locks and revoke the leases that are not needed, or shorten their duration"));
        }
    }

    private boolean isNearlyFull(String subject, long used, long limit) {
        int percent = warned.contains(subject) ? CLEARING_PERCENT : WARNING_PERCENT;
        boolean isNearlyFull = used > 0 && used * 100 >= limit * percent;
        if (isNearlyFull) {
            warned.add(subject);
        } else {
            warned.remove(subject);
        }
        return isNearlyFull;
    }

    private static String usage(long bytes, long limit) {
        return (bytes >> 10) + " of " + (limit >> 10) + " KiB are in use";
    }

    private static Problem problem(String subject, String message, String remedy) {
        return new Problem(ProblemCode.KV_NEARLY_FULL, Severity.WARNING, subject, "nearly full: " + message, remedy);
    }
}
