package io.arewealive.benchmarks.health;

import io.arewealive.benchmarks.harness.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/** Injects a fault into a group repeatedly, and returns the milliseconds until each fault was visible elsewhere. */
final class FaultRounds implements Callable<List<Double>> {

    /** A node that resumes after SIGSTOP extends its timeouts for a while. The next fault must not occur during that time. */
    private static final Duration AWA_RECOVERY = Duration.ofSeconds(10);

    /** The range of the random delay before a fault that polling does not detect. It covers several heartbeats. */
    private static final Duration UNPOLLED_RANGE = Duration.ofSeconds(1);

    private final MonitoredGroup group;
    private final Fault fault;
    private final int rounds;
    private final ExecutorService threads;

    FaultRounds(MonitoredGroup group, Fault fault, int rounds, ExecutorService threads) {
        this.group = group;
        this.fault = fault;
        this.rounds = rounds;
        this.threads = threads;
    }

    @Override
    public List<Double> call() throws IOException, InterruptedException, ExecutionException {
        List<Double> millis = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            group.restore();
            for (Future<Double> time : threads.invokeAll(injections(round))) {
                millis.add(time.get());
            }
            if (fault == Fault.HANG && group.server().isEmpty()) {
                Thread.sleep(AWA_RECOVERY.toMillis());
            }
        }
        return millis;
    }

    /**
     * Polling finds the faults of all instances independently, so one round gives a sample for each instance. The
     * samples lie in different parts of the polling period, which steadies the median of a few rounds. AWA's other
     * faults have one victim, because the other instances are the observers.
     */
    private List<Callable<Double>> injections(int round) {
        List<SpringProcess> instances = group.instances();
        int size = instances.size();
        List<Callable<Double>> injections = new ArrayList<>();
        if (group.server().isPresent() || fault == Fault.FAILED_CHECK) {
            long partMillis = group.pollingPeriod().toMillis() / size;
            for (int part = 0; part < size; part++) {
                SpringProcess victim = instances.get((round + part) % size);
                long delayMillis =
                        part * partMillis + ThreadLocalRandom.current().nextLong(partMillis);
                injections.add(() -> measure(victim, delayMillis));
            }
        } else {
            long delayMillis = ThreadLocalRandom.current().nextLong(UNPOLLED_RANGE.toMillis());
            injections.add(() -> measure(instances.get(round % size), delayMillis));
        }
        return injections;
    }

    private double measure(SpringProcess victim, long delayMillis) throws IOException, InterruptedException {
        Thread.sleep(delayMillis);
        long begin = System.nanoTime();
        fault.inject(victim);
        double millis = 0;
        for (SpringProcess observer : group.observersOf(victim)) {
            millis = Math.max(millis, Wait.millis(begin, observer.awaitStatus(victim, fault.status(), begin)));
        }
        fault.clear(victim);
        return millis;
    }
}
