package io.arewealive.ask;

/** Handles requests for one topic. Several threads call it at the same time. */
@FunctionalInterface
public interface RequestHandler {

    /**
     * Handles a request.
     *
     * @param from the name of the requesting node
     * @param request 0 to 1 MiB
     * @return the response; 0 to 1 MiB
     * @throws Exception if the request fails; the requesting node receives the message
     */
    byte[] handle(String from, byte[] request) throws Exception;
}
