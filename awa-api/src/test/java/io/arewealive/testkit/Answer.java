package io.arewealive.testkit;

import io.arewealive.command.Outcome;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.Reading;
import java.util.Optional;

/** The response to an {@link Operation}, as the client received it. */
public sealed interface Answer {

    /**
     * The result of a read.
     *
     * @param value the value; empty if the key was missing
     * @param revision the revision that wrote the value; 0 if the key was missing
     * @param storeRevision the revision of the store at the time of the read
     */
    record ReadResult(Optional<KvValue> value, long revision, long storeRevision) implements Answer {}

    /** The write took effect at this revision. */
    record Done(long revision) implements Answer {}

    /** The key had the value already, written at this revision. */
    record AlreadySet(long revision) implements Answer {}

    /** The condition did not hold for the value, which this revision wrote; 0 if the key was missing. */
    record NoMatch(long revision) implements Answer {}

    /** The key was missing. */
    record Missing() implements Answer {}

    /** Nothing was written, and nothing will be. */
    record NotWritten() implements Answer {}

    /** The outcome is unknown: the write may have taken effect, may do so later, or never. */
    record Unknown() implements Answer {}

    /** Returns whether the response states the outcome. */
    default boolean isKnown() {
        return !(this instanceof Unknown);
    }

    /** Returns the response for the outcome of a write. */
    static Answer of(Outcome outcome) {
        if (outcome instanceof Outcome.Done done) {
            return new Done(done.number());
        } else if (outcome instanceof Outcome.Unknown) {
            return new Unknown();
        } else if (outcome instanceof Outcome.Refused refused) {
            return switch (refused.reason()) {
                case ALREADY_SET -> new AlreadySet(refused.revision());
                case NO_MATCH -> new NoMatch(refused.revision());
                case KEY_MISSING -> new Missing();
                default -> new NotWritten();
            };
        }
        return new NotWritten();
    }

    /** Returns the response for a read; empty if the read failed. */
    static Optional<Answer> of(Reading<Optional<KvEntry>> reading) {
        return reading instanceof Reading.Found<Optional<KvEntry>> found
                ? Optional.of(new ReadResult(
                        found.value().map(KvEntry::value),
                        found.value().map(KvEntry::revision).orElse(0L),
                        found.revision()))
                : Optional.empty();
    }
}
