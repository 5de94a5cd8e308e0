package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Three processes that compete for the same leadership. The leader repeatedly prints {@code ACTS} with the time of the monotonic clock,
 * which all processes of a machine share. Each process prints {@code READY} when all three are candidates.
 */
public final class LeaderCandidates implements AutoCloseable {

    public static final int SIZE = 3;

    private static final String ACTS = "ACTS ";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final Launcher launcher;
    private final List<RecordedProcess> processes = new ArrayList<>();

    /** Starts the process of the i-th candidate, for the first time or again. */
    @FunctionalInterface
    public interface Launcher {
        RecordedProcess start(int i) throws IOException;
    }

    /** What happens to the process of the leader. */
    @FunctionalInterface
    public interface Fault {
        void apply(RecordedProcess process) throws IOException, InterruptedException;
    }

    public LeaderCandidates(Launcher launcher) {
        this.launcher = launcher;
    }

    public void startAll() throws IOException, InterruptedException {
        for (int i = 0; i < SIZE; i++) {
            processes.add(launcher.start(i));
        }
        for (RecordedProcess process : processes) {
            awaitReady(process);
        }
    }

    private static void awaitReady(RecordedProcess process) throws InterruptedException {
        process.await("READY", process.startNanos(), "READY"::equals);
    }

    /** Returns the index of the process that was the latest to act as the leader. */
    public int leader() {
        return Wait.forValue(
                "a leader",
                POLL_INTERVAL,
                () -> processes.stream()
                        .filter(process -> !process.lastLine(ACTS).isEmpty())
                        .max(Comparator.comparingLong(process -> timestamp(process.lastLine(ACTS))))
                        .map(processes::indexOf));
    }

    public RecordedProcess process(int i) {
        return processes.get(i);
    }

    /** Moves the task to the Raft leader or to a follower. Only for {@link AwaCandidate}. */
    public void arrange(boolean onRaftLeader) throws IOException, InterruptedException {
        long since = System.nanoTime();
        for (RecordedProcess process : processes) {
            process.send(Boolean.toString(onRaftLeader));
        }
        for (RecordedProcess process : processes) {
            process.await("ARRANGED", since, "ARRANGED"::equals);
        }
    }

    /** Waits until another process has acted as the leader after {@code since}. Returns the time. */
    public long awaitNewLeader(int victim, long since) {
        List<RecordedProcess> others = new ArrayList<>(processes);
        others.remove(victim);
        return Wait.forValue(
                "a new leader",
                POLL_INTERVAL,
                () -> others.stream()
                        .flatMap(process -> process.linesSince(ACTS, since).stream())
                        .map(LeaderCandidates::timestamp)
                        .filter(nanos -> nanos - since >= 0)
                        .min(Comparator.naturalOrder()));
    }

    /** Lets the leader fail on an idle machine, and starts it again afterwards. Returns the time until another process has acted. */
    public double takeoverMillis(Fault fault) throws IOException, InterruptedException {
        CpuMonitor.awaitIdle();
        int victim = leader();
        long begin = System.nanoTime();
        fault.apply(process(victim));
        double millis = Wait.millis(begin, awaitNewLeader(victim, begin));
        restart(victim);
        return millis;
    }

    /** Returns how often another process has acted than just before. */
    public int takeoversSince(long since) {
        List<RecordedProcess> actors = List.copyOf(actsSince(since).values());
        return (int) IntStream.range(1, actors.size())
                .filter(i -> !actors.get(i).equals(actors.get(i - 1)))
                .count();
    }

    /** Returns the longest time until now in which no process has acted. */
    public double longestPauseMillis(long since) {
        long previous = since;
        double longest = 0;
        for (long nanos : actsSince(since).keySet()) {
            longest = Math.max(longest, Wait.millis(previous, nanos));
            previous = nanos;
        }
        return Math.max(longest, Wait.millis(previous, System.nanoTime()));
    }

    private SortedMap<Long, RecordedProcess> actsSince(long since) {
        SortedMap<Long, RecordedProcess> acts = new TreeMap<>();
        processes.forEach(
                process -> process.linesSince(ACTS, since).forEach(line -> acts.put(timestamp(line), process)));
        return acts;
    }

    private static long timestamp(String line) {
        return Long.parseLong(line.substring(ACTS.length()));
    }

    /** Kills the i-th process if it is still running, and starts it again. */
    public void restart(int i) throws IOException, InterruptedException {
        processes.get(i).close();
        processes.set(i, launcher.start(i));
        awaitReady(processes.get(i));
    }

    @Override
    public void close() {
        processes.forEach(RecordedProcess::close);
    }
}
