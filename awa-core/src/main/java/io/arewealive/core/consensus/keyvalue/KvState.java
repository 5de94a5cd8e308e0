package io.arewealive.core.consensus.keyvalue;

import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.AuthorCodec;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.CommandResult.Code;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChange.Cause;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvListing;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated keys, values and leases. Deterministic: the same writes in the same order result in the same state and
 * the same results on every node. Written by the loop only; read by any thread.
 *
 * <p>The messages of refused writes are part of the replicated state, so all versions must create the same ones.
 */
public final class KvState implements KvView {

    /** Maximum number of active leases. */
    public static final int MAX_LEASES = 10_000;

    /** The directory below {@code awa/} that records the holder of each leadership. */
    public static final String LEADERSHIPS = "leadership/";

    /** The directory below {@code awa/} that records the holder of each lock. */
    public static final String LOCKS = "lock/";

    /** The directory below {@code awa/} that records the wall-clock time at which each lock expires. */
    public static final String LOCK_ENDS = "lock-end/";

    /** The directory below {@code awa/} that records the callers that are waiting for locks. */
    public static final String LOCK_WAITERS = "lock-waiter/";

    /** Maximum size of the keys below {@code awa/}, in bytes. Sufficient for thousands of small records. */
    public static final long MAX_OWN_BYTES = 8 << 20;

    /** The approximate overhead of each key beyond its name and value, in bytes. */
    static final int OVERHEAD = 64;

    /** The exact overhead of each key in a snapshot, beyond its name and value, in bytes. */
    private static final int SNAPSHOT_OVERHEAD = 2 * Integer.BYTES + 2 * Long.BYTES;

    /**
     * An upper bound on the number of lease grants that can be lost when a cluster continues from an older copy of its
     * state.
     */
    public static final long MAX_LOST_GRANTS = 1L << 30;

    private static final int MAX_KEYS = 10_000_000;

    private final ConcurrentSkipListMap<String, KvEntry> keys = new ConcurrentSkipListMap<>();
    private final ConcurrentSkipListMap<Long, Lease> leases = new ConcurrentSkipListMap<>();
    private final KeyDirectories directories = new KeyDirectories(keys);
    private volatile Totals totals = Totals.NONE;

    @Override
    public Optional<KvEntry> find(String key) {
        return Optional.ofNullable(keys.get(key));
    }

    @Override
    public KvListing list(String directory, String after, int limit) {
        return directories.list(directory, after, limit);
    }

    @Override
    public List<KvEntry> withPrefix(String prefix) {
        return directories.withPrefix(prefix);
    }

    @Override
    public List<KvLease> leases(int limit) {
        return leases.values().stream()
                .limit(limit)
                .map(lease ->
                        new KvLease(lease.number, Duration.ofMillis(lease.millis), lease.keys.size(), lease.owner))
                .toList();
    }

    @Override
    public Totals totals() {
        return totals;
    }

    /** Applies a write completely, or not at all if one of its conditions is not met. */
    public CommandResult apply(KvWrite write, WriteContext context) {
        if (write instanceof KvWrite.Put put && put.lease() == KvWrite.NEW_LEASE) {
            return CommandResult.not(
                    Code.LEASE_GONE, totals.revision(), "a new lease is granted only by a write of many");
        }
        List<KvWrite> writes = write instanceof KvWrite.All all ? all.writes() : List.of(write);
        long maxGrowth = 0;
        for (KvWrite each : writes) {
            Optional<CommandResult> refusal = objection(each);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            maxGrowth += each instanceof KvWrite.Put put
                    ? OVERHEAD + KvKeys.MAX_BYTES + put.value().size()
                    : 0;
        }
        boolean fits =
                totals.bytes() + maxGrowth <= context.maxBytes() && totals.ownBytes() + maxGrowth <= MAX_OWN_BYTES;
        return fits
                ? execute(writes, context)
                : refuseExceededSize(writes, context).orElseGet(() -> execute(writes, context));
    }

