package io.arewealive.testkit;

import io.arewealive.kv.KvWrite;

/**
 * One call of one client and its response. All attempts with the same command id form one operation, which begins with the first attempt
 * and ends with the response to the last.
 *
 * @param client the client that called; a client has one call at a time, apart from those that never returned
 * @param invoked the time of the call, in nanoseconds of a clock that all clients share
 * @param returned the time of the response; {@link #NEVER} without a response or with an unknown outcome
 * @param key the key of the store
 */
public record Operation(int client, long invoked, long returned, String key, Ask ask, Answer answer) {

    /** The time of return without a response or with an unknown outcome. */
    public static final long NEVER = Long.MAX_VALUE;

    /** An operation with unknown outcome has not returned: it may take effect at any later time. */
    public Operation {
        returned = answer.isKnown() ? returned : NEVER;
        if (returned < invoked) {
            throw new IllegalArgumentException(
                    "the operation returned at " + returned + ", before its call at " + invoked);
        }
    }

    /** Creates the write of a key. */
    public static Operation write(int client, long invoked, long returned, KvWrite write, Answer answer) {
        return new Operation(client, invoked, returned, Ask.keyOf(write), new Ask.Write(write), answer);
    }

    /** Creates a linearizable read. */
    public static Operation read(int client, long invoked, long returned, String key, Answer answer) {
        return new Operation(client, invoked, returned, key, new Ask.Get(), answer);
    }

    /** Returns whether the operation has returned with a known outcome. */
    public boolean hasReturned() {
        return returned != NEVER;
    }

    /** Returns this operation as it was before its response. */
    Operation pending() {
        return new Operation(client, invoked, NEVER, key, ask, new Answer.Unknown());
    }

    /** Returns whether the operation may have changed the key. */
    boolean mayWrite() {
        return ask instanceof Ask.Write && !(answer instanceof Answer.NotWritten);
    }
}
