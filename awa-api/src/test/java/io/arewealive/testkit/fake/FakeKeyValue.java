package io.arewealive.testkit.fake;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.command.Outcome.Refused;
import io.arewealive.command.Refusal;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChange.Cause;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvListing;
import io.arewealive.kv.KvStats;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWatch;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** A key-value store in memory that behaves like a cluster with one node. */
public final class FakeKeyValue implements KeyValue {

    private final TreeMap<String, KvEntry> entries = new TreeMap<>();
    private final List<KvChange> changes = new ArrayList<>();
    private final Map<CommandId, Outcome> outcomes = new HashMap<>();
    private final Map<Long, KvLease> leases = new TreeMap<>();
    private final List<CommandId> attempts = new ArrayList<>();
    private final Supplier<String> author;
    private long lastLease;
    private long floor;
    private Optional<Function<CommandId, Outcome>> fixedOutcome = Optional.empty();
    private Optional<Reading<?>> reading = Optional.empty();

    public FakeKeyValue(Supplier<String> author) {
        this.author = author;
    }

    /** From now on, writes return this outcome and change nothing. */
    public void respondWith(Function<CommandId, Outcome> outcome) {
        synchronized (this) {
            fixedOutcome = Optional.of(outcome);
        }
    }

    /** From now on, linear reads return this result. */
    public void reading(Reading<?> result) {
        synchronized (this) {
            reading = Optional.of(result);
        }
    }

    /** Discards all changes up to this revision. */
    public void compactTo(long revision) {
        synchronized (this) {
            floor = revision;
        }
    }

    /** The command ids of all writes, in order. */
    public List<CommandId> attempts() {
        synchronized (this) {
            return List.copyOf(attempts);
        }
    }

    @Override
    public CommandId newCommandId() {
        return CommandId.madeAt(1);
    }

