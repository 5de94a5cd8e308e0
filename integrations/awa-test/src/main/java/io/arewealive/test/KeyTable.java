package io.arewealive.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChange.Cause;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvListing;
import io.arewealive.kv.KvStats;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The keys and values of an in-memory node. Callers hold the node's monitor. */
final class KeyTable {

    /** The default of {@code awa.kv.max-bytes}. */
    private static final long MAX_BYTES = 16 << 20;

    private static final int BYTES_PER_KEY = 64;
    private static final String AUTHOR = "operator";

    private final NodeContext node;
    private final Leases leases;
    private final ChangeHistory history;
    private final TreeMap<String, KvEntry> entries = new TreeMap<>();
    private long bytes;

    KeyTable(NodeContext node, Leases leases, ChangeHistory history) {
        this.node = node;
        this.leases = leases;
        this.history = history;
    }

    Optional<KvEntry> find(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    KvListing list(String directory, String after, int limit) {
        String prefix = directory.isEmpty() ? "" : directory + "/";
        List<String> all = entries.tailMap(prefix).keySet().stream()
                .takeWhile(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()).replaceFirst("(?s)/.*", "/"))
                .distinct()
                .toList();
        List<String> rest =
                all.stream().filter(child -> child.compareTo(after) > 0).toList();
        return new KvListing(
                directory.isEmpty() || !all.isEmpty(),
                rest.subList(0, Math.min(limit, rest.size())),
                rest.size() > limit);
    }

    List<KvLease> leases() {
        return leases.all().stream()
                .map(lease -> new KvLease(
                        lease.number(),
                        lease.timeToLive(),
                        boundTo(lease.number()).size(),
                        lease.owner()))
                .toList();
    }

    KvStats stats() {
        return new KvStats(
                history.revision(),
                0,
                entries.size(),
                bytes,
                MAX_BYTES,
                leases.all().size(),
                node.lastToken());
    }

    /** Applies all writes, or none. */
    Outcome apply(CommandId id, List<KvWrite> writes) {
        var conditions = new WriteConditions(id, entries, leases);
        return writes.stream()
                .flatMap(write -> conditions.check(write).stream())
                .findFirst()
                .or(() -> checkSize(id, writes))
                .orElseGet(() -> execute(id, writes));
    }

    private Optional<Outcome> checkSize(CommandId id, List<KvWrite> writes) {
        long needed = bytes + writes.stream().mapToLong(this::growth).sum();
        return needed <= MAX_BYTES
                ? Optional.empty()
                : Optional.of(new Outcome.Refused(
                        id, Refusal.FULL, "the store would have " + needed + " bytes, and allows " + MAX_BYTES));
    }

    private long growth(KvWrite write) {
        if (write instanceof KvWrite.Put put) {
            return size(put.key(), Optional.of(put.value())) - size(put.key());
        }
        return isUnset(write) ? -size(((KvWrite.OfKey) write).key()) : 0;
    }

    private Outcome execute(CommandId id, List<KvWrite> writes) {
        long granted = 0;
        for (KvWrite write : writes) {
            if (write instanceof KvWrite.Grant grant) {
                granted = leases.grant(grant.timeToLive(), AUTHOR, lease -> removeKeys(lease, Cause.LEASE_EXPIRED));
            }
        }
        long used = 0;
        for (KvWrite write : writes) {
            used = execute(write, granted);
        }
        return new Outcome.Done(id, history.revision(), granted == 0 && writes.size() == 1 ? used : granted, false, 1);
    }

    /** Returns the lease that the write concerns; 0 if there is none. */
    private long execute(KvWrite write, long granted) {
        if (write instanceof KvWrite.Put put) {
            long lease = put.lease() == KvWrite.NEW_LEASE ? granted : put.lease();
            change(put.key(), Optional.of(put.value()), lease, Cause.SET);
            return lease;
        } else if (isUnset(write)) {
            find(((KvWrite.OfKey) write).key()).ifPresent(entry -> remove(entry, Cause.UNSET));
        } else if (write instanceof KvWrite.Renew renew) {
            leases.renew(renew.lease());
        } else if (write instanceof KvWrite.Revoke revoke) {
            leases.end(revoke.lease());
            removeKeys(revoke.lease(), Cause.LEASE_REVOKED);
        }
        return write instanceof KvWrite.OfLease ofLease ? ofLease.lease() : 0;
    }

    private void removeKeys(long lease, Cause cause) {
        boundTo(lease).forEach(entry -> remove(entry, cause));
    }

    private void remove(KvEntry entry, Cause cause) {
        change(entry.key(), Optional.empty(), entry.lease(), cause);
    }

    private void change(String key, Optional<KvValue> value, long lease, Cause cause) {
        long revision = history.revision() + 1;
        bytes += size(key, value) - size(key);
        value.ifPresentOrElse(
                present -> entries.put(key, new KvEntry(key, present, revision, lease)), () -> entries.remove(key));
        String author = cause == Cause.LEASE_EXPIRED ? "" : AUTHOR;
        history.add(new KvChange(revision, key, value, lease, cause, author, node.clock.instant()));
    }

    private List<KvEntry> boundTo(long lease) {
        return entries.values().stream().filter(entry -> entry.lease() == lease).toList();
    }

    private long size(String key) {
        return size(key, find(key).map(KvEntry::value));
    }

    private static long size(String key, Optional<KvValue> value) {
        return value.map(present -> BYTES_PER_KEY + key.getBytes(UTF_8).length + present.size())
                .orElse(0);
    }

    private static boolean isUnset(KvWrite write) {
        return write instanceof KvWrite.Unset || write instanceof KvWrite.UnsetAtRevision;
    }
}
