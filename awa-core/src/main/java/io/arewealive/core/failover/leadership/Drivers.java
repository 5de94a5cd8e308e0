package io.arewealive.core.failover.leadership;

import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.hook.SupervisedScript;
import io.arewealive.core.process.guard.CrashNotifier;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.LeadershipListener;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.internal.DriverRun;
import io.arewealive.part.Registration;
import io.arewealive.spi.Attendance;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The drivers that this node serves: drivers in this process, and remote drivers, which run in other processes and poll
 * this node. If the application does not use a driver's leadership, this node joins the election on behalf of the
 * driver. Thread-safe.
 */
final class Drivers {

    private static final Duration MIN_STOP_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MAX_STOP_TIMEOUT = Duration.ofHours(1);
    private static final int MAX_REMOTE_DRIVERS = 64;

    private final LeadershipController controller;
    private final Threads threads;
    private final ControllerContext context;
    private final Map<String, LocalHook> localDrivers = new ConcurrentSkipListMap<>();
    private final Map<String, RemoteHookSession> attended = new ConcurrentSkipListMap<>();

    /** The leaderships in which this node participates only on behalf of drivers. */
    private final Set<String> driverOnly = ConcurrentHashMap.newKeySet();

    /**
     * The exit proof digest for leaderships with remote drivers. An exit proof is a secret that is sent when a holder
     * has exited. Other nodes check the secret against the digest, and then release the holder's leadership
     * immediately. The secret for this digest is never sent, because the work of a remote driver may outlive this
     * process.
     */
    private final String unrevealedDigest = CrashNotifier.digestOf(CrashNotifier.newSecret());

    Drivers(LeadershipController controller, Threads threads, ControllerContext context) {
        this.controller = controller;
        this.threads = threads;
        this.context = context;
    }

    /** Records that the application also uses this leadership. */
    void usedByApplication(String leadership) {
        driverOnly.remove(leadership);
    }

    Registration add(String name, String leadership, Driver driver) {
        return add(name, leadership, driver, (part, run) -> new DriverListener(run));
    }

    void addScript(String name, String leadership, SupervisedScript script, ScriptHook.Surroundings node) {
        add(name, leadership, script, (part, run) -> new ScriptHook(threads, context, part, run, script, node));
    }

    private Registration add(
            String name, String leadership, Driver driver, BiFunction<Participation, DriverRun, LocalHook> listener) {
        Participation part = partIn(leadership);
        var run = new DriverRun(
                name,
                leadership,
                threads.node(),
                driver,
                threads.factory("awa-driver-" + threads.node()),
                context.wall(),
                pause -> {
                    controller.resign(leadership, pause);
                    return true;
                },
                ForeignText::masked);
        LocalHook hook = listener.apply(part, run);
        Optional.ofNullable(localDrivers.put(name, hook)).ifPresent(this::remove);

        controller.extendHandover(leadership, driver.timeout());
        part.addListener(hook);
        return () -> {
            if (localDrivers.remove(name, hook)) {
                remove(hook);
            }
        };
    }

    private void remove(LocalHook hook) {
        hook.close();
        leave(hook.run().status().leadership(), hook);
    }

    void processEnded(String exitProofDigest) {
        localDrivers.values().forEach(hook -> hook.processEnded(exitProofDigest));
    }

    /** Returns the existing participation, or a new one that only serves drivers. */
    private Participation partIn(String leadership) {
        return controller.findParticipation(leadership).orElseGet(() -> {
            Participation part = controller.participate(leadership, LeadershipOptions.DEFAULT);
            driverOnly.add(leadership);
            return part;
        });
    }

    private void leave(String leadership, LeadershipListener listener) {
        Optional<Participation> part = controller.findParticipation(leadership);
        part.ifPresent(each -> each.removeListener(listener));
        boolean isLast = status().stream().noneMatch(other -> other.leadership().equals(leadership));
        if (isLast && driverOnly.remove(leadership)) {
            part.ifPresent(Participation::close); // this node was in the election only for its drivers
        }
    }

    /** Handles a remote driver's poll: records its status, and waits for a change that the driver has not seen yet. */
    Attendance attend(DriverStatus status, Duration stop, Duration wait) throws InterruptedException {
        return attended(status, stop)
                .respond(
                        status,
                        wait,
                        () -> controller
                                .findParticipation(status.leadership())
                                .map(Participation::left)
                                .orElse(Duration.ZERO));
    }

    private RemoteHookSession attended(DriverStatus status, Duration stop) {
        String leadership = status.leadership();
        synchronized (attended) {
            RemoteHookSession known = attended.get(status.name());
            if (known != null
                    && known.isOf(leadership, stop)
                    && controller.findParticipation(leadership).isPresent()) {
                return known;
            }
            dismiss(status.name());
            validate(status, stop);
            Participation part = partIn(leadership);
            var driver = new RemoteHookSession(status, threads.node(), stop, unrevealedDigest, context.nanos());
            attended.put(status.name(), driver);
            Duration longest = attended.values().stream()
                    .filter(each -> each.status().leadership().equals(leadership))
                    .map(RemoteHookSession::stop)
                    .max(Comparator.naturalOrder())
                    .orElse(stop);
            controller.guard(part, driver, () -> unrevealedDigest, longest, longest);
            return driver;
        }
    }

    private void validate(DriverStatus status, Duration stop) {
        if (controller.isStoppedExternally(status.leadership())) {
            throw new IllegalArgumentException(
                    "a driver cannot follow a package; put the commands into the control script of the package");
        }
        if (stop.compareTo(MIN_STOP_TIMEOUT) < 0 || stop.compareTo(MAX_STOP_TIMEOUT) > 0) {
            throw new IllegalArgumentException("the stop timeout must be 1 s to 1 h, not " + stop.toMillis() + " ms");
        }
        if (localDrivers.containsKey(status.name())) {
            throw new IllegalArgumentException(
                    "this node already has a driver named " + status.name() + "; choose another name");
        }
        if (attended.size() >= MAX_REMOTE_DRIVERS) {
            throw new IllegalArgumentException(
                    MAX_REMOTE_DRIVERS + " drivers in other processes already use this node; stop one of them");
        }
    }

    /** Removes a remote driver. */
    void dismiss(String driver) {
        RemoteHookSession gone = attended.remove(driver);
        if (gone != null) {
            leave(gone.status().leadership(), gone);
        }
    }

    /** Returns the status of all drivers, sorted by name. */
    List<DriverStatus> status() {
        if (localDrivers.isEmpty() && attended.isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        localDrivers.values().stream().map(hook -> hook.run().status()),
                        attended.values().stream().map(RemoteHookSession::status))
                .sorted(Comparator.comparing(DriverStatus::name))
                .toList();
    }

    /** Returns the problems of all drivers. */
    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        for (LocalHook hook : localDrivers.values()) {
            DriverProblems.of(hook.run()).ifPresent(problems::add);
            hook.waitProblem().ifPresent(problems::add);
        }
        for (RemoteHookSession session : attended.values()) {
            DriverProblems.of(session).ifPresent(problems::add);
        }
        return problems;
    }

    /** Stops all drivers in this process concurrently. */
    void close() {
        localDrivers.values().forEach(hook -> hook.leadershipChanging(0, Optional.empty()));
        localDrivers.values().forEach(LocalHook::close);
    }
}
