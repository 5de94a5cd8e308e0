package io.arewealive.core.packages;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.packages.host.HeldAddresses;
import io.arewealive.core.packages.host.KeptRun;
import io.arewealive.core.packages.host.PackageControl;
import io.arewealive.core.packages.host.PackageToken;
import io.arewealive.core.packages.host.StopSupervisor;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.rules.CallResult;
import io.arewealive.core.packages.rules.PackageDecision;
import io.arewealive.core.packages.rules.StatusPhase;
import io.arewealive.exec.Execution;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Executes one run of a package, from its start to its stop, under the {@link StopSupervisor}. One thread at a time calls {@link #start},
 * {@link #check} and {@link #stop}; the other methods are thread-safe.
 */
final class PackageRun {

    private static final AsyncLogger LOG = AsyncLogger.of(PackageRun.class);
    /** How long this process may stop responding while it has the package stopped, before the stop supervisor does that itself. */
    private static final Duration STOP_GRACE = Duration.ofSeconds(2);

    private static final Duration SUPERVISOR_PAUSE = Duration.ofMillis(500);
    private static final Duration SUPERVISOR_REPLACEMENT = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 5;

    /** Limits how long an address can be left behind, regardless of how long this node holds the package. */
    private static final Duration MAX_ADDRESS_TIME = Duration.ofMinutes(1);

    private final PackageContext context;
    private final PackageCandidacy candidacy;
    private final StopSupervisorClient supervisors;
    private final PackageDefinition definition;
    private final PackageDecision.Start start;
    private final PackageToken token;
    private final String failureSecret;
    private final KeptRun kept;
    private final Optional<String> killLine;
    private volatile PackageControl control;
    private volatile StopSupervisor.Order order = StopSupervisor.Order.NONE;
    private volatile boolean isStopping;
    private volatile boolean hasEnded;
    private volatile Optional<String> stoppingUnit = Optional.empty();
    private volatile OptionalLong stoppedNanos = OptionalLong.empty();

    /** The stop supervisor with which this run is registered. Guarded by this. */
    private Optional<StopSupervisor> registry = Optional.empty();

    /** Present from the moment at which anything may have been started. */
    private volatile Optional<HeldAddresses> addresses = Optional.empty();

    /** @param failureSecret what the stop supervisor sends if it cannot stop this run */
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
        this.killLine = start.run().reliesOnTimeout() ? control.killLine() : Optional.empty();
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
        while (!supervisors.extendPermission()) { // until the lease is renewed, or this call is cancelled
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
        if (start.adopts()) { // it asks as a probe does, because one stopped resource is enough for a check
            CallResult found = StatusPhase.ADOPTION.resultOf(
                    control.status(context.exec(), PackageToken.NONE, definition.status()));
            if (!found.equals(CallResult.OK)) {
                return found;
            }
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

    /** Ends this run without a stop. */
    CallResult detach() throws IOException, InterruptedException {
        if (KeptRun.mayHostBeStopping(context.exec())) {
            return CallResult.failed("its host is shutting down, or systemd does not answer");
        }
        kept.save(token);
        return addresses.orElseThrow().makePermanent().map(CallResult::failed).orElseGet(this::release);
    }

    /** Returns for how long certainly no other node can run the package; zero if this node may no longer hold it. */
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
        return addresses
                .flatMap(HeldAddresses::conflict)
                .filter(any -> result.equals(CallResult.OK))
                .map(CallResult::impaired)
                .orElse(result);
    }

    private CallResult failed(String message) {
        return new CallResult(
                Files.exists(token.closed()) ? CallResult.Kind.SUPERSEDED : CallResult.Kind.FAILED, message);
    }

    /** Announces that {@link #stop} is the next call. */
    void beginStop() {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }

    CallResult stop() throws IOException, InterruptedException {
        if (addresses.isPresent()) {
            addresses.get().end();
        } else if (start.adopts()) { // the package runs although its adoption has failed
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
                // A shell whose permission has expired stops all packages, and does not answer. Its successor does.
                Thread.sleep(SUPERVISOR_PAUSE.toMillis());
            }
        }
    }

    /** Returns the unit that systemd was still stopping when it was last asked. */
    Optional<String> stoppingUnit() {
        return stoppingUnit;
    }

    /** See {@link PackageDecision.ExtendStop}. The watchdog comes first, so that its deadline is never the earlier one. */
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

    /** See {@link PackageDecision.KillUnitsAt}. */
    synchronized void killUnitsAt(OptionalLong nanos) throws IOException {
        if (registry.isPresent() && killLine.isPresent()) {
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

    /** Returns when the package was stopped. The stop supervisor may have done that long before this process asked for it. */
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
            // the next run that is kept replaces the files
        }
        return release();
    }

    private CallResult release() {
        OptionalLong unused = stoppedNanos(); // read before the supervisor deletes it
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

    /** Passes the stop command to a stop supervisor, also to one that replaces another. */
    synchronized void registerWith(StopSupervisor supervisor) throws IOException {
        if (registry.isPresent()) {
            registry = Optional.of(supervisor);
            supervisor.register(token.number(), definition.stop(), failureSecret, control.stopLine(token));
            supervisor.setOrder(token.number(), order);
            if (killLine.isPresent()) {
                supervisor.registerKill(token.number(), killLine.get());
            }
        }
    }

    /** Applies a change of the control script, or of the runs that stop before this one. Does not wait for the stop supervisor. */
    void update(PackageControl found, StopSupervisor.Order newOrder) {
        // With other parameters, an agent would stop something else, and report success.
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
                // the shell has ended, and the next one gets the new values
            }
        }
    }

    /** Returns how long the package may run without a further confirmation; empty if the leadership has just been lost. */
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

    PackageToken token() {
        return token;
    }

    /** Returns whether a stop has succeeded, or the run is detached. */
    boolean hasEnded() {
        return hasEnded;
    }
}
