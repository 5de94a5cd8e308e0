package io.arewealive.core.fleet.monitor;

import io.arewealive.core.fleet.probe.ProbeCalls;
import io.arewealive.core.fleet.rules.TargetController;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Probes services, each at its own interval and on its own thread, so that a hung probe does not delay other probes.
 * All methods must be called by the same thread; probe threads only hand over their results.
 */
final class ProbeScheduler {

    /** Probes that become due within this time start together, because waking a thread costs more than a probe. */
    private static final long BATCH_NANOS = Duration.ofMillis(10).toNanos();

    private static final Duration MAX_FIRST_DELAY = Duration.ofSeconds(1);

    /** The time until the next probe of a service whose state could not be determined. */
    private static final Duration UNKNOWN_RETRY_INTERVAL = Duration.ofSeconds(4);

    private static final long NEVER = Long.MAX_VALUE;
    /**
     * How long a probe may keep running past its timeout before the probe is abandoned. The service can then be probed
     * on another thread. This delay triples with each abandoned probe of the service.
     */
    private static final Duration ABANDON_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_ABANDONED = 6;

    private final LongSupplier nanos;
    private final Supplier<Instant> wall;
    private final Runnable wake;
    private final Executor probeThreads;
    private final Map<TargetController, ServiceSchedule> schedules = new HashMap<>();
    private final PriorityQueue<ServiceSchedule> due =
            new PriorityQueue<>((one, other) -> Long.signum(one.dueNanos - other.dueNanos));
    private final Map<ServiceSchedule, ProbeRun> running = new LinkedHashMap<>();
    private final Queue<ProbeRun> completed = new ConcurrentLinkedQueue<>();
    private boolean hasNewResults;

    /** The schedule of one service. */
    private static final class ServiceSchedule {
        private final TargetController service;
        private long dueNanos;
        /** The number of abandoned probes that still occupy a thread. */
        private int abandonedProbes;

        private ServiceSchedule(TargetController service) {
            this.service = service;
        }
    }

    /** A single run of a probe. */
    private final class ProbeRun implements Runnable {
        private final ServiceSchedule schedule;
        private final long startNanos;
        private final Optional<StateCode> expected;
        private boolean isLate;
        private boolean isAbandoned;
        private volatile Observation finding = Observation.HEALTHY;

        // guarded by this
        private Thread thread = Thread.currentThread();
        private boolean isRunning;

        private ProbeRun(ServiceSchedule round, long beganNanos) {
            this.schedule = round;
            this.startNanos = beganNanos;
            this.expected = round.service.confirmedCode();
        }

        @Override
        public void run() {
            synchronized (this) {
                thread = Thread.currentThread();
                isRunning = true;
            }
            ServiceDefinition definition = schedule.service.definition();
            finding = ProbeCalls.run(definition.probe(), wall.get(), definition.probeTimeout());
            synchronized (this) {
                isRunning = false;
                boolean unused = Thread.interrupted(); // clear an interrupt that was meant for this run
            }
            completed.add(this);
            if (!Optional.of(finding.code()).equals(expected)) {
                wake.run();
            }
        }

        private synchronized void interrupt() {
            if (isRunning) {
                thread.interrupt();
            }
        }
    }

    /**
     * Creates a scheduler.
     *
     * @param wake called when a probe returns a state that differs from the confirmed state, so that the result is
     *     processed immediately
     */
    ProbeScheduler(Executor probeThreads, LongSupplier nanos, Supplier<Instant> wall, Runnable wake) {
        this.nanos = nanos;
        this.wall = wall;
        this.wake = wake;
        this.probeThreads = probeThreads;
    }

    boolean isProbed(TargetController service) {
        return schedules.containsKey(service);
    }

    /** Sets whether this node probes the service. */
    void setProbed(TargetController service, boolean isTurn) {
        if (isTurn && !schedules.containsKey(service)) {
            var schedule = new ServiceSchedule(service);
            long interval = service.definition().service().interval().toNanos();
            schedule.dueNanos = nanos.getAsLong()
                    + Math.floorMod(
                            service.definition().name().hashCode() * 31L,
                            Math.min(interval, MAX_FIRST_DELAY.toNanos()));
            schedules.put(service, schedule);
            due.add(schedule);
        } else if (!isTurn && schedules.containsKey(service)) {
            ServiceSchedule schedule = schedules.remove(service);
            due.remove(schedule);
        }
    }

    /**
     * Moves the next probe of a service forward to now, unless a probe is already running. Used, for example, when the
     * state of another target depends on the result.
     */
    void probeSoon(TargetController service) {
        ServiceSchedule schedule = schedules.get(service);
        if (schedule != null
                && schedule.dueNanos - nanos.getAsLong() > 0
                && !running.containsKey(schedule)
                && due.remove(schedule)) {
            schedule.dueNanos = nanos.getAsLong();
            due.add(schedule);
        }
    }

