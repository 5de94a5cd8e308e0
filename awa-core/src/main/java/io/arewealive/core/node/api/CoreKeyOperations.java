package io.arewealive.core.node.api;

import io.arewealive.core.fleet.command.CommandDispatcher;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.security.InitException;
import io.arewealive.core.security.KeyRenewal;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Failover;
import io.arewealive.failover.LockAttempt;
import java.util.Optional;

/** Renews the keys of the cluster under a cluster-wide lock, so that two renewals cannot distribute different keys. */
public record CoreKeyOperations(String cluster, Optional<KeyRenewal> renewal, Failover failover)
        implements CommandDispatcher.KeyOperations {

    private static final String LOCK = "awa.keys";

    @Override
    public String renew() throws InterruptedException {
        KeyRenewal keys =
                renewal.orElseThrow(() -> new RejectedException("this node has no key file (awa.security.keystore)"));
        LockAttempt attempt = failover.attemptLock(LOCK, KeyRenewal.MAX_DURATION);
        try (ClusterLock lock = attempt.acquired().orElseThrow(() -> refusal(attempt))) {
            return keys.renew(cluster, lock::isHeld);
        } catch (InitException e) {
            throw new RejectedException(String.valueOf(e.getMessage()));
        }
    }

    private static RejectedException refusal(LockAttempt attempt) {
        return new RejectedException("nothing was changed: "
                + (attempt instanceof LockAttempt.Unavailable unavailable
                        ? unavailable.message()
                        : "another renewal is running, or was interrupted less than "
                                + KeyRenewal.MAX_DURATION.toMinutes() + " minutes ago; try again later"));
    }
}