    private CommandResult execute(List<KvWrite> writes, WriteContext context) {
        long granted = 0;
        long lease = 0;
        // Grant leases first, because a key may be bound to a lease that is granted later in the list.
        for (KvWrite write : writes) {
            if (write instanceof KvWrite.Grant grant) {
                granted = grant(grant.timeToLive(), context);
                lease = granted;
            }
        }
        for (KvWrite write : writes) {
            if (write instanceof KvWrite.Put put) {
                long holder = put.lease() == KvWrite.NEW_LEASE ? granted : put.lease();
                put(put.key(), put.value(), holder, context);
                lease = writes.size() == 1 ? holder : lease;
            } else if (write instanceof KvWrite.Unset || write instanceof KvWrite.UnsetAtRevision) {
                delete(((KvWrite.OfKey) write).key(), Cause.UNSET, context);
            } else if (write instanceof KvWrite.OfLease ofLease) {
                applyToLease(ofLease, context);
                lease = writes.size() == 1 ? ofLease.lease() : lease;
            }
        }
        return new CommandResult(Code.DONE, totals.revision(), lease, "");
    }

    private void applyToLease(KvWrite.OfLease write, WriteContext context) {
        if (write instanceof KvWrite.Renew renew) {
            Optional.ofNullable(leases.get(renew.lease())).ifPresent(Lease::renew);
            context.leases().accept(renew.lease());
        } else if (write instanceof KvWrite.Revoke revoke) {
            endLease(revoke.lease(), Cause.LEASE_REVOKED, context);
        }
    }

    /** Returns a refusal if a condition of the write is not met. The size limit of the store is checked separately. */
    private Optional<CommandResult> objection(KvWrite write) {
        if (write instanceof KvWrite.Put put) {
            return condition(put).or(() -> refuseMissingLease(put.lease()));
        } else if (write instanceof KvWrite.Unset unset) {
            return refuseMissingKey(unset.key());
        } else if (write instanceof KvWrite.UnsetAtRevision at) {
            return refuseMissingKey(at.key()).or(() -> refuseOtherRevision(at.key(), at.revision()));
        } else if (write instanceof KvWrite.RequireRevision at) {
            return refuseOtherRevision(at.key(), at.revision());
        } else if (write instanceof KvWrite.OfLease ofLease) {
            return refuseMissingLease(ofLease.lease());
        } else if (write instanceof KvWrite.Grant) {
            return leases.size() < MAX_LEASES
                    ? Optional.empty()
                    : Optional.of(CommandResult.not(
                            Code.TOO_MANY_LEASES,
                            totals.revision(),
                            MAX_LEASES
                                    + " leases stand already; give up those that nobody needs (awa kv lease revoke)"));
        }
        throw new AssertionError("unhandled " + write);
    }

    private Optional<CommandResult> condition(KvWrite.Put put) {
        if (put instanceof KvWrite.SetIf setIf) {
            return setIf(setIf);
        } else if (put instanceof KvWrite.CompareAndSet cas) {
            return compareAndSet(cas);
        }
        return put instanceof KvWrite.SetAtRevision at
                ? refuseOtherRevision(at.key(), at.revision())
                : Optional.empty();
    }

    private Optional<CommandResult> setIf(KvWrite.SetIf wanted) {
        KvEntry entry = keys.get(wanted.key());
        if (entry == null) {
            return refuseMissingKey(wanted.key());
        }
        if (entry.value().equals(wanted.value())) {
            return alreadySet(entry);
        }
        return wanted.operator().holds(entry.value(), wanted.operand())
                ? Optional.empty()
                : noMatch(
                        entry,
                        "what " + wanted.key() + " holds is not "
                                + wanted.operator().sign() + " what was given");
    }

    private Optional<CommandResult> compareAndSet(KvWrite.CompareAndSet wanted) {
        KvEntry entry = keys.get(wanted.key());
        if (entry == null) {
            return wanted.expected().isPresent() ? refuseMissingKey(wanted.key()) : Optional.empty();
        }
        if (entry.value().equals(wanted.value())) {
            return alreadySet(entry);
        }
        if (wanted.expected().equals(Optional.of(entry.value()))) {
            return Optional.empty();
        }
        return noMatch(
                entry,
                wanted.expected().isPresent()
                        ? wanted.key() + " holds another value than was expected"
                        : wanted.key() + " is there already");
    }

