package io.arewealive.ask;

/** The result of a request to one node. */
public sealed interface Answer {

    /** Returns the name of the node. */
    String node();

    /**
     * The node responded.
     *
     * @param bytes 0 to 1 MiB; the array belongs to the caller
     */
    @SuppressWarnings("ArrayRecordComponent") // answers are read, not compared
    record Given(String node, byte[] bytes) implements Answer {}

    /**
     * The node received the request, but could not answer it.
     *
     * @param message the reason, for people: no handler for this topic, too many waiting requests, or the exception of
     *     the handler
     */
    record Refused(String node, String message) implements Answer {}

    /** The node did not respond in time. It is unknown whether the request arrived. */
    record Missing(String node) implements Answer {}
}
