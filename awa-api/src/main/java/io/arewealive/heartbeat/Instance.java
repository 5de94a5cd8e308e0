package io.arewealive.heartbeat;

import io.arewealive.node.Node;
import java.util.Optional;

/**
 * A physical or virtual machine that services run on, as reported by its provider.
 *
 * @param name identifies the instance in the whole cluster; 1 to 64 letters, digits, {@code .}, {@code _} and {@code -}
 * @param ip its address; empty if it has none now
 * @param state {@link StateCode#RUNNING}, even if the instance cannot be reached yet; otherwise for example
 *     {@link StateCode#STOPPED}
 */
public record Instance(String name, Optional<String> ip, StateCode state) {

    /** Checks the name. */
    public Instance {
        Node.requireName(name);
    }
}