    private static Optional<CommandResult> alreadySet(KvEntry entry) {
        return Optional.of(
                CommandResult.not(Code.ALREADY_SET, entry.revision(), entry.key() + " holds that value already"));
    }

    private static Optional<CommandResult> noMatch(KvEntry entry, String message) {
        return Optional.of(CommandResult.not(Code.NO_MATCH, entry.revision(), message));
    }

    /** Returns a refusal if the key's revision differs from the given one. Revision 0 matches a missing key. */
    private Optional<CommandResult> refuseOtherRevision(String key, long revision) {
        KvEntry entry = keys.get(key);
        if (entry == null) {
            return revision == 0 ? Optional.empty() : refuseMissingKey(key);
        }
        return entry.revision() == revision
                ? Optional.empty()
                : noMatch(entry, key + " is at revision " + entry.revision() + ", expected was " + revision);
    }

    private Optional<CommandResult> refuseMissingKey(String key) {
        return keys.containsKey(key)
                ? Optional.empty()
                : Optional.of(CommandResult.not(Code.KEY_MISSING, 0, "there is no key " + key));
    }

    /** Returns a refusal if the lease does not exist. */
    private Optional<CommandResult> refuseMissingLease(long lease) {
        return lease == 0 || lease == KvWrite.NEW_LEASE || leases.containsKey(lease)
                ? Optional.empty()
                : Optional.of(leaseGone(lease));
    }

    /**
     * Returns a refusal if the store would exceed its maximum size. The keys below {@code awa/} have a limit of their
     * own, so that applications cannot use up their space.
     */
    private Optional<CommandResult> refuseExceededSize(List<KvWrite> writes, WriteContext context) {
        long bytes = totals.bytes();
        long ownBytes = totals.ownBytes();
        for (KvWrite write : writes) {
            if (write instanceof KvWrite.OfKey ofKey) {
                long growth = growth(ofKey);
                bytes += KvKeys.isOwn(ofKey.key()) ? 0 : growth;
                ownBytes += KvKeys.isOwn(ofKey.key()) ? growth : 0;
            }
        }
        if (bytes > context.maxBytes() && bytes > totals.bytes()) {
            return Optional.of(CommandResult.not(
                    Code.FULL,
                    totals.revision(),
                    "the store has " + totals.bytes() + " bytes and would have " + bytes + "; awa.kv.max-bytes allows "
                            + context.maxBytes() + ": remove keys, or raise it with awa config set"));
        }
        return ownBytes > MAX_OWN_BYTES && ownBytes > totals.ownBytes()
                ? Optional.of(CommandResult.not(
                        Code.FULL,
                        totals.revision(),
                        "what lies below " + KvKeys.OWN + " has " + totals.ownBytes() + " bytes and would have "
                                + ownBytes
                                + "; " + MAX_OWN_BYTES + " are allowed: see what needs them with awa kv list "
                                + KvKeys.OWN))
                : Optional.empty();
    }

    private long growth(KvWrite.OfKey write) {
        KvEntry before = keys.get(write.key());
        long size = before == null ? 0 : size(write.key(), before.value());
        if (write instanceof KvWrite.Put put) {
            return size(put.key(), put.value()) - size;
        }
        return write instanceof KvWrite.RequireRevision ? 0 : -size;
    }

    private void put(String key, KvValue value, long lease, WriteContext context) {
        long revision = totals.revision() + 1;
        KvEntry before = keys.put(key, new KvEntry(key, value, revision, lease));
        unbind(key, before);
        Lease holder = leases.get(lease);
        if (holder != null) {
            holder.keys.add(key);
        }
        totals = totals.withChange(
                key,
                before == null ? 1 : 0,
                before == null
                        ? size(key, value)
                        : value.size() - before.value().size());
        context.changes()
                .accept(new KvChange(
                        revision,
                        key,
                        Optional.of(value),
                        lease,
                        Cause.SET,
                        context.author(),
                        Instant.ofEpochMilli(context.timeMillis())));
    }

