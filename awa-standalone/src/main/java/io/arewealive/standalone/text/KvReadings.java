package io.arewealive.standalone.text;

import io.arewealive.internal.show.FailureText;
import io.arewealive.kv.Reading;
import java.math.BigDecimal;
import java.time.Duration;

/** Describes the age of values that were read from the key-value store, and failed reads. */
public final class KvReadings {

    /** The exit code if the directory does not exist. */
    public static final int DIRECTORY_MISSING = 8;

    private KvReadings() {}

    /**
     * The result of a failed read.
     *
     * @param word the identifier in JSON
     * @param message a sentence for the user
     * @param exitCode the exit code of the command
     */
    public record ReadFailure(String word, String message, int exitCode) {}

    /** Returns the result of a read that failed. */
    public static ReadFailure failure(Reading<?> reading) {
        if (reading instanceof Reading.NoQuorum<?> noQuorum) {
            return new ReadFailure(
                    "no-quorum",
                    FailureText.withCause("no quorum", "", noQuorum.message())
                            + "; read the local copy of this server with --local",
                    Outcomes.NO_QUORUM);
        }
        if (reading instanceof Reading.NoLeader<?> noLeader) {
            return new ReadFailure(
                    "no-leader",
                    FailureText.withCause("no leader", " yet, try again", noLeader.message()),
                    Outcomes.NO_LEADER);
        }
        throw new AssertionError("unhandled " + reading);
    }

    /** Returns the note that states the revision and age of a local copy. */
    public static String localCopyNote(Reading.Found<?> found, String viewer) {
        return "local copy of " + viewer + " at revision " + found.revision()
                + found.age()
                        .map(age ->
                                age.isZero() ? ", up to date" : ", last known to be up to date " + time(age) + " ago")
                        .orElse(", not known to be up to date since it started");
    }

    /** Formats a duration, for example {@code 1.5 s}. */
    public static String time(Duration time) {
        return BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
    }
}
