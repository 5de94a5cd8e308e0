package io.arewealive.core.packages.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.UUID;

/**
 * The replicated record that says whether a package may be running on one node. The node writes the record before each
 * start. The record is not bound to a lease, so it survives the loss of the node, the node's deletion from the node
 * table, and a restore.
 *
 * @param host the node
 * @param state what is known about the package on the node
 * @param round the {@linkplain PackageView#round probe round} to which the state belongs
 * @param run the last run on the node
 * @param failedFences how often fencing the node has failed
 * @param problem why an operator must intervene; an alert has reported this problem
 * @param defect why the node cannot run the package
 */
public record Presence(
        Host host,
        State state,
        long round,
        Run run,
        int failedFences,
        Optional<String> problem,
        Optional<String> defect) {

    /** What is known about a package on a node. The constant names are persisted; do not rename them. */
    public enum State {
        /** The node or its stop supervisor has verified that the package is stopped. */
        STOPPED(false),
        /**
         * The package is presumed to be stopped, although the node has not reported that. There are three possible
         * reasons: the node was fenced; the package has no fence, and its time to stop has passed; or an operator has
         * declared the package stopped.
         */
        PRESUMED(false),
        /** An operator has declared the package stopped on a node that is online. No start waits for that node. */
        OVERRULED(false),
        /**
         * The node has announced a start, under a lease and a stop supervisor. The package may have been running since.
         */
        STARTED(true),
        /**
         * The node knows that its lease has ended or its previous process has exited, and will report whether the
         * package is stopped.
         */
        CHECKING(true),
        /** The node has found that the package is not stopped, although other nodes were free to start it. */
        FOUND(true),
        /** A stop has failed. */
        STOP_FAILED(true),
        /** The node is online, and has not reported a probe in time. */
        UNANSWERED(true),
        /**
         * The package may be running without a lease or a stop supervisor, because it was left running while its server
         * restarts.
         */
        KEPT(true);

        private final boolean mayRun;

        State(boolean mayRun) {
            this.mayRun = mayRun;
        }
    }

    /**
     * One incarnation of a node.
     *
     * @param name the node's name at that time
     * @param address the host name or address of the node's machine
     * @param incarnation the node's incarnation; 0 if the node has not written the record itself
     * @param facts the facts that the node has reported. The node updates them only while it holds the package or has
     *     found it stopped. At other times the node may have to be fenced, and each change of the record would delay
     *     the fencing
     */
    public record Host(NodeId id, String name, String address, long incarnation, HostFacts facts) {
        public Host(NodeId id, String name, String address, long incarnation) {
            this(id, name, address, incarnation, HostFacts.UNKNOWN);
        }

        public Host with(HostFacts other) {
            return new Host(id, name, address, incarnation, other);
        }
    }

    /**
     * One start of a package.
     *
     * @param token the fencing token
     * @param isFrozen true if the run continues without a quorum
     * @param hasFence true if the package's control has a fence command, or the node has a fence agent
     * @param stoppedDigest the digest of the secret by which the stop supervisor proves the stop; may be empty
     * @param failureDigest the digest of the secret by which the stop supervisor reports a failed stop; may be empty
     * @param slowStop present once the stop may take longer than its timeout
     * @param hasUnfencedStorage true if the package uses block storage, and has neither a fence nor a watchdog. The
     *     stop of such a run is never presumed
     */
    public record Run(
            long token,
            boolean isFrozen,
            boolean hasFence,
            HostGuard guard,
            String stoppedDigest,
            String failureDigest,
            Optional<SlowStop> slowStop,
            boolean hasUnfencedStorage) {
        public static final Run NONE = new Run(0, false, false, HostGuard.NONE, "", "");

        public Run(
                long token,
                boolean isFrozen,
                boolean hasFence,
                HostGuard guard,
                String stoppedDigest,
                String failureDigest) {
            this(token, isFrozen, hasFence, guard, stoppedDigest, failureDigest, Optional.empty(), false);
        }

        public Run with(SlowStop stop) {
            return new Run(
                    token,
                    isFrozen,
                    hasFence,
                    guard,
                    stoppedDigest,
                    failureDigest,
                    Optional.of(stop),
                    hasUnfencedStorage);
        }

        /** Returns a copy that has unfenced storage if the package uses block storage and nothing guards this run. */
        public Run withUnfencedStorage(boolean usesBlockStorage) {
            boolean isUnfenced = usesBlockStorage && !hasFence && !guard.byWatchdog();
            return new Run(token, isFrozen, hasFence, guard, stoppedDigest, failureDigest, slowStop, isUnfenced);
        }

        /**
         * Returns true if other nodes must not conclude from the elapsed time that the run is over. A watchdog bounds
         * even a slow stop.
         */
        boolean isUnbounded() {
            return isFrozen || hasUnfencedStorage || (slowStop.isPresent() && !guard.byWatchdog());
        }

        /**
         * Returns whether other nodes take over after a timeout, with neither a fence nor a watchdog to make sure of
         * the stop.
         */
        public boolean reliesOnTimeout() {
            return !isFrozen && !hasUnfencedStorage && !hasFence && !guard.byWatchdog();
        }

        /** Returns a copy without the digests, so that no report of a stop supervisor applies to it. */
        public Run unsupervised() {
            return new Run(token, isFrozen, hasFence, guard, "", "", Optional.empty(), hasUnfencedStorage);
        }

        /** Returns a copy for a run that continues without its server. */
        public Run kept() {
            return new Run(token, true, hasFence, guard, "", "", slowStop, hasUnfencedStorage);
        }

        /**
         * Returns a copy for a run that is over, without the {@link HostGuard}. The guard's fence agent or watchdog
         * covers only this run. It does not cover a running package that a later probe finds on the node.
         */
        public Run over() {
            return new Run(token, isFrozen, hasFence, HostGuard.NONE, "", "", Optional.empty(), hasUnfencedStorage);
        }
    }

    public Presence(Host host, State state, long round, Run run) {
        this(host, state, round, run, 0, Optional.empty());
    }

    public Presence(Host host, State state, long round, Run run, int failedFences, Optional<String> problem) {
        this(host, state, round, run, failedFences, problem, Optional.empty());
    }

    public NodeId node() {
        return host.id();
    }

    public boolean lacksLink() {
        return host.facts().link() == HostFacts.Link.DOWN;
    }

    public boolean mayRun() {
        return state.mayRun;
    }

    /** Returns true if the package is known not to be stopped on a node where it should be. */
    public boolean isStray() {
        return state == State.FOUND || state == State.STOP_FAILED;
    }

    /**
     * Returns true if a timeout does not prove a stop when the node is lost, because the package is expected to keep
     * running or has unfenced storage.
     */
    public boolean outlastsNode() {
        return isStray()
                || state == State.KEPT
                || (run.isUnbounded() && (state == State.STARTED || state == State.CHECKING));
    }

    /**
     * Returns true if a fence agent has powered the host off, and the node has not reported since. A defect in the
     * state {@code PRESUMED} identifies this case, because only fencing sets a defect in that state.
     */
    public boolean isFenced() {
        return state == State.PRESUMED && defect.isPresent();
    }

    /** Returns a copy in another state, without a problem. */
    public Presence in(State other) {
        return new Presence(host, other, round, run);
    }

    public Presence withProblem(String why) {
        return new Presence(host, state, round, run, failedFences, Optional.of(why));
    }

    public Presence withDefect(Optional<String> why) {
        return new Presence(host, state, round, run, failedFences, problem, why);
    }

    public Presence afterFailedFence(String why) {
        return new Presence(host, state, round, run, failedFences + 1, Optional.of(why));
    }

    /**
     * Returns a copy that an operator has declared stopped. The declaration overrules the node's findings so far, but
     * not a later finding.
     */
    public Presence declaredStopped(boolean isOnline) {
        var overruled = new Host(host.id(), host.name(), host.address(), isStray() ? host.incarnation() : 0);
        return isOnline
                ? new Presence(overruled, State.OVERRULED, round, run.unsupervised())
                : new Presence(host, State.PRESUMED, round, run.unsupervised());
    }

    /**
     * Returns a copy with a synthetic id that belongs to no node. Used for a node that is known only by name, or whose
     * id another node has taken over.
     */
    public Presence detached() {
        var id = new NodeId(UUID.nameUUIDFromBytes((host.name() + " " + run.token()).getBytes(UTF_8)));
        return new Presence(new Host(id, host.name(), host.address(), 0), state, round, run, failedFences, problem);
    }
}
