package io.arewealive.core.packages.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.UUID;

/**
 * The replicated fact of whether a package may run on one node. The node writes it before each start, and it is not bound to a lease: it
 * outlasts the node, its row in the node table, and a restore.
 *
 * @param host the node
 * @param state what is known
 * @param round the {@linkplain PackageView#round round of probes} to which the state belongs
 * @param run the last run on the node
 * @param failedFences how often fencing the node has failed
 * @param problem why an operator is needed; an alert has reported it
 * @param defect why the node cannot run the package; for the status only
 */
public record Presence(
        Host host,
        State state,
        long round,
        Run run,
        int failedFences,
        Optional<String> problem,
        Optional<String> defect) {

    /** What is known about a package on a node. The names are stored. */
    public enum State {
        /** The node or its stop supervisor has verified that the package is stopped. */
        STOPPED(false),
        /** The node has not reported the stop. It was fenced, its time is over and there is no fence, or an operator has decided. */
        PRESUMED(false),
        /** An operator has overruled a node that is online. No start waits for that node. */
        OVERRULED(false),
        /** The node was about to start the package, under a lease and a stop supervisor. */
        STARTED(true),
        /** The node knows that its lease or its former process has ended, and will report whether the package is stopped. */
        CHECKING(true),
        /** The package was not stopped on the node, although other nodes were free to start it. */
        FOUND(true),
        /** A stop has failed. */
        STOP_FAILED(true),
        /** The node is online, and has not reported a probe in time. */
        UNANSWERED(true),
        /** The package may run without a lease and a stop supervisor, because it outlasts a restart of its server. */
        KEPT(true);

        private final boolean mayRun;

        State(boolean mayRun) {
            this.mayRun = mayRun;
        }
    }

    /**
     * One start of a node.
     *
     * @param name its name at that time
     * @param address the host name or address of its machine
     * @param incarnation 0 if the node has not written the record itself
     * @param facts only while the package is started or stopped. In other states each change of the record would delay a fence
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
     * @param isFrozen whether it continues without a quorum
     * @param hasFence whether its control has a fence command, or its node a fence agent
     * @param stoppedDigest the digest of the secret by which the stop supervisor proves the stop; may be empty
     * @param failureDigest the digest of the secret by which the stop supervisor reports a failed stop; may be empty
     * @param slowStop present once its stop may outlast its time limit
     */
    public record Run(
            long token,
            boolean isFrozen,
            boolean hasFence,
            HostGuard guard,
            String stoppedDigest,
            String failureDigest,
            Optional<SlowStop> slowStop) {
        public static final Run NONE = new Run(0, false, false, HostGuard.NONE, "", "");

        public Run(
                long token,
                boolean isFrozen,
                boolean hasFence,
                HostGuard guard,
                String stoppedDigest,
                String failureDigest) {
            this(token, isFrozen, hasFence, guard, stoppedDigest, failureDigest, Optional.empty());
        }

        public Run with(SlowStop stop) {
            return new Run(token, isFrozen, hasFence, guard, stoppedDigest, failureDigest, Optional.of(stop));
        }

        /** Returns whether nothing on its host ends the run in a known time. A watchdog ends even a slow stop. */
        boolean isUnbounded() {
            return isFrozen || (slowStop.isPresent() && !guard.byWatchdog());
        }

        /** Returns whether other nodes take over after a timeout, with neither a fence nor a watchdog to make sure of the stop. */
        public boolean reliesOnTimeout() {
            return !isFrozen && !hasFence && !guard.byWatchdog();
        }

        /** Returns a copy to which no report of a stop supervisor applies. */
        public Run unsupervised() {
            return new Run(token, isFrozen, hasFence, guard, "", "");
        }

        /** Returns a copy for a run that continues without its server. */
        public Run kept() {
            return new Run(token, true, hasFence, guard, "", "", slowStop);
        }

        /** Returns a copy for a run that is over. Its guard does not cover what is found on the node later. */
        public Run over() {
            return new Run(token, isFrozen, hasFence, HostGuard.NONE, "", "");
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

    /** Returns whether the package is known to run where it should not. */
    public boolean isStray() {
        return state == State.FOUND || state == State.STOP_FAILED;
    }

    /** Returns whether the package is expected to continue if its node is lost, so that elapsed time means nothing. */
    public boolean outlastsNode() {
        return isStray()
                || state == State.KEPT
                || (run.isUnbounded() && (state == State.STARTED || state == State.CHECKING));
    }

    /** Returns whether a fence agent has switched the host off, and the node has not reported since. Nothing else gives this state a defect. */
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

    /** Returns a copy that an operator has declared stopped. That overrules what the node has found so far, but not a later finding. */
    public Presence declaredStopped(boolean isOnline) {
        var overruled = new Host(host.id(), host.name(), host.address(), isStray() ? host.incarnation() : 0);
        return isOnline
                ? new Presence(overruled, State.OVERRULED, round, run.unsupervised())
                : new Presence(host, State.PRESUMED, round, run.unsupervised());
    }

    /** Returns a copy under an id that no node has, for a node that is known by name only or whose id another one has taken over. */
    public Presence detached() {
        var id = new NodeId(UUID.nameUUIDFromBytes((host.name() + " " + run.token()).getBytes(UTF_8)));
        return new Presence(new Host(id, host.name(), host.address(), 0), state, round, run, failedFences, problem);
    }
}
