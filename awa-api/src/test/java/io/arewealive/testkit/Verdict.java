package io.arewealive.testkit;

/** The result of checking a history for linearizability. */
public sealed interface Verdict {

    /**
     * For each key, a single register could have returned all responses, each operation taking effect between its invocation and its
     * response.
     *
     * @param operations the number of operations that were checked
     * @param keys the number of keys in the history
     */
    record Linearizable(int operations, int keys) implements Verdict {
        @Override
        public String toString() {
            return "linearizable: " + operations + " operations on " + keys + " keys";
        }
    }

    /**
     * No order of the operations on a key, or no order of the revisions, explains the history.
     *
     * @param key the key; {@code all} if the revisions contradict each other
     * @param explanation the explanation for the reader of a failed test: the shortest prefix that cannot be explained
     */
    record Violated(String key, String explanation) implements Verdict {
        @Override
        public String toString() {
            return explanation;
        }
    }

    /**
     * The check reached a limit without a result.
     *
     * @param key the key whose operations could not be checked
     * @param reason the limit that was reached
     */
    record Undecided(String key, String reason) implements Verdict {
        @Override
        public String toString() {
            return "undecided, key " + key + ": " + reason;
        }
    }

    /** Returns this verdict if the history is linearizable, or fails with the explanation. */
    default Linearizable orThrow() {
        if (this instanceof Linearizable linearizable) {
            return linearizable;
        }
        throw new AssertionError(toString());
    }
}