    /**
     * Discards any running probe of a service and schedules a new probe immediately, because an action has changed the
     * service.
     */
    void probeNow(TargetController service) {
        ServiceSchedule schedule = schedules.get(service);
        if (schedule != null) {
            ProbeRun last = running.remove(schedule);
            if (last != null) { // discard it: it may have seen the state before or during the action
                last.isLate = true;
                last.interrupt();
            }
            if (due.remove(schedule)) {
                schedule.dueNanos = nanos.getAsLong();
                due.add(schedule);
            }
        }
    }

    /** Passes the results of completed probes to the controllers, and reports the probes that have timed out. */
    void collectResults() {
        for (ProbeRun run = completed.poll(); run != null; run = completed.poll()) {
            running.remove(run.schedule, run);
            run.schedule.abandonedProbes -= run.isAbandoned ? 1 : 0;
            if (!run.isLate) {
                addResult(run.schedule, run.finding);
            }
        }
        long now = nanos.getAsLong();
        running.values().forEach(run -> checkTimeout(run, now));
    }

    /**
     * Starts the probes that are due. Returns the monotonic time at which the caller should collect results again,
     * unless it is woken earlier.
     */
    long startDue() {
        long now = nanos.getAsLong();
        while (!due.isEmpty() && due.peek().dueNanos - now <= 0) {
            ServiceSchedule schedule = due.remove();
            start(schedule, now);
        }
        long late = running.values().stream()
                .filter(run -> !run.isLate)
                .mapToLong(ProbeScheduler::limit)
                .min()
                .orElse(NEVER);
        long next = due.isEmpty() ? NEVER : due.peek().dueNanos + BATCH_NANOS;
        return Math.min(late, next);
    }

    /**
     * Returns true if a controller must make a decision because a probe result has arrived since the last call. Resets
     * that flag.
     */
    boolean takeNewResults() {
        boolean had = hasNewResults;
        hasNewResults = false;
        return had;
    }

    private static long limit(ProbeRun run) {
        return run.startNanos + run.schedule.service.definition().probeTimeout().toNanos();
    }

    private void checkTimeout(ProbeRun run, long now) {
        if (!run.isLate && now - limit(run) >= 0) {
            run.isLate = true;
            run.interrupt();
            addResult(run.schedule, noResponse(run.schedule.service.definition()));
        }
    }

    private static Observation noResponse(ServiceDefinition definition) {
        return ProbeCalls.timedOut(definition.probe(), definition.probeTimeout());
    }

    private void start(ServiceSchedule schedule, long now) {
        ProbeRun last = running.get(schedule);
        if (last != null && last.isLate) { // the previous probe still hangs, which counts as no response
            addResult(schedule, noResponse(schedule.service.definition()));
            if (schedule.abandonedProbes < MAX_ABANDONED
                    && now - limit(last)
                            >= ABANDON_TIMEOUT
                                    .multipliedBy(Math.round(Math.pow(3, schedule.abandonedProbes)))
                                    .toNanos()) {
                running.remove(schedule);
                last.isAbandoned = true;
                schedule.abandonedProbes++;
                last = null;
            }
        }
        if (last == null) {
            var run = new ProbeRun(schedule, now);
            running.put(schedule, run);
            try {
                probeThreads.execute(run);
            } catch (RejectedExecutionException e) {
                running.remove(schedule); // try again when the next probe is due
                addResult(schedule, Observation.unknown("too many other probes hang"));
            }
        }
        reschedule(schedule, now);
    }

    private void addResult(ServiceSchedule schedule, Observation finding) {
        if (schedules.get(schedule.service) != schedule) {
            return; // ignore the result: another node monitors the service now
        }
        Duration before = schedule.service.interval();
        hasNewResults |= schedule.service.observed(finding, nanos.getAsLong(), wall.get());
        Duration interval = schedule.service.interval();
        boolean wasNotSeen = finding.code() == StateCode.UNKNOWN; // for example, too many programs are running
        if ((interval.compareTo(before) < 0 || wasNotSeen) && due.remove(schedule)) {
            schedule.dueNanos = nanos.getAsLong(); // probe earlier, to confirm the state sooner
            reschedule(schedule, schedule.dueNanos, wasNotSeen ? UNKNOWN_RETRY_INTERVAL : interval);
        }
    }

    private void reschedule(ServiceSchedule schedule, long now) {
        reschedule(schedule, now, schedule.service.interval());
    }

    private void reschedule(ServiceSchedule schedule, long now, Duration most) {
        Duration interval = schedule.service.definition().service().interval();
        long pace = (interval.compareTo(most) < 0 ? interval : most).toNanos();
        long next = schedule.dueNanos + pace;
        schedule.dueNanos = next - now > 0 ? next : now + pace;
        if (schedules.get(schedule.service) == schedule) {
            due.add(schedule);
        }
    }
}