    private void delete(String key, Cause cause, WriteContext context) {
        KvEntry before = keys.remove(key);
        if (before == null) {
            return;
        }
        unbind(key, before);
        totals = totals.withChange(key, -1, -size(key, before.value()));
        context.changes()
                .accept(new KvChange(
                        totals.revision(),
                        key,
                        Optional.empty(),
                        before.lease(),
                        cause,
                        context.author(),
                        Instant.ofEpochMilli(context.timeMillis())));
    }

    private void unbind(String key, @Nullable KvEntry before) {
        if (before != null && before.lease() != 0) {
            Lease holder = leases.get(before.lease());
            if (holder != null) {
                holder.keys.remove(key);
            }
        }
    }

    private long grant(Duration timeToLive, WriteContext context) {
        long number = totals.lastLease() + 1;
        leases.put(number, new Lease(number, timeToLive.toMillis(), context.author(), 0));
        updateLeaseCount(number);
        context.leases().accept(number);
        return number;
    }

    private void updateLeaseCount(long lastLease) {
        totals = totals.withLeases(leases.size(), lastLease);
    }

    /** Renews the lease of a key with a different duration and rewrites the key, if the key has the given revision. */
    public CommandResult changeLease(String key, long revision, long millis, WriteContext context) {
        KvEntry entry = keys.get(key);
        Lease lease = entry == null ? null : leases.get(entry.lease());
        if (entry == null || lease == null || entry.revision() != revision) {
            return CommandResult.not(Code.NO_MATCH, 0, key + " has no lease at revision " + revision);
        }
        lease.millis = millis;
        return execute(
                List.of(new KvWrite.Set(key, entry.value(), lease.number), new KvWrite.Renew(lease.number)), context);
    }

    /** Expires a lease that was not renewed in time, unless it has been renewed meanwhile. */
    public CommandResult expire(long number, long renewals, WriteContext context) {
        Lease lease = leases.get(number);
        return lease == null || lease.renewals() != renewals
                ? leaseGone(number)
                : endLease(number, Cause.LEASE_EXPIRED, context);
    }

    private CommandResult endLease(long number, Cause cause, WriteContext context) {
        Lease lease = leases.remove(number);
        if (lease == null) {
            return leaseGone(number);
        }
        List.copyOf(lease.keys).forEach(key -> delete(key, cause, context));
        updateLeaseCount(totals.lastLease());
        return new CommandResult(Code.DONE, totals.revision(), number, "");
    }

    private CommandResult leaseGone(long number) {
        return CommandResult.not(
                Code.LEASE_GONE,
                totals.revision(),
                "there is no lease " + number + ", or no longer; ask for a new one (awa kv lease grant)");
    }

    /**
     * Returns the current term of a lease, from which the leader calculates its expiry; empty if the lease does not
     * exist.
     */
    public Optional<Term> term(long number) {
        return Optional.ofNullable(leases.get(number)).map(lease -> new Term(number, lease.millis, lease.renewals()));
    }

    /** Returns true if a leadership's holder record is bound to the given lease. */
    public boolean holdsLeadership(long number) {
        return findBound(number, KvKeys.OWN + LEADERSHIPS).isPresent();
    }

    /**
     * Returns the name of the lock that is bound to the given lease. The name may be invalid if an operator wrote the
     * key.
     */
    public Optional<String> findLock(long number) {
        return findBound(number, KvKeys.OWN + LOCKS);
    }

