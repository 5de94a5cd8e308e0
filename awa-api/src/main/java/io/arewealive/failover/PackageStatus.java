package io.arewealive.failover;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The status of a failover package, which runs on one node at a time and moves to another when necessary.
 *
 * @param name the name of the package
 * @param state the last known state
 * @param node the name of the node that runs the package, or ran it last
 * @param token the fencing token that it runs with
 * @param since when it entered this state, by that node's clock
 * @param candidates the names of the nodes that can run it
 * @param addresses the addresses at which clients reach it, whichever node runs it
 * @param reasons the reasons for choosing that node, one per entry
 * @param problem what went wrong with the package
 */
public record PackageStatus(
        String name,
        PackageState state,
        Optional<String> node,
        OptionalLong token,
        Optional<Instant> since,
        List<String> candidates,
        List<String> addresses,
        List<String> reasons,
        Optional<String> problem) {

    /** The name of a package follows this prefix in the name of the leadership that its node holds. */
    public static final String LEADERSHIP_PREFIX = "package.";

    /** The state of a package. */
    public enum PackageState {
        /** Should run, but no node has taken it. */
        WAITING,
        /** Is being started. */
        STARTING,
        /** Runs. */
        RUNNING,
        /** Runs, but its control script reports that parts of it do not, or it may also run on another node. */
        DEGRADED,
        /** Is being stopped on purpose. */
        HALTING,
        /** Is stopped on purpose. */
        HALTED,
        /** Has failed and is being stopped. */
        FAILING,
        /** Has failed and is stopped; another node is to take over. */
        FAILED,
        /**
         * May still run on its node; no other one starts it before a stop or a fence has succeeded, or an operator
         * forces that.
         */
        BLOCKED;

        /** Returns whether a package in this state runs, at least in part. */
        public boolean isRunning() {
            return this == RUNNING || this == DEGRADED;
        }
    }

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<PackageStatus> COLUMNS = new Columns<>(
            "Package",
            "A failover package, which runs on one node at a time and moves to another when necessary.",
            List.of(
                    Column.text("name", "Name of the package.", PackageStatus::name),
                    Column.word(
                            "state",
                            "State of the package: waiting, starting, running, degraded, halting, halted, failing,"
                                    + " failed or blocked.",
                            PackageStatus::state),
                    Column.maybeText(
                            "node", "Name of the node that runs the package, or ran it last.", PackageStatus::node),
                    Column.maybeNumber(
                            "token", "lease number", "Fencing token that the package runs with.", PackageStatus::token),
                    Column.maybeTime(
                            "since",
                            "When the package entered this state, by that node's clock.",
                            PackageStatus::since),
                    Column.texts(
                            "candidates", "Names of the nodes that can run the package.", PackageStatus::candidates),
                    Column.texts(
                            "addresses",
                            "Virtual IP addresses at which clients reach the package, on whichever node it runs.",
                            PackageStatus::addresses),
                    Column.texts(
                            "why", "Why the package's node was chosen, one reason per entry.", PackageStatus::reasons),
                    Column.maybeText("problem", "Description of the package's problem.", PackageStatus::problem)),
            row -> new PackageStatus(
                    row.text("name"),
                    row.word("state", PackageState.class),
                    row.maybeText("node"),
                    row.maybeNumber("token"),
                    row.maybeTime("since"),
                    row.texts("candidates"),
                    row.texts("addresses"),
                    row.texts("why"),
                    row.maybeText("problem")));

    /** Copies the lists. */
    public PackageStatus {
        candidates = List.copyOf(candidates);
        addresses = List.copyOf(addresses);
        reasons = List.copyOf(reasons);
    }
}
