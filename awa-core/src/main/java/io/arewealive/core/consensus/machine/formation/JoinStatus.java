package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.bootstrap.BootstrapConsensus;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Reports why this node has not joined a cluster yet: in the status, and in the log for operators who watch a server
 * start. The log line appears after some time and again when the reason changes. Called from the node's loop only.
 */
public final class JoinStatus {

    private static final long TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long REPORT_INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();

    private final MachineContext context;
    private final Joining joining;
    private final Optional<BootstrapConsensus> bootstrap;
    private final RefusedPeers refusedPeers;
    private final Supplier<Optional<Problem>> discoveryProblem;
    private Set<String> unresolvedAddresses = Set.of();
    private String lastMessage = "";
    private long nextNanos;
    private boolean hasLogged;

    JoinStatus(
            MachineContext context,
            Joining joining,
            Optional<BootstrapConsensus> bootstrap,
            RefusedPeers refusedPeers,
            Supplier<Optional<Problem>> discoveryProblem) {
        this.context = context;
        this.joining = joining;
        this.bootstrap = bootstrap;
        this.refusedPeers = refusedPeers;
        this.discoveryProblem = discoveryProblem;
        this.nextNanos = context.nanos() + TIMEOUT_NANOS;
    }

    /** Returns true if the last lookup of the host name in this address has failed. */
    public boolean isUnresolved(String address) {
        return unresolvedAddresses.contains(address);
    }

    /** Sets the addresses in {@code awa.join} and in the node table whose names cannot be resolved. */
    void namesUnknown(Set<String> addresses) {
        unresolvedAddresses = addresses;
        context.changes().changed();
    }

    void tick() {
        if (!isWaiting() || nextNanos - context.nanos() > 0) {
            return;
        }
        if (context.discovery().hasReportedExclusion() && mismatch().isEmpty()) {
            return; // Exclusion has logged the reason
        }
        String reason = reason();
        if (!reason.equals(lastMessage)) {
            // If this node uses a database, log the first of these messages at level INFO instead of WARNING. Such a
            // node may have to wait for previous instances even during a normal startup.
            boolean isExpected = usesDatabase() && !hasLogged;
            hasLogged = true;
            lastMessage = isExpected ? "" : reason;
            nextNanos = context.nanos() + REPORT_INTERVAL_NANOS;
            context.emit(new Effect.LogLine(
                    isExpected ? Severity.INFO : Severity.WARNING,
                    "has not joined a cluster yet: " + reason + (usesDatabase() ? "; " + remedy() : "")));
        }
    }

    /**
     * Returns why this node has not joined yet. Returns the discovery problem instead if that problem is critical, or
     * if this node is no longer waiting to join.
     */
    public Optional<Problem> problem() {
        Optional<Problem> discovery = discoveryProblem.get();
        return isWaiting()
                        && discovery
                                .filter(each -> each.severity() == Severity.CRITICAL)
                                .isEmpty()
                ? Optional.of(new Problem(
                        ProblemCode.NOT_JOINED,
                        Severity.WARNING,
                        context.setup().self().name(),
                        "this node has not joined a cluster yet: " + reason(),
                        remedy()))
                : discovery;
    }

    /**
     * Returns true if this node is waiting to join. A refused node does not count as waiting, because the refusal is
     * reported elsewhere.
     */
    private boolean isWaiting() {
        return !context.member().inCluster() && context.member().refusal().isEmpty();
    }

    private String reason() {
        if (context.willBootstrap()) {
            return "it will bootstrap a cluster shortly, unless an existing cluster with this name contacts it first";
        }
        List<String> reasons = new ArrayList<>();
        bootstrap.map(BootstrapConsensus::progress).or(joining::obstacle).ifPresent(reasons::add);
        discoveryProblem.get().map(Problem::message).ifPresent(reasons::add);
        portMismatch()
                .ifPresent(address -> reasons.add(address + " is this host, but this node listens on "
                        + context.setup().self().address()));
        mismatch().map(Problem::message).ifPresent(reasons::add);
        if (reasons.isEmpty()
                && isAlone()
                && !usesDatabase()
                && context.setup().join().isEmpty()) {
            reasons.add("no join address or discovery method is configured");
        }
        if (reasons.isEmpty()) {
            reasons.add(
                    isAlone() && !usesDatabase()
                            ? "none of the addresses in awa.join answers"
                            : "waiting for an answer");
        }
        if (!unresolvedAddresses.isEmpty()) {
            reasons.add("names that cannot be resolved: " + String.join(", ", new TreeSet<>(unresolvedAddresses)));
        }
        return String.join("; ", reasons);
    }

    private String remedy() {
        if (context.willBootstrap()) {
            return "wait a moment";
        }
        if (bootstrap.flatMap(BootstrapConsensus::waitsFor).isPresent()) {
            return "start that node again; if it is permanently lost, stop all nodes in awa.join, empty their data"
                    + " directories and start them again";
        }
        if (bootstrap.filter(BootstrapConsensus::waitsForAddresses).isPresent()) {
            return "if this is a new cluster, wait; if a cluster is running at these addresses, make it reachable"
                    + " or stop this node before it forms a second cluster";
        }
        if (usesDatabase()) {
            return mismatch().or(discoveryProblem).map(Problem::remedy).orElse("wait a moment");
        }
        return mismatch()
                .map(Problem::remedy)
                .or(() -> portMismatch()
                        .map(unused -> "correct the port in awa.join or awa.node.port, and start it again"))
                .orElseGet(() -> context.setup().join().isEmpty()
                        ? "set awa.join to a node of the cluster, or awa.first=true on the first node; instances with a common database can use awa.discovery=database"
                        : "make sure that " + String.join(", ", context.setup().join()) + " are running and reachable"
                                + (isAlone() ? "" : ", and that their cluster has a quorum"));
    }

    /**
     * Returns a problem if this node is isolated and a peer has different keys or a different cluster name. This node's
     * own configuration may then be wrong.
     */
    public Optional<Problem> mismatch() {
        return isAlone() ? refusedPeers.mismatch(context.wording()) : Optional.empty();
    }

    /**
     * Returns an address in {@code awa.join} that differs from this node's address only in its port, if the list does
     * not contain this node.
     */
    private Optional<String> portMismatch() {
        String own = context.setup().self().address();
        String host = own.substring(0, own.lastIndexOf(':') + 1);
        return bootstrap
                .filter(consensus -> !consensus.isListed())
                .flatMap(unused -> context.setup().join().stream()
                        .filter(address -> address.startsWith(host))
                        .findFirst());
    }

    private boolean usesDatabase() {
        return context.setup().joinOptions().discovery().isPresent();
    }

    /** Returns true if this node hears from no other node, inside or outside the network view. */
    public boolean isAlone() {
        return context.topology().view().size() <= 1
                && (context.member().inCluster()
                        ? context.liveness().in(NodeState.ONLINE).isEmpty()
                        : !joining.hasReachedMember());
    }
}
