package io.arewealive.history;

import io.arewealive.failover.PackageStatus;
import java.util.Optional;

/**
 * The current placement of a package or leadership.
 *
 * @param isPackage whether it is a package; otherwise it is a leadership
 * @param name the name of the package or leadership
 * @param node the name of the node that holds it; empty if none does
 * @param isStopped whether it is stopped on purpose
 */
public record CurrentPlacement(boolean isPackage, String name, Optional<String> node, boolean isStopped) {

    /** Returns {@code package} or {@code leadership}. */
    String kind() {
        return isPackage ? "package" : "leadership";
    }

    /** Returns the name of the corresponding leadership. */
    String leadership() {
        return isPackage ? PackageStatus.LEADERSHIP_PREFIX + name : name;
    }
}
