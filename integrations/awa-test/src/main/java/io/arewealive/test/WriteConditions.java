package io.arewealive.test;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvWrite;
import java.util.Map;
import java.util.Optional;

/** Evaluates the conditions of one command against the current keys and leases. */
record WriteConditions(CommandId id, Map<String, KvEntry> entries, Leases leases) {

    private static final int MAX_LEASES = 10_000;

    /** Returns why a write, which is not a transaction, must be refused. */
    Optional<Outcome> check(KvWrite write) {
        if (write instanceof KvWrite.Put put) {
            boolean hasLease = put.lease() != 0 && put.lease() != KvWrite.NEW_LEASE;
            return checkKey(put).or(() -> hasLease ? checkLease(put.lease()) : Optional.empty());
        } else if (write instanceof KvWrite.OfKey ofKey) {
            return checkKey(ofKey);
        } else if (write instanceof KvWrite.OfLease ofLease) {
            return checkLease(ofLease.lease());
        }
        return leases.all().size() < MAX_LEASES
                ? Optional.empty()
                : refuse(Refusal.TOO_MANY_LEASES, 0, "there are already " + MAX_LEASES + " leases");
    }

    private Optional<Outcome> checkKey(KvWrite.OfKey write) {
        KvEntry entry = entries.get(write.key());
        if (entry == null) {
            return allowsMissingKey(write)
                    ? Optional.empty()
                    : refuse(Refusal.KEY_MISSING, 0, "there is no key " + write.key());
        }
        boolean comparesValue = write instanceof KvWrite.SetIf || write instanceof KvWrite.CompareAndSet;
        if (comparesValue && ((KvWrite.Put) write).value().equals(entry.value())) {
            return refuse(Refusal.ALREADY_SET, entry.revision(), entry.key() + " already has that value");
        }
        return matches(write, entry)
                ? Optional.empty()
                : refuse(Refusal.NO_MATCH, entry.revision(), entry.key() + " does not match the condition");
    }

    private static boolean allowsMissingKey(KvWrite.OfKey write) {
        return write instanceof KvWrite.Set
                || (write instanceof KvWrite.CompareAndSet swap
                        && swap.expected().isEmpty())
                || (write instanceof KvWrite.SetAtRevision set && set.revision() == 0)
                || (write instanceof KvWrite.RequireRevision required && required.revision() == 0);
    }

    private static boolean matches(KvWrite.OfKey write, KvEntry entry) {
        if (write instanceof KvWrite.SetIf set) {
            return set.operator().holds(entry.value(), set.operand());
        } else if (write instanceof KvWrite.CompareAndSet swap) {
            return swap.expected().equals(Optional.of(entry.value()));
        } else if (write instanceof KvWrite.SetAtRevision set) {
            return set.revision() == entry.revision();
        } else if (write instanceof KvWrite.UnsetAtRevision unset) {
            return unset.revision() == entry.revision();
        } else if (write instanceof KvWrite.RequireRevision required) {
            return required.revision() == entry.revision();
        }
        return true;
    }

    private Optional<Outcome> checkLease(long lease) {
        return leases.isActive(lease)
                ? Optional.empty()
                : refuse(Refusal.LEASE_GONE, 0, "lease " + lease + " does not exist or has ended");
    }

    private Optional<Outcome> refuse(Refusal reason, long revision, String message) {
        return Optional.of(new Outcome.Refused(id, reason, revision, message));
    }
}
