package io.arewealive.standalone.text;

import io.arewealive.command.Outcome;
import io.arewealive.internal.show.Words;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;

/** Formats the outcome of a replicated command as a sentence, as JSON, and as an exit code. */
public final class Outcomes {

    /** The exit code if the key does not exist. {@code awa kv if} uses a different code. */
    public static final int KEY_MISSING = 9;

    public static final int NO_QUORUM = 106;
    public static final int NO_LEADER = 107;

    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int ALREADY_SET = 5;
    private static final int NO_MATCH = 6;
    private static final int UNKNOWN = 124;

    private Outcomes() {}

    /**
     * Returns the outcome as a sentence.
     *
     * @param numberName what the number of the change is called: version, revision or index
     */
    public static String message(Outcome outcome, String numberName) {
        if (outcome instanceof Outcome.Done done) {
            return (done.already() ? "already done, " : "done, ") + numberName + " " + done.number()
                    + (done.lease() == 0 ? "" : ", lease " + done.lease())
                    + (done.copies() == 1 ? ", one copy: no other node has it on disk yet" : "");
        }
        return outcome instanceof Outcome.Unknown unknown && !unknown.forgotten()
                ? unknown.explain() + "; check later with: awa changes --id " + unknown.commandId()
                        + ", or repeat the command with --id " + unknown.commandId()
                : outcome.explain();
    }

    /** Returns the outcome as JSON. */
    public static JsonObject json(Outcome outcome, String numberName) {
        JsonObjectBuilder json = Json.createObjectBuilder()
                .add("outcome", outcome.word())
                .add("commandId", outcome.commandId().toString())
                .add("message", message(outcome, numberName));
        if (outcome instanceof Outcome.Done done) {
            json.add(numberName, done.number())
                    .add("lease", done.lease())
                    .add("already", done.already())
                    .add("copies", done.copies());
        } else if (outcome instanceof Outcome.Refused refused) {
            json.add("reason", Words.of(refused.reason())).add("revision", refused.revision());
        }
        return json.build();
    }

    /** Returns the exit code for an outcome: 0 for success, or else a code for each cause. */
    public static int exitCode(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            return switch (refused.reason()) {
                case ALREADY_SET -> ALREADY_SET;
                case NO_MATCH -> NO_MATCH;
                case KEY_MISSING -> KEY_MISSING;
                default -> FAILED;
            };
        }
        if (outcome instanceof Outcome.NoQuorum) {
            return NO_QUORUM;
        }
        if (outcome instanceof Outcome.NoLeader) {
            return NO_LEADER;
        }
        if (outcome instanceof Outcome.Unknown) {
            return UNKNOWN;
        }
        return outcome.isDone() ? DONE : FAILED;
    }
}
