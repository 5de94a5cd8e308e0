package io.arewealive.core.packages;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.host.HeldAddresses;
import io.arewealive.core.packages.host.KeptRun;
import io.arewealive.core.packages.host.PackageControl;
import io.arewealive.core.packages.host.PackageToken;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.rules.CallResult;
import io.arewealive.core.packages.rules.PackageDecision;
import io.arewealive.core.packages.rules.StatusPhase;
import io.arewealive.core.process.guard.StopSupervisor;
import io.arewealive.exec.Execution;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Executes one run of a package, from its start to its stop, under the {@link StopSupervisor}. Only one thread at a
 * time may call {@link #start}, {@link #check} and {@link #stop}; the other methods are thread-safe.
 */
final class PackageRun {

    private static final AsyncLogger LOG = AsyncLogger.of(PackageRun.class);
    /**
     * How long this process may be unresponsive while it is stopping the package. After this time, the stop
     * supervisor's permission to keep packages running expires, and the supervisor stops all packages without being
     * asked.
     */
    private static final Duration STOP_GRACE = Duration.ofSeconds(2);

    private static final Duration SUPERVISOR_PAUSE = Duration.ofMillis(500);
    private static final Duration SUPERVISOR_REPLACEMENT = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 5;

    /**
     * The maximum remaining lease time that counts toward the lifetime of a virtual IP address. The cap limits how long
     * an address can be left behind on this host, even with a very long lease.
     */
    private static final Duration MAX_ADDRESS_TIME = Duration.ofMinutes(1);

    private final PackageContext context;
    private final PackageCandidacy candidacy;
    private final StopSupervisorClient supervisors;
    private final PackageDefinition definition;
    private final PackageDecision.Start start;
    private final PackageToken token;
    private final String failureSecret;
    private final KeptRun kept;
    private volatile PackageControl control;
    private volatile StopSupervisor.Order order = StopSupervisor.Order.NONE;
    private volatile boolean isStopping;
    private volatile boolean hasEnded;
    private volatile Optional<String> stoppingUnit = Optional.empty();
    private volatile OptionalLong stoppedNanos = OptionalLong.empty();

    /** The stop supervisor with which this run is registered. Guarded by this. */
    private Optional<StopSupervisor> registry = Optional.empty();

    /**
     * The addresses of this run. Set just before anything is started, so a value means that there may be something to
     * stop.
     */
    private volatile Optional<HeldAddresses> addresses = Optional.empty();

    /**
     * Creates a run that has not started yet.
     *
     * @param failureSecret the secret that the stop supervisor sends if it cannot stop this run
     */
    PackageRun(
            PackageContext context,
            PackageCandidacy candidacy,
            PackageControl control,
            PackageDecision.Start start,
            String failureSecret,
            KeptRun kept) {
        this.kept = kept;
        this.context = context;
        this.candidacy = candidacy;
        this.supervisors = candidacy.supervisors();
        this.definition = candidacy.definition();
        this.control = control;
        this.start = start;
        this.failureSecret = failureSecret;
        StopSupervisor supervisor = supervisors.last();
        this.token = PackageToken.of(
                start.run().token(), start.attempt(), start.before(), supervisor.here(), supervisor::mark);
    }

    CallResult start() throws IOException, InterruptedException {
        StopSupervisor supervisor = supervisors.add(this);
        if (!supervisor.exitProofDigest().equals(start.run().stoppedDigest())) {
            return CallResult.failed("the stop supervisor has exited");
        }
        while (!supervisors.extendPermission()) { // wait for a lease renewal, or for this call to be canceled
            Thread.sleep(POLL_MILLIS);
        }
        HeldAddresses prepared = HeldAddresses.prepare(
                control.name(),
                token,
                definition.addresses(),
                start.adopts(),
                context.exec(),
                context.threads(),
                context.node().nanos(),
                this::untilOthers);
        register(supervisor);
        if (isStopping) {
            return CallResult.failed("this node no longer holds the package");
        }
        if (definition.watchdog()) {
            context.watchdog().arm(token.number(), this::untilOthers);
        }
        addresses = Optional.of(prepared);
        // Before adopting a package that the previous process left running, query its status. Omit this run's token, as
        // a probe does, so that the query looks for any part of the package. A regular check is not suitable, because
        // it would fail if even one resource is stopped.
        if (start.adopts()) {
            CallResult found = StatusPhase.ADOPTION.resultOf(
                    control.status(context.exec(), PackageToken.NONE, definition.status()));
            if (!found.equals(CallResult.OK)) {
                return found;
            }
            registerKill(supervisor); // the query has inspected the mount units, and may have ruled out block storage
        }
        Optional<String> refusal = prepared.assign(start.isPreviousSilent());
        if (refusal.isPresent()) {
            return failed(refusal.get());
        }
        if (start.adopts()) {
            return CallResult.OK;
        }
        Execution started = control.call(context.exec(), "start", token, definition.start(), true);
        return started.isDone() ? CallResult.OK : failed("its start command " + control.describe("start", started));
    }

    private synchronized void register(StopSupervisor supervisor) throws IOException {
        if (start.adopts()) {
            kept.restore(token);
        }
        registry = Optional.of(supervisor);
        registerWith(supervisor);
    }

    /**
     * Ends this run, but leaves the package running with its addresses, so that the next server process can adopt it.
     */
    CallResult detach() throws IOException, InterruptedException {
        if (KeptRun.mayHostBeStopping(context.exec())) {
            return CallResult.failed("its host is shutting down, or systemd does not answer");
        }
        kept.save(token);
        return addresses.orElseThrow().makePermanent().map(CallResult::failed).orElseGet(this::release);
    }

    /**
     * Returns how long it is guaranteed that no other node can run the package; zero if this node's lease may have
     * expired.
     */
    private Duration untilOthers() {
        return untilOthers(candidacy.left());
    }

    private Duration untilOthers(Duration left) {
        return left.isZero()
                ? left
                : Collections.min(List.of(left, MAX_ADDRESS_TIME))
                        .plus(definition.stopAllowance())
                        .plus(order.limit());
    }

    CallResult check() throws InterruptedException {
        CallResult result = StatusPhase.CHECK.resultOf(control.status(context.exec(), token, definition.status()));
        Optional<String> problem = addresses.flatMap(HeldAddresses::problem);
        if (problem.isPresent() || result.kind() == CallResult.Kind.FAILED) {
            return failed(problem.orElse(result.message()));
        }
        Optional<String> conflict = addresses.flatMap(HeldAddresses::conflict);
        return conflict.isPresent() && result.equals(CallResult.OK) ? CallResult.impaired(conflict.get()) : result;
    }

    private CallResult failed(String message) {
        return new CallResult(
                Files.exists(token.closed()) ? CallResult.Kind.SUPERSEDED : CallResult.Kind.FAILED, message);
    }

    /** Marks the run as stopping. The next call must be {@link #stop}. */
    void beginStop() {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }

    CallResult stop() throws IOException, InterruptedException {
        if (addresses.isPresent()) {
            addresses.get().end();
        } else if (start.adopts()) { // the adoption failed, but the package is still running
            register(supervisors.add(this));
        } else {
            return end();
        }
        Duration limit = definition.stop().plus(order.limit());
        long deadlineNanos = context.threads().nowNanos()
                + limit.plus(SUPERVISOR_REPLACEMENT).toNanos();
        while (true) {
            StopSupervisor supervisor = supervisors.last();
            try {
                int code = supervisor.stop(
                        token.number(), limit, () -> stoppingUnit = control.findStoppingUnit(context.exec()));
                control.log(supervisor.output(token.number()));
                return code == 0
                        ? end()
                        : CallResult.failed("it cannot be stopped (exit code " + code + ")" + stopDetails(supervisor));
            } catch (IOException e) {
                stoppingUnit = Optional.empty();
                if (context.threads().nowNanos() - deadlineNanos > 0 && !supervisor.isExtended(token.number())) {
                    return stoppedNanos().isPresent()
                            ? end()
                            : CallResult.failed("it is not stopped in time" + stopDetails(supervisor));
                }
                // Wait, and then retry the stop. The stop supervisor's permission may have expired. That supervisor is
                // then busy stopping all packages and does not respond, but its replacement will respond.
                Thread.sleep(SUPERVISOR_PAUSE.toMillis());
            }
        }
    }

    /** Returns the unit that systemd was still stopping at the last poll. */
    Optional<String> stoppingUnit() {
        return stoppingUnit;
    }

    /**
     * Executes {@link PackageDecision.ExtendStop}. The watchdog deadline is extended first, so that it is never earlier
     * than the stop deadline.
     */
    void extendStop() throws IOException {
        context.watchdog().postpone(token.number(), () -> untilOthers(leaseRemaining()));
        synchronized (this) {
            if (registry.isPresent()) {
                registry.get()
                        .extendStop(
                                token.number(), () -> leaseRemaining().isZero() ? Duration.ZERO : definition.stop());
            }
        }
    }

    /** Executes {@link PackageDecision.KillUnitsAt}. */
    synchronized void killUnitsAt(OptionalLong nanos) throws IOException {
        if (registry.isPresent() && killsUnits()) {
            registry.get().setKillDeadline(token.number(), () -> timeUntil(nanos));
        }
    }

    private Optional<Duration> timeUntil(OptionalLong nanos) {
        return nanos.isEmpty()
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(
                        nanos.getAsLong() - context.node().nanos().getAsLong()));
    }

    private Duration leaseRemaining() {
        return context.leaderships().leaseRemaining(PackageController.LEADERSHIP + control.name(), token.token());
    }

    private String stopDetails(StopSupervisor supervisor) {
        return control.describeStop(supervisor.output(token.number()))
                + (definition.watchdog() ? "; the watchdog resets this host" : "");
    }

    /**
     * Returns when the package was stopped; empty if it is not known to be stopped. The stop supervisor may have
     * stopped the package long before this process requested the stop.
     */
    OptionalLong stoppedNanos() {
        if (stoppedNanos.isEmpty()) {
            supervisors
                    .last()
                    .stoppedFor(token.number())
                    .ifPresent(time -> stoppedNanos =
                            OptionalLong.of(context.node().nanos().getAsLong() - time.toNanos()));
        }
        return stoppedNanos;
    }

    private CallResult end() {
        for (String unit : supervisors.last().killedUnits(token.number())) {
            LOG.warn(
                    "node={} package {}: killed {}, which was still running when another node could take over; raise stop_timeout, or set up fencing",
                    context.threads().node(),
                    control.name(),
                    unit);
        }
        try {
            kept.delete();
        } catch (IOException e) {
            // Ignore the failure. These files are replaced the next time that the package is left running for a server
            // restart.
        }
        return release();
    }

    private CallResult release() {
        OptionalLong unused = stoppedNanos(); // cache the time before the supervisor deletes its file
        synchronized (this) {
            registry = Optional.empty();
        }
        if (definition.watchdog()) {
            context.watchdog().release(token.number());
        }
        supervisors.remove(this);
        hasEnded = true;
        return CallResult.OK;
    }

    /**
     * Registers the stop command with a stop supervisor. Also called when a new supervisor replaces one that has
     * exited.
     */
    synchronized void registerWith(StopSupervisor supervisor) throws IOException {
        if (registry.isPresent()) {
            registry = Optional.of(supervisor);
            supervisor.register(token.number(), definition.stop(), failureSecret, control.stopLine(token));
            supervisor.setOrder(token.number(), order);
            registerKill(supervisor);
        }
    }

    private synchronized void registerKill(StopSupervisor supervisor) throws IOException {
        if (killsUnits()) {
            supervisor.registerKill(token.number(), control.killLine().orElseThrow());
        }
    }

    /** Returns true if this run has units, and another node would assume after a timeout that they have stopped. */
    private boolean killsUnits() {
        return start.run().withUnfencedStorage(control.usesBlockStorage()).reliesOnTimeout()
                && control.resources().stream().anyMatch(Resource::isUnit);
    }

    /** Applies a changed control script or stop order to this run. Does not wait for the stop supervisor. */
    void update(PackageControl found, StopSupervisor.Order newOrder) {
        // Keep the old control if the old or the new control has resources. The new control may have changed a
        // resource's parameters. With those parameters, the resource agent would stop something else and report
        // success.
        PackageControl newControl =
                found.resources().isEmpty() && control.resources().isEmpty() ? found : control;
        if (newControl.equals(control) && (isStopping || newOrder.equals(order))) {
            return;
        }
        synchronized (this) {
            control = newControl;
            order = newOrder;
            try {
                if (registry.isPresent()) {
                    registry.get()
                            .replaceStop(token.number(), definition.stop(), failureSecret, control.stopLine(token));
                    registry.get().setOrder(token.number(), order);
                }
            } catch (IOException e) {
                // The supervisor has exited. Its replacement receives the new values.
            }
        }
    }

    /**
     * Returns how long the stop supervisor may let the package run without another extension; empty if the leadership
     * has just been lost.
     */
    Optional<Duration> allowed() {
        return isStopping
                ? Optional.of(STOP_GRACE)
                : Optional.of(candidacy.left()).filter(left -> !left.isZero());
    }

    List<String> addressFaults() {
        return addresses.map(HeldAddresses::faults).orElse(List.of());
    }

    PackageDefinition definition() {
        return definition;
    }

    PackageControl control() {
        return control;
    }

    PackageToken token() {
        return token;
    }

    /** Returns true if a stop has succeeded or the run was detached. */
    boolean hasEnded() {
        return hasEnded;
    }
}