    @Override
    @SuppressWarnings("unchecked") // the test sets the result
    public Reading<Optional<KvEntry>> get(String key, Consistency consistency, Duration timeout) {
        KvKeys.requireKey(key);
        synchronized (this) {
            if (consistency == Consistency.LINEAR && reading.isPresent()) {
                return (Reading<Optional<KvEntry>>) reading.get();
            }
            return found(Optional.ofNullable(entries.get(key)), consistency);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // the test sets the result
    public Reading<KvListing> list(
            String directory, String after, int limit, Consistency consistency, Duration timeout) {
        String path = KvKeys.requireDirectory(directory);
        String prefix = path.isEmpty() ? "" : path + "/";
        synchronized (this) {
            if (consistency == Consistency.LINEAR && reading.isPresent()) {
                return (Reading<KvListing>) reading.get();
            }
            var children = new TreeSet<String>();
            for (String key : entries.keySet()) {
                if (key.startsWith(prefix)) {
                    int slash = key.indexOf('/', prefix.length());
                    children.add(key.substring(prefix.length(), slash < 0 ? key.length() : slash + 1));
                }
            }
            boolean exists = path.isEmpty() || !children.isEmpty();
            List<String> all = List.copyOf(after.isEmpty() ? children : children.tailSet(after, false));
            return found(
                    new KvListing(exists, all.subList(0, Math.min(limit, all.size())), all.size() > limit),
                    consistency);
        }
    }

    private <T> Reading<T> found(T value, Consistency consistency) {
        return new Reading.Found<>(
                value,
                changes.size(),
                consistency,
                consistency == Consistency.LINEAR ? Optional.of(Duration.ZERO) : Optional.of(Duration.ofMillis(1_500)));
    }

    @Override
    public Outcome write(CommandId id, KvWrite write, Duration timeout) {
        synchronized (this) {
            attempts.add(id);
            if (fixedOutcome.isPresent()) {
                return fixedOutcome.get().apply(id);
            }
            if (outcomes.get(id) instanceof Done done) {
                return new Done(id, done.number(), done.lease(), true, done.copies());
            }
            Outcome outcome = decide(id, write);
            outcomes.put(id, outcome);
            notifyAll();
            return outcome;
        }
    }

    private Outcome decide(CommandId id, KvWrite write) {
        if (write instanceof KvWrite.Set set) {
            return put(id, set.key(), set.value(), set.lease());
        }
        if (write instanceof KvWrite.SetIf set) {
            return onEntry(id, set.key(), current -> {
                if (current.value().equals(set.value())) {
                    return new Refused(
                            id, Refusal.ALREADY_SET, current.revision(), set.key() + " holds that value already");
                }
                return set.operator().holds(current.value(), set.operand())
                        ? put(id, set.key(), set.value(), set.lease())
                        : new Refused(
                                id,
                                Refusal.NO_MATCH,
                                current.revision(),
                                set.key() + " " + set.operator().sign() + " does not hold");
            });
        }
        if (write instanceof KvWrite.CompareAndSet set) {
            var current = Optional.ofNullable(entries.get(set.key()));
            if (current.map(KvEntry::value).equals(set.expected())) {
                return put(id, set.key(), set.value(), set.lease());
            }
            return current.<Outcome>map(entry ->
                            new Refused(id, Refusal.NO_MATCH, entry.revision(), set.key() + " holds another value"))
                    .orElseGet(() -> new Refused(id, Refusal.KEY_MISSING, set.key() + " is missing"));
        }
        if (write instanceof KvWrite.SetAtRevision set) {
            long revision = revision(set.key());
            return revision == set.revision()
                    ? put(id, set.key(), set.value(), set.lease())
                    : new Refused(id, Refusal.NO_MATCH, revision, set.key() + " is at revision " + revision);
        }
        if (write instanceof KvWrite.Unset unset) {
            return onEntry(id, unset.key(), current -> removed(id, current));
        }
        if (write instanceof KvWrite.UnsetAtRevision unset) {
            return onEntry(
                    id,
                    unset.key(),
                    current -> current.revision() == unset.revision()
                            ? removed(id, current)
                            : new Refused(
                                    id, Refusal.NO_MATCH, current.revision(), unset.key() + " is at another revision"));
        }
        if (write instanceof KvWrite.Grant grant) {
            long lease = ++lastLease;
            leases.put(lease, new KvLease(lease, grant.timeToLive(), 0, author.get()));
            return done(id, lease);
        }
        if (write instanceof KvWrite.Renew renew) {
            return onLease(id, renew.lease(), lease -> done(id, lease));
        }
        if (write instanceof KvWrite.Revoke revoke) {
            return onLease(id, revoke.lease(), lease -> {
                leases.remove(lease);
                List.copyOf(entries.values()).stream()
                        .filter(entry -> entry.lease() == lease)
                        .forEach(entry -> remove(entry, Cause.LEASE_REVOKED));
                return done(id, lease);
            });
        }
        throw new AssertionError("unhandled " + write);
    }

    private Outcome onEntry(CommandId id, String key, Function<KvEntry, Outcome> body) {
        var entry = entries.get(key);
        return entry == null ? new Refused(id, Refusal.KEY_MISSING, key + " is missing") : body.apply(entry);
    }

    private Outcome onLease(CommandId id, long lease, Function<Long, Outcome> body) {
        return leases.containsKey(lease)
                ? body.apply(lease)
                : new Refused(id, Refusal.LEASE_GONE, "there is no lease " + lease);
    }

    private Outcome put(CommandId id, String key, KvValue value, long lease) {
        if (lease != 0 && !leases.containsKey(lease)) {
            return new Refused(id, Refusal.LEASE_GONE, "there is no lease " + lease);
        }
        long revision = changes.size() + 1L;
        entries.put(key, new KvEntry(key, value, revision, lease));
        changes.add(new KvChange(revision, key, Optional.of(value), lease, Cause.SET, author.get(), FakeAwa.NOON));
        return done(id, lease);
    }

    private Outcome removed(CommandId id, KvEntry entry) {
        remove(entry, Cause.UNSET);
        return done(id, 0);
    }

    private void remove(KvEntry entry, Cause cause) {
        entries.remove(entry.key());
        changes.add(
                new KvChange(changes.size() + 1L, entry.key(), Optional.empty(), 0, cause, author.get(), FakeAwa.NOON));
    }

    private Outcome done(CommandId id, long lease) {
        return new Done(id, changes.size(), lease, false, 2);
    }

    private long revision(String key) {
        var entry = entries.get(key);
        return entry == null ? 0 : entry.revision();
    }

    @Override
    public KvChanges changes(String prefix, long revision, int limit, Duration wait) throws InterruptedException {
        long end = System.nanoTime() + wait.toNanos();
        synchronized (this) {
            while (changes.size() <= revision && end - System.nanoTime() > 0) {
                wait(Math.max(1, (end - System.nanoTime()) / 1_000_000));
            }
            if (revision < floor) {
                return new KvChanges.Compacted(changes.size(), floor);
            }
            List<KvChange> some = changes.stream()
                    .skip(revision)
                    .filter(change -> change.key().startsWith(prefix))
                    .limit(limit)
                    .toList();
            long to = some.size() == limit ? some.get(limit - 1).revision() : changes.size();
            return new KvChanges.Changes(Math.max(to, revision), some);
        }
    }

    @Override
    public KvWatch watch(String prefix, long revision, KvListener listener) {
        throw new UnsupportedOperationException("the faces poll");
    }

    @Override
    public List<KvLease> leases() {
        synchronized (this) {
            return leases.values().stream()
                    .map(lease -> new KvLease(
                            lease.lease(),
                            lease.timeToLive(),
                            (int) entries.values().stream()
                                    .filter(entry -> entry.lease() == lease.lease())
                                    .count(),
                            lease.owner()))
                    .toList();
        }
    }

    @Override
    public KvStats stats() {
        synchronized (this) {
            long bytes = entries.values().stream()
                    .mapToLong(entry -> entry.key().length() + entry.value().size() + 64)
                    .sum();
            return new KvStats(changes.size(), floor, entries.size(), bytes, 16 << 20, leases.size(), lastLease);
        }
    }
}
