package io.arewealive.core.failover.leadership.rules;

import io.arewealive.failover.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The options that the application on this node has set for one leadership. */
final class LocalCandidate {

    static final Duration UNLIMITED = Duration.ofDays(365);
    private final String name;
    private boolean isEntered;
    private int priority;
    private boolean preempts;
    private String group = "";
    private boolean hasWork;
    private List<String> hooks = List.of();
    private boolean hasHadHooks;
    private boolean freezes;
    private boolean hasFixedLease;
    private Supplier<String> stopProofDigest = () -> "";
    private long externalStopNanos;
    private long handoverNanos;
    private Optional<Duration> stopTimeout = Optional.empty();
    private boolean hasOnlyHooks;

    LocalCandidate(String name) {
        this.name = name;
    }

    void enter(int newPriority, boolean preempt) {
        priority = newPriority;
        preempts = preempt;
        hasWork &= isEntered;
        hooks = isEntered ? hooks : List.of();
        hasOnlyHooks &= isEntered;
        stopTimeout = isEntered ? stopTimeout : Optional.empty();
        isEntered = true;
    }

    void withdraw() {
        isEntered = false;
    }

    void setGroup(String next) {
        group = next;
    }

    void setWork(boolean has) {
        hasWork = has;
    }

    void setHooks(List<String> names) {
        hooks = names;
        hasHadHooks |= !names.isEmpty();
    }

    void setFreezing(boolean next) {
        freezes = next;
    }

    void fixLease() {
        hasFixedLease = true;
    }

    void setStopTimeout(Duration time) {
        stopTimeout = Optional.of(time);
    }

    void setOnlyHooks(boolean only) {
        hasOnlyHooks = only;
    }

    void extendHandover(Duration time) {
        handoverNanos = Math.max(handoverNanos, time.toNanos());
    }

    void setExternalStop(Supplier<String> proofDigest, Duration stop) {
        stopProofDigest = proofDigest;
        externalStopNanos = stop.toNanos();
    }

    String name() {
        return name;
    }

    boolean isEntered() {
        return isEntered;
    }

    int priority() {
        return priority;
    }

    boolean preempts() {
        return preempts;
    }

    /** Returns the balancing group; empty for none. */
    String group() {
        return group;
    }

    /** Returns whether a task or a hook on this node needs the leadership. */
    boolean hasWork() {
        return hasWork;
    }

    boolean hasHadHooks() {
        return hasHadHooks;
    }

    List<String> hooks() {
        return hooks;
    }

    /** Returns whether the holder keeps the leadership without a quorum, until it is released or revoked. */
    boolean freezes() {
        return freezes;
    }

    boolean hasFixedLease() {
        return hasFixedLease;
    }

    /** Returns the time that another process needs to stop the work on this node. The lease is longer by this time. */
    long externalStopNanos() {
        return externalStopNanos;
    }

    /**
     * Returns the digest of the exit proof, the secret that proves that the work on this node has stopped. If an
     * external process stops the work, returns the digest for that process. Otherwise returns {@code ofProcess}, the
     * digest for this process.
     */
    String exitProofDigest(String ofProcess) {
        return externalStopNanos == 0 ? ofProcess : stopProofDigest.get();
    }

    /** Returns how long the lease is renewed after a resignation, while tasks, hooks and packages stop. */
    long resignationNanos() {
        Duration byDefault = hasOnlyHooks ? Leadership.DEFAULT_STOP_TIMEOUT : UNLIMITED;
        return Math.max(stopTimeout.orElse(byDefault).toNanos(), handoverNanos);
    }

    /** Returns how long this node keeps trying to renew the lease after a missed renewal, while its work stops. */
    long missedRenewalNanos() {
        return hasOnlyHooks ? 0 : stopTimeout.orElse(UNLIMITED).toNanos();
    }
}
