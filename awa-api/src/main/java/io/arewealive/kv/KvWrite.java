package io.arewealive.kv;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A write to the key-value store. Values can be bound to a lease by its number; 0 means no lease. */
public sealed interface KvWrite {

    /** Refers to the lease that is granted in the same {@link All}. */
    long NEW_LEASE = Long.MIN_VALUE;

    /** A write that concerns a key. */
    sealed interface OfKey extends KvWrite {
        /** Returns the key. */
        String key();
    }

    /** A write that sets a key. */
    sealed interface Put extends OfKey {
        /** Returns the new value. */
        KvValue value();

        /** Returns the lease that the value is bound to; 0 for none. */
        long lease();
    }

    /** A write that concerns an existing lease. */
    sealed interface OfLease extends KvWrite {
        /** Returns the number of the lease. */
        long lease();
    }

    /** The minimum time to live of a lease. */
    Duration MIN_LEASE = Duration.ofSeconds(1);

    /** The maximum time to live of a lease that every version of AWA grants. */
    Duration MAX_LEASE = Duration.ofHours(24);

    /**
     * The maximum time to live of a lease or lock, 100 years. One above {@link #MAX_LEASE} is refused until all nodes
     * support it.
     */
    Duration MAX_LONG_LEASE = Duration.ofDays(36_525);

    /** Sets a key unconditionally. */
    record Set(String key, KvValue value, long lease) implements Put {
        public Set {
            KvKeys.requireKey(key);
            requireLease(lease);
        }
    }

    /**
     * Sets a key if comparing its current value with the operand yields true. There are separate outcomes for a missing
     * key and for a key that already has the new value.
     */
    record SetIf(String key, Operator operator, KvValue operand, KvValue value, long lease) implements Put {
        /** Also checks that the operand is a number if the operator requires one. */
        public SetIf {
            KvKeys.requireKey(key);
            requireLease(lease);
            if (operator.numbersOnly() && Operator.number(operand).isEmpty()) {
                throw new IllegalArgumentException(operator.sign()
                        + " compares numbers, but the operand is not a number; use = != < <= > >= to compare text");
            }
        }
    }

    /**
     * Sets a key if its current value consists of exactly these bytes, or if the key is missing and {@code expected} is
     * empty.
     */
    record CompareAndSet(String key, Optional<KvValue> expected, KvValue value, long lease) implements Put {
        public CompareAndSet {
            KvKeys.requireKey(key);
            requireLease(lease);
        }
    }

    /** Sets a key if it was last written at this revision, or is missing if the revision is 0. */
    record SetAtRevision(String key, long revision, KvValue value, long lease) implements Put {
        public SetAtRevision {
            KvKeys.requireKey(key);
            requireRevision(revision);
            requireLease(lease);
        }
    }

    /** Removes a key, and with it directories that become empty. */
    record Unset(String key) implements OfKey {
        public Unset {
            KvKeys.requireKey(key);
        }
    }

    /** Removes a key if it was last written at this revision. */
    record UnsetAtRevision(String key, long revision) implements OfKey {
        public UnsetAtRevision {
            KvKeys.requireKey(key);
            requireRevision(revision);
        }
    }

    /**
     * Grants a lease. Keys that are bound to it are removed unless it is renewed within this time.
     *
     * <p>The number of the lease is also a fencing token: it is greater than every earlier lease number, even after
     * {@code awa recover --force} and {@code awa restore}.
     */
    record Grant(Duration timeToLive) implements KvWrite {
        public Grant {
            if (timeToLive.compareTo(MIN_LEASE) < 0 || timeToLive.compareTo(MAX_LONG_LEASE) > 0) {
                throw new IllegalArgumentException(
                        "a lease of " + timeToLive.toString().substring(2).toLowerCase(Locale.ROOT)
                                + " must lie between 1 s and 100 years");
            }
        }
    }

    /** Renews a lease for its full time to live. The holder must count this time from when it sent the request. */
    record Renew(long lease) implements OfLease {
        public Renew {
            requireGranted(lease);
        }
    }

    /** Revokes a lease and removes the keys that are bound to it. */
    record Revoke(long lease) implements OfLease {
        public Revoke {
            requireGranted(lease);
        }
    }

    /** Changes nothing, but makes an {@link All} fail unless this lease is active. */
    record RequireLease(long lease) implements OfLease {
        public RequireLease {
            requireGranted(lease);
        }
    }

    /**
     * Changes nothing, but makes an {@link All} fail unless the key was last written at this revision, or is missing if
     * the revision is 0.
     */
    record RequireRevision(String key, long revision) implements OfKey {
        public RequireRevision {
            KvKeys.requireKey(key);
            requireRevision(revision);
        }
    }

    /**
     * A transaction: either all of its writes are applied or none.
     *
     * <p>All conditions are evaluated against the state before the first write; therefore no key and no lease may occur twice. A
     * transaction can grant at most one lease, and {@link #NEW_LEASE} binds values to it.
     *
     * <pre>{@code
     * new KvWrite.All(List.of(
     *         new KvWrite.Grant(Duration.ofSeconds(3)),
     *         new KvWrite.SetAtRevision("jobs/nightly/owner", 0, me, KvWrite.NEW_LEASE),
     *         new KvWrite.Set("jobs/nightly/since", now, 0)));
     * }</pre>
     */
    record All(List<KvWrite> writes) implements KvWrite {

        /** The maximum number of writes in a transaction. */
        public static final int MAX_WRITES = 1_000;

        /** Copies the list, and checks that no two writes concern the same key or lease. */
        public All {
            writes = List.copyOf(writes);
            if (writes.isEmpty() || writes.size() > MAX_WRITES) {
                throw new IllegalArgumentException(
                        writes.size() + " writes in a transaction; there must be 1 to " + MAX_WRITES);
            }
            var subjects = new HashSet<Object>();
            boolean needsGrant = false;
            for (KvWrite write : writes) {
                if (write instanceof All) {
                    throw new IllegalArgumentException(
                            "a transaction must not contain another one; combine their writes in one list");
                }
                if (!subjects.add(
                        write instanceof OfKey ofKey
                                ? ofKey.key()
                                : write instanceof OfLease ofLease ? ofLease.lease() : NEW_LEASE)) {
                    throw new IllegalArgumentException(
                            "two writes of a transaction affect " + subject(write) + "; only one is allowed");
                }
                needsGrant |= write instanceof Put put && put.lease() == NEW_LEASE;
            }
            if (needsGrant && !subjects.contains(NEW_LEASE)) {
                throw new IllegalArgumentException("a value is bound to a new lease, but the transaction grants none");
            }
        }

        private static String subject(KvWrite write) {
            if (write instanceof OfKey ofKey) {
                return "the key " + ofKey.key();
            }
            return write instanceof OfLease ofLease ? "lease " + ofLease.lease() : "a new lease";
        }
    }

    private static void requireLease(long lease) {
        if (lease < 0 && lease != NEW_LEASE) {
            throw new IllegalArgumentException("lease " + lease + " is negative; use 0 for no lease");
        }
    }

    private static void requireGranted(long lease) {
        if (lease <= 0) {
            throw new IllegalArgumentException("lease " + lease + " does not exist; the numbers of leases start at 1");
        }
    }

    private static void requireRevision(long revision) {
        if (revision < 0) {
            throw new IllegalArgumentException(
                    "revision " + revision + " is negative; 0 means that the key is missing");
        }
    }
}
