package io.arewealive.heartbeat;

import java.util.List;

/**
 * Lists, starts and stops instances, such as the virtual machines of a cloud or a hypervisor. Its methods may block and
 * may be called by several threads at once.
 */
@FunctionalInterface
public interface InstanceProvider {

    /** The maximum number of instances of one provider. */
    int MAX_INSTANCES = 1_000;

    /**
     * Returns all instances.
     *
     * @throws Exception if the provider cannot tell; the status shows the message, and the previous result stays valid
     */
    List<Instance> list() throws Exception;

    /**
     * Starts an instance, such as a virtual machine. Returns when the request has been accepted, not when the instance
     * is running.
     *
     * @param name the name of the instance, as returned by {@link #list}
     * @throws Exception if the request fails
     */
    default void start(String name) throws Exception {
        throw new UnsupportedOperationException("its provider cannot start instances");
    }

    /**
     * Stops an instance, such as a virtual machine. Returns when the request has been accepted, not when the instance
     * has stopped.
     *
     * @param name the name of the instance, as returned by {@link #list}
     * @throws Exception if the request fails
     */
    default void stop(String name) throws Exception {
        throw new UnsupportedOperationException("its provider cannot stop instances");
    }

    /**
     * Returns the probe that determines whether an instance that should run can be reached.
     *
     * @param ssh the default: tests whether SSH responds at the address of the instance
     */
    default Probe reach(Instance instance, Probe ssh) {
        return ssh;
    }
}
