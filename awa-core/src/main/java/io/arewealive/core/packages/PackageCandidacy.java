package io.arewealive.core.packages;

import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.failover.leadership.StoppableListener;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.rules.LocalNode;
import io.arewealive.core.packages.rules.PackageDecision;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * This node's candidacy in the election for a package. When this node loses the leadership, the listener callback
 * blocks until the package is stopped, so that the lease is not released earlier. Thread-safe.
 */
final class PackageCandidacy implements StoppableListener {
    private final StopSupervisorClient supervisors;
    private final Runnable wakeUp;
    private final LeadershipController.Guarded guarded;
    private PackageDecision.Enter entered;
    private long token;
    private Optional<LeaderRecord> holder = Optional.empty();

    /** True if the lease was passed to the rules, which may therefore have started the package. */
    private boolean isInUse;

    private boolean hasLeft;

    /**
     * Joins the election.
     *
     * @throws IOException if the stop supervisor cannot be started
     */
    PackageCandidacy(String name, PackageDecision.Enter entered, PackageContext context) throws IOException {
        PackageDefinition definition = entered.definition();
        this.entered = entered;
        this.wakeUp = context.wakeUp();
        this.supervisors = context.supervisors().apply(definition);
        // Start the stop supervisor before joining the election, because a claim includes the digest of the
        // supervisor's exit proof.
        var unused = supervisors.supervisor();
        this.guarded = context.leaderships()
                .participateGuarded(
                        PackageController.LEADERSHIP + name,
                        entered.options(),
                        this,
                        new LeadershipController.ExternalStop(
                                this::stoppedDigest,
                                context.guard(definition).leaseExtension(definition),
                                definition.freezes()));
    }

    @Override
    public synchronized void leadershipChanging(long newToken, Optional<LeaderRecord> newHolder) {
        token = newToken;
        holder = newHolder;
        wakeUp.run();
    }

    @Override
    public synchronized void changed(boolean leads, long newToken) {
        try {
            while (!leads && isInUse) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns the lease if this node holds it, and marks the lease as in use. A lease in use is not released until
     * {@link #settle} is called.
     */
    synchronized Optional<LocalNode.Lease> takeLease() {
        Optional<LeaderRecord> usable = hasLeft ? Optional.empty() : holder;
        isInUse |= usable.isPresent();
        return usable.map(each -> new LocalNode.Lease(token, each, left()));
    }

    /** Reports that the package is stopped, which allows the lease to be released. */
    synchronized void settle() {
        isInUse = false;
        notifyAll();
    }

    /** Returns how much longer this node is guaranteed to hold the package's lease. */
    Duration left() {
        return guarded.left();
    }

    String stoppedDigest() {
        return supervisors.last().exitProofDigest();
    }

    StopSupervisorClient supervisors() {
        return supervisors;
    }

    synchronized PackageDefinition definition() {
        return entered.definition();
    }

    /** Returns the definition and options with which this node joined the election; empty after {@link #leave}. */
    synchronized Optional<PackageDecision.Enter> entered() {
        return hasLeft ? Optional.empty() : Optional.of(entered);
    }

    void change(PackageDecision.Enter now) {
        guarded.change(now.options());
        synchronized (this) {
            entered = now;
        }
    }

    void resign(Duration pause) {
        guarded.resign(pause);
    }

    void leave() {
        synchronized (this) {
            hasLeft = true;
        }
        guarded.close();
    }
}
