package io.arewealive.core.packages.rules;

import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.HostGuard;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.Presence;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The local state that the rules of a package need in addition to the records. No method blocks or has side effects.
 */
public interface LocalNode {

    /**
     * The package's leadership, while this node holds it.
     *
     * @param left how much longer the leadership is guaranteed
     */
    record Lease(long token, LeaderRecord holder, Duration left) {}

    /**
     * Returns the definition and options with which this node joined the election; empty if it has not joined, or has
     * withdrawn.
     */
    Optional<PackageDecision.Enter> candidacy();

    Optional<Lease> lease();

    /**
     * Returns the time until the lease with this token may expire; zero if it may already have expired. Also works
     * while the leadership is being handed over.
     */
    Duration leaseRemaining(long token);

    /**
     * Returns the unit that systemd is still stopping for the current run, unless an operator has set a stop timeout
     * for that unit.
     */
    Optional<String> stoppingUnit();

    /** Returns whether the control on this node has a fence command. Every script counts as having one. */
    boolean hasFence();

    /** Returns whether the package's resources on this node use block storage. */
    boolean usesBlockStorage();

    /** Returns the guard that a run with this definition would have on this node. */
    HostGuard guard(PackageDefinition definition);

    /** Returns how long the fence agent of a node may take. */
    Duration agentLimit(String node);

    /** Returns how long after the expiry of a lost host's lease a fence agent may power the host off. */
    Duration fenceDelay();

    /** Returns why the control script on this node cannot be used; empty if it is usable or the node has none. */
    Optional<String> defect();

    HostFacts facts();

    /** Returns the {@link Presence.Run#stoppedDigest} of the current stop supervisor. */
    String stoppedDigest();

    /** Returns the {@link Presence.Run#failureDigest} of the next run. Each run has a different digest. */
    String failureDigest();

    /** Returns when the stop supervisor stopped the last run; empty if it has not. */
    OptionalLong stoppedNanos();

    /** Returns whether a stop supervisor has sent the secret with this digest. */
    boolean hasReceived(String digest);

    /** Returns true if the stop supervisor of this node's previous process is still running. */
    boolean hasPreviousSupervisor();

    /**
     * Returns true if the current stop supervisor's permission has expired. No package can start until the supervisor
     * is replaced.
     */
    boolean hasExpiredSupervisor();

    /**
     * Returns true if the incarnation was started from this node's data directory. The node id alone does not tell,
     * because after a restore, other data directories have used the same node id.
     */
    boolean isOwnIncarnation(long incarnation);

    /** Returns true if this node has begun a run of the given package, and that run has not ended. */
    boolean runs(String otherPackage);

    boolean isClosing();
}
