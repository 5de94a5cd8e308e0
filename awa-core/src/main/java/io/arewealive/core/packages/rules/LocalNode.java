package io.arewealive.core.packages.rules;

import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.HostGuard;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.Presence;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** What the rules of a package know about their own node, beyond the records. No method waits or has an effect. */
public interface LocalNode {

    /**
     * The leadership of the package, while this node has it.
     *
     * @param left for how long it is certain
     */
    record Lease(long token, LeaderRecord holder, Duration left) {}

    /** Returns with what this node has joined the election; empty if it has not, or has withdrawn. */
    Optional<PackageDecision.Enter> candidacy();

    Optional<Lease> lease();

    /** Returns the time until the lease with this token may expire, also while its leadership is being handed over; zero if it may have. */
    Duration leaseRemaining(long token);

    /** Returns the unit that systemd is still stopping for the current run, unless an operator has set a limit for that. */
    Optional<String> stoppingUnit();

    /** Returns whether the control on this node has a fence command. Every script counts as having one. */
    boolean hasFence();

    /** Returns what guards a run on this node. */
    HostGuard guard(PackageDefinition definition);

    /** Returns how long the fence agent of a node may take. */
    Duration agentLimit(String node);

    /** Returns why the control script on this node cannot be used, if it has one. */
    Optional<String> defect();

    HostFacts facts();

    /** Returns the {@link Presence.Run#stoppedDigest} of the current stop supervisor. */
    String stoppedDigest();

    /** Returns the {@link Presence.Run#failureDigest} of the next run. No two runs have the same. */
    String failureDigest();

    /** Returns when the stop supervisor has stopped the last run, if it has. */
    OptionalLong stoppedNanos();

    /** Returns whether a stop supervisor has sent the secret with this digest. */
    boolean hasReceived(String digest);

    /** Returns whether the stop supervisor of an earlier start of this node is still at work. */
    boolean hasPreviousSupervisor();

    /** Returns whether the permission of the current stop supervisor has expired, so that no package can start until it is replaced. */
    boolean hasExpiredSupervisor();

    /** Returns whether this is an incarnation of this data directory. After a restore, other directories have had the same node id. */
    boolean isOwnIncarnation(long incarnation);

    /** Returns whether this node has begun a run of another package, and has not ended it. */
    boolean runs(String otherPackage);

    boolean isClosing();
}
