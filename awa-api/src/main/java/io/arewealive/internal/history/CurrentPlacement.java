package io.arewealive.internal.history;

import io.arewealive.failover.PackageStatus;
import java.util.Optional;

/**
 * The current placement of a package or leadership.
 *
 * @param isPackage true for a package, false for a leadership
 * @param name the name of the package or leadership
 * @param node the name of the node that holds the package or leadership; empty if no node does
 * @param isStopped true if the package or leadership was stopped on purpose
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
