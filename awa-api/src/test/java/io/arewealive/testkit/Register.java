package io.arewealive.testkit;

import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.util.Optional;

/**
 * The state of one key when its operations run one after the other. This is the sequential specification that histories are checked
 * against.
 *
 * @param value the value; empty if the key is missing
 * @param revision the revision that wrote the value, or a lower bound of it
 * @param exact whether {@code revision} is exact rather than a lower bound
 */
record Register(Optional<KvValue> value, long revision, boolean exact) {

    /** A key that was never written. */
    static final Register MISSING = new Register(Optional.empty(), 0, true);

    /**
     * Returns the state after an operation, or empty if the operation cannot have this response in this state. An operation with unknown
     * outcome takes effect here; the search may also leave it for later.
     */
    Optional<Register> after(Ask ask, Answer answer) {
        if (answer instanceof Answer.ReadResult read) {
            return after(read);
        }
        KvWrite write = ((Ask.Write) ask).write();
        if (answer instanceof Answer.Done done) {
            return mayApply(write) && done.revision() > revision
                    ? Optional.of(new Register(ask.resultingValue(), done.revision(), true))
                    : Optional.empty();
        } else if (answer instanceof Answer.Unknown) {
            return mayApply(write)
                    ? Optional.of(new Register(ask.resultingValue(), revision + 1, false))
                    : Optional.empty();
        } else if (answer instanceof Answer.AlreadySet already) {
            return value.equals(ask.resultingValue()) && value.isPresent()
                    ? withRevision(already.revision())
                    : Optional.empty();
        } else if (answer instanceof Answer.NoMatch noMatch) {
            return value.isPresent() && isAlreadySet(write)
                    ? Optional.empty()
                    : withRevision(noMatch.revision()).filter(state -> !state.mayApply(write));
        } else if (answer instanceof Answer.Missing) {
            return value.isEmpty() && !mayApply(write) ? Optional.of(this) : Optional.empty();
        }
        return Optional.empty();
    }

    private Optional<Register> after(Answer.ReadResult read) {
        return read.value().equals(value) && read.storeRevision() >= revision
                ? withRevision(read.revision()).filter(current -> read.storeRevision() >= read.revision())
                : Optional.empty();
    }

    /** Returns this state with the revision that a response contained, or empty if it contradicts this state. */
    private Optional<Register> withRevision(long observed) {
        if (value.isEmpty()) {
            return observed == 0 ? Optional.of(this) : Optional.empty();
        }
        return mayHaveRevision(observed) ? Optional.of(new Register(value, observed, true)) : Optional.empty();
    }

    private boolean mayHaveRevision(long observed) {
        return value.isPresent() && (exact ? observed == revision : observed >= revision);
    }

    /** Returns whether the condition of a write may hold. */
    private boolean mayApply(KvWrite write) {
        if (write instanceof KvWrite.Set) {
            return true;
        } else if (write instanceof KvWrite.SetIf set) {
            return value.filter(current ->
                            !current.equals(set.value()) && set.operator().holds(current, set.operand()))
                    .isPresent();
        } else if (write instanceof KvWrite.CompareAndSet set) {
            return value.equals(set.expected()) && !isAlreadySet(set);
        } else if (write instanceof KvWrite.SetAtRevision set) {
            return set.revision() == 0 ? value.isEmpty() : mayHaveRevision(set.revision());
        } else if (write instanceof KvWrite.Unset) {
            return value.isPresent();
        } else if (write instanceof KvWrite.UnsetAtRevision unset) {
            return mayHaveRevision(unset.revision());
        }
        throw new AssertionError("unhandled " + write);
    }

    private boolean isAlreadySet(KvWrite write) {
        return (write instanceof KvWrite.SetIf set && value.equals(Optional.of(set.value())))
                || (write instanceof KvWrite.CompareAndSet cas && value.equals(Optional.of(cas.value())));
    }
}
