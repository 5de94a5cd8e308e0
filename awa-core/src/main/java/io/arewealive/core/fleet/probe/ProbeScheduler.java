package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.fleet.service.MonitoredService;
import io.arewealive.core.fleet.service.ProbeResults;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.show.FailureText;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Probes services, each at its own interval and on a thread of its own, so that a hanging probe delays no other. All methods must be called
 * by the same thread; probe threads only hand over their results.
 */
final class ProbeScheduler implements AutoCloseable {

    /** Probes that become due within this time start together, because waking a thread costs more than a probe. */
    private static final long BATCH_NANOS = Duration.ofMillis(10).toNanos();

    private static final Duration CONFIRMATION_INTERVAL = Duration.ofSeconds(1);
    /** The time until the next probe of a service whose state could not be determined. */
    private static final Duration UNKNOWN_RETRY_INTERVAL = Duration.ofSeconds(4);

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);
    /** The maximum number of services. */
    static final int MAX_SERVICES = 1_000;

    private static final int MAX_MESSAGE_LENGTH = 200;
    private static final long NEVER = Long.MAX_VALUE;
    /**
     * After its timeout and this time, a probe that does not return is abandoned, and the service is probed on another thread. The time
     * triples with each abandoned probe.
     */
    private static final Duration ABANDON_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_ABANDONED = 6;

    private final LongSupplier nanos;
    private final Supplier<Instant> wall;
    private final Runnable wake;
    private final ThreadPoolExecutor probeThreads;
    private final Map<MonitoredService, ServiceSchedule> schedules = new HashMap<>();
    private final PriorityQueue<ServiceSchedule> due =
            new PriorityQueue<>((one, other) -> Long.signum(one.dueNanos - other.dueNanos));
    private final Map<ServiceSchedule, ProbeRun> running = new HashMap<>();
    private final Queue<ProbeRun> completed = new ConcurrentLinkedQueue<>();
    private boolean hasNewResults;

    /** The schedule of one service. */
    private static final class ServiceSchedule {
        private final MonitoredService service;
        private long dueNanos;
        /** The number of abandoned probes that still occupy a thread. */
        private int abandonedProbes;

        private ServiceSchedule(MonitoredService service) {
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
        private volatile Finding finding = Finding.RUNNING;

        // guarded by this
        private Thread thread = Thread.currentThread();
        private boolean isRunning;

        private ProbeRun(ServiceSchedule round, long beganNanos) {
            this.schedule = round;
            this.startNanos = beganNanos;
            this.expected = round.service.results().confirmed().map(Finding::code);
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
                boolean unused = Thread.interrupted(); // the interrupt was meant for this run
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

    /** @param wake called when a probe returns a state other than the confirmed one, so that it is processed immediately */
    ProbeScheduler(Threads threads, LongSupplier nanos, Supplier<Instant> wall, Runnable wake) {
        this.nanos = nanos;
        this.wall = wall;
        this.wake = wake;
        this.probeThreads = new ThreadPoolExecutor(
                0,
                MAX_SERVICES,
                IDLE_TIMEOUT.toSeconds(),
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                threads.factory("awa-probe-" + threads.node()));
    }

    /** Returns the message of an exception in one line for people. */
    static String reason(Throwable e) {
        if (e instanceof UnknownHostException && !String.valueOf(e.getMessage()).contains(" ")) {
            return "the name " + e.getMessage() + " is not known"; // the message of Java is only the name
        }
        String message = FailureText.of(e);
        String line = message.lines().findFirst().orElse(message).strip();
        return line.length() > MAX_MESSAGE_LENGTH ? line.substring(0, MAX_MESSAGE_LENGTH) + "…" : line;
    }

    /** Sets whether this node monitors the service. */
    void setResponsible(MonitoredService service, boolean isTurn) {
        if (isTurn && !schedules.containsKey(service)) {
            var schedule = new ServiceSchedule(service);
            long interval = service.definition().service().interval().toNanos();
            schedule.dueNanos = nanos.getAsLong()
                    + Math.floorMod(
                            service.definition().name().hashCode() * 31L,
                            Math.min(interval, CONFIRMATION_INTERVAL.toNanos()));
            schedules.put(service, schedule);
            due.add(schedule);
        } else if (!isTurn && schedules.containsKey(service)) {
            ServiceSchedule schedule = schedules.remove(service);
            due.remove(schedule);
            service.reset();
        }
    }

    /** Probes a service as soon as possible, because the state of another one depends on it. */
    void probeSoon(MonitoredService service) {
        ServiceSchedule schedule = schedules.get(service);
        if (schedule != null
                && schedule.dueNanos - nanos.getAsLong() > 0
                && !running.containsKey(schedule)
                && due.remove(schedule)) {
            schedule.dueNanos = nanos.getAsLong();
            due.add(schedule);
        }
    }

    /** Probes a service now and accepts the result without retries, because an action has changed the service. */
    void probeNow(MonitoredService service) {
        ServiceSchedule schedule = schedules.get(service);
        if (schedule != null) {
            service.expectChange();
            ProbeRun last = running.remove(schedule);
            if (last != null) { // it may have seen the state before or during the action
                last.isLate = true;
                last.interrupt();
            }
            if (due.remove(schedule)) {
                schedule.dueNanos = nanos.getAsLong();
                due.add(schedule);
            }
        }
    }

    /**
     * Processes the results and starts the probes that are due. Returns the time in nanoseconds at which to call this again unless there is
     * a notification before.
     */
    long processDue() {
        for (ProbeRun run = completed.poll(); run != null; run = completed.poll()) {
            running.remove(run.schedule, run);
            run.schedule.abandonedProbes -= run.isAbandoned ? 1 : 0;
            if (!run.isLate) {
                addResult(run.schedule, run.finding);
            }
        }
        long now = nanos.getAsLong();
        running.values().forEach(run -> checkTimeout(run, now));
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

    /** Returns whether the confirmed state of a service has changed since the last call. */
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

    private static Finding noResponse(ServiceDefinition definition) {
        return Finding.of(
                ProbeCalls.silent(definition.probe()), "no answer within " + Units.format(definition.probeTimeout()));
    }

    private void start(ServiceSchedule schedule, long now) {
        ProbeRun last = running.get(schedule);
        if (last != null && last.isLate) { // it has not returned, which counts as no response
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
                running.remove(schedule); // the next one is tried when it is due
                addResult(schedule, Finding.of(StateCode.UNKNOWN, "too many other probes hang"));
            }
        }
        reschedule(schedule, now);
    }

    private void addResult(ServiceSchedule schedule, Finding finding) {
        if (schedules.get(schedule.service) != schedule) {
            return; // another node monitors it now
        }
        ProbeResults findings = schedule.service.results();
        boolean wasInDoubt = findings.isInDoubt();
        Optional<StateCode> before = findings.confirmed().map(Finding::code);
        schedule.service.addResult(finding, nanos.getAsLong());
        hasNewResults |= !findings.confirmed().map(Finding::code).equals(before);
        boolean wasNotSeen = finding.code() == StateCode.UNKNOWN; // as when too many programs run
        if (((!wasInDoubt && findings.isInDoubt()) || wasNotSeen) && due.remove(schedule)) {
            schedule.dueNanos = nanos.getAsLong(); // to confirm the state sooner
            reschedule(schedule, schedule.dueNanos, wasNotSeen ? UNKNOWN_RETRY_INTERVAL : CONFIRMATION_INTERVAL);
        }
    }

    private void reschedule(ServiceSchedule schedule, long now) {
        Duration interval = schedule.service.definition().service().interval();
        reschedule(schedule, now, schedule.service.results().isInDoubt() ? CONFIRMATION_INTERVAL : interval);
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

    /** Interrupts the running probes and does not wait for them. */
    @Override
    public void close() {
        probeThreads.shutdownNow();
    }
}
