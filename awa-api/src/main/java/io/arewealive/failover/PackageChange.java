package io.arewealive.failover;

import io.arewealive.node.Node;
import java.time.Duration;
import java.util.Optional;

/**
 * A change that an operator requests for a package.
 *
 * <pre>{@code
 * cluster.packages().change(PackageChange.move("db", "node2")).orElseThrow();
 * }</pre>
 *
 * @param operation what to do
 * @param name the name of the package
 * @param node the name or id of the node, for the operations that need one
 * @param time the duration, for the operations that have one
 * @param force whether to do it although it is unknown whether the package is stopped; the caller must have made sure that it is
 */
public record PackageChange(Operation operation, String name, Optional<String> node, Duration time, boolean force) {

    /** How long a node is excluded if no duration is given. */
    public static final Duration DEFAULT_BAN = Duration.ofHours(1);

    /** The operations. */
    public enum Operation {
        /** Starts a package on a suitable node. */
        RUN("Starts a package on a suitable node."),
        /** Stops a package until {@link #RUN}. */
        STOP("Stops a package until it is started again."),
        /**
         * Deletes a package, which must be stopped. With force, it is deleted even if it is unknown whether it is
         * stopped.
         */
        DELETE("Deletes a package. It must be stopped."),
        /**
         * Moves a package to a node, and prefers that node from now on. With force, the package is taken from an
         * unreachable node, or from one that cannot stop it.
         */
        MOVE("Moves a package to a node, and prefers that node from now on."),
        /** Cancels the preference for the node to which a package was moved. It stays where it runs. */
        UNBIND("Removes the node preference that a move has set. The package stays on its current node."),
        /** Excludes a node from running a package for some time. The package moves if it runs there. */
        BAN("Temporarily bans a package from a node. If the package is running there, it moves to another node."),
        /** Allows a package to run on a node again. */
        UNBAN("Allows a package to run on a node again.");

        private final String description;

        Operation(String description) {
            this.description = description;
        }

        /** Returns a sentence about the operation, for management tools. */
        public String description() {
            return description;
        }

        /** Returns whether the operation needs a node. */
        public boolean needsNode() {
            return this == MOVE || this == BAN || this == UNBAN;
        }

        /** Returns whether the operation has a duration. */
        public boolean hasTime() {
            return this == BAN;
        }

        /** Returns whether the operation can be forced. */
        public boolean isForcible() {
            return this == DELETE || this == MOVE;
        }
    }

    /** Checks the name, and that the node is given if the operation needs one. */
    public PackageChange {
        Node.requireName(name);
        if (operation.needsNode() && node.filter(each -> !each.isEmpty()).isEmpty()) {
            throw new IllegalArgumentException("the change of package " + name + " needs the name of a node");
        }
        if (time.isNegative() || time.isZero()) {
            throw new IllegalArgumentException("a duration must be positive, not " + time);
        }
    }

    private PackageChange(Operation operation, String name, Optional<String> node) {
        this(operation, name, node, DEFAULT_BAN, false);
    }

    /** Starts a package; see {@link Operation#RUN}. */
    public static PackageChange run(String name) {
        return new PackageChange(Operation.RUN, name, Optional.empty());
    }

    /** Stops a package; see {@link Operation#STOP}. */
    public static PackageChange stop(String name) {
        return new PackageChange(Operation.STOP, name, Optional.empty());
    }

    /** Deletes a package; see {@link Operation#DELETE}. */
    public static PackageChange delete(String name) {
        return new PackageChange(Operation.DELETE, name, Optional.empty());
    }

    /** Moves a package; see {@link Operation#MOVE}. */
    public static PackageChange move(String name, String node) {
        return new PackageChange(Operation.MOVE, name, Optional.of(node));
    }

    /** Cancels a preference; see {@link Operation#UNBIND}. */
    public static PackageChange unbind(String name) {
        return new PackageChange(Operation.UNBIND, name, Optional.empty());
    }

    /** Excludes a node; see {@link Operation#BAN}. */
    public static PackageChange ban(String name, String node, Duration time) {
        return new PackageChange(Operation.BAN, name, Optional.of(node), time, false);
    }

    /** Allows a node again; see {@link Operation#UNBAN}. */
    public static PackageChange unban(String name, String node) {
        return new PackageChange(Operation.UNBAN, name, Optional.of(node));
    }

    /** Returns a copy that is forced or not. */
    public PackageChange forced(boolean now) {
        return new PackageChange(operation, name, node, time, now);
    }
}
