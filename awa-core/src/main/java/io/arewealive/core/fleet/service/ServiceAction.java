package io.arewealive.core.fleet.service;

import java.util.Map;

/** An action on a service or an instance, for example one that starts it. */
@FunctionalInterface
public interface ServiceAction {

    /**
     * Runs the action, and blocks until it has finished. The thread may be interrupted.
     *
     * @param environment additional environment variables for programs
     * @throws Exception if the action fails
     */
    void run(Map<String, String> environment) throws Exception;
}