    private Optional<String> findBound(long number, String prefix) {
        return Optional.ofNullable(leases.get(number))
                .map(lease -> lease.keys.ceiling(prefix))
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()));
    }

    /** Returns the current terms of all leases. */
    public List<Term> terms() {
        return leases.values().stream()
                .map(lease -> new Term(lease.number, lease.millis, lease.renewals()))
                .toList();
    }

    /**
     * The period from the grant or latest renewal of a lease until its expiry.
     *
     * @param lease number of the lease
     * @param millis duration of the period
     * @param renewals how often the lease has been renewed so far
     */
    public record Term(long lease, long millis, long renewals) {}

    /** Makes all future fencing tokens greater than the given token. */
    public void startTokensAfter(long token) {
        updateLeaseCount(Math.max(totals.lastLease(), token));
    }

    /**
     * Makes future fencing tokens greater than any token that may have been granted. Called when the cluster continues
     * from a copy of the state that may lack the latest grants.
     *
     * @param floor future tokens are also greater than this value
     */
    public void raiseTokens(long floor) {
        updateLeaseCount(Math.max(totals.lastLease() + MAX_LOST_GRANTS, floor));
    }

    /**
     * Revokes all leases and deletes the keys bound to them. Future fencing tokens are greater than any that may have
     * been granted.
     *
     * @param floor future tokens are also greater than this
     */
    public void endLeases(long floor, WriteContext context) {
        List.copyOf(leases.keySet()).forEach(lease -> endLease(lease, Cause.LEASE_REVOKED, context));
        raiseTokens(floor);
    }

    private static long size(String key, KvValue value) {
        return OVERHEAD + (long) key.getBytes(StandardCharsets.UTF_8).length + value.size();
    }

    /** Writes the whole state to a snapshot. */
    public void write(WireWriter out) {
        capture().accept(out);
    }

    /** Captures the current state, and returns a function that writes the captured state later, on any thread. */
    public Consumer<WireWriter> capture() {
        Totals now = totals;
        List<CapturedLease> terms = leases.values().stream()
                .map(lease -> new CapturedLease(lease.number, lease.millis, lease.renewals(), lease.owner))
                .toList();
        KvEntry[] entries = keys.values().toArray(new KvEntry[0]);
        return out -> write(out, now, terms, entries);
    }

    private record CapturedLease(long number, long millis, long renewals, String owner) {}

    private static void write(WireWriter out, Totals now, List<CapturedLease> terms, KvEntry... entries) {
        out.i64(now.revision()).i64(now.lastLease());
        out.list(
                terms,
                (w, lease) -> w.i64(lease.number)
                        .i64(lease.millis)
                        .i64(lease.renewals())
                        .text(lease.owner));
        out.i32(entries.length)
                .room(now.bytes() + now.ownBytes() - (long) (OVERHEAD - SNAPSHOT_OVERHEAD) * entries.length);
        for (KvEntry entry : entries) {
            out.text(entry.key()).i64(entry.revision()).i64(entry.lease());
            KvCodec.writeValue(out, entry.value());
        }
    }

    /** Reads the whole state from a snapshot. */
    public static KvState read(WireReader in) {
        var state = new KvState();
        long revision = in.i64();
        long lastLease = in.i64();
        in.list(MAX_LEASES, r -> {
                    long number = r.i64();
                    long millis = r.i64();
                    long renewals = r.i64();
                    return new Lease(number, millis, AuthorCodec.read(r), renewals);
                })
                .forEach(lease -> state.leases.put(lease.number, lease));
        int count = in.count(MAX_KEYS);
        long bytes = 0;
        long ownBytes = 0;
        Deque<KvEntry> descending = new ArrayDeque<>();
        for (int i = 0; i < count; i++) {
            String key = in.text(KvKeys.MAX_BYTES);
            long written = in.i64();
            long lease = in.i64();
            var entry = new KvEntry(key, KvCodec.readValue(in), written, lease);
            descending.push(entry);
            bytes += KvKeys.isOwn(key) ? 0 : size(key, entry.value());
            ownBytes += KvKeys.isOwn(key) ? size(key, entry.value()) : 0;
            Lease holder = state.leases.get(lease);
            if (holder != null) {
                holder.keys.add(key);
            }
        }
        // Insert in descending order, because a skip list needs the fewest comparisons to insert a key at its front.
        descending.forEach(entry -> state.keys.put(entry.key(), entry));
        state.totals = new Totals(revision, count, bytes, ownBytes, state.leases.size(), lastLease);
        return state;
    }
}
