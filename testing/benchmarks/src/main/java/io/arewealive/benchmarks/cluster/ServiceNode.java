package io.arewealive.benchmarks.cluster;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.benchmarks.workload.CommandLoop;
import io.arewealive.benchmarks.workload.JobRuns;
import io.arewealive.benchmarks.workload.LockLoad;
import io.arewealive.benchmarks.workload.Postgres;
import io.arewealive.failover.Schedule;
import io.arewealive.health.HealthResult;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * A service that embeds a node and uses jobs, locks, leader tasks and health checks.
 *
 * <p>Arguments: cluster, name, profile, port, directory of the TLS keys or {@code -}, and {@code database} or the addresses of all nodes,
 * separated by commas; then
 * {@code awa.jobs.max-running} or {@code -}.
 */
public final class ServiceNode {

    private final Awa awa;
    private final int threadsWithoutAwa;
    private final JobRuns runs = new JobRuns();
    private final WatchedTask task = new WatchedTask();
    private final AtomicInteger runningTasks = new AtomicInteger();

    private ServiceNode(Awa awa, int threadsWithoutAwa) {
        this.awa = awa;
        this.threadsWithoutAwa = threadsWithoutAwa;
    }

    /** Starts the node and executes commands until stdin is closed. */
    public static void main(String... args) throws IOException {
        int threads = threadCount();
        AwaBuilder builder =
                Awa.builder().cluster(args[0]).name(args[1]).host("127.0.0.1").port(Integer.parseInt(args[3]));
        selectProfile(builder, args[2]);
        if (!args[4].equals("-")) {
            builder.keys(Path.of(args[4]));
        }
        if (args[5].equals("database")) {
            builder.database(Postgres.pool());
        } else {
            builder.data(Path.of("data")).bootstrap(args[5].split(",", -1));
        }
        if (!args[6].equals("-")) {
            builder.set("awa.jobs.max-running", args[6]);
        }
        try (Awa awa = builder.start()) {
            CommandLoop.run(new ServiceNode(awa, threads)::execute);
        }
    }

    /** A node chooses its lease only if no profile is set. */
    static void selectProfile(AwaBuilder builder, String profile) {
        if (!profile.equals("default")) {
            builder.set("awa.profile", profile);
        }
    }

    private String execute(String[] words) throws InterruptedException, ExecutionException {
        return switch (words[0]) {
            case "schedule" -> schedule(Integer.parseInt(words[1]), Duration.parse(words[2]));
            case "runs" -> runs.format(Instant.parse(words[1]));
            case "lock" -> LockLoad.execute(words, this::acquireAndRelease);
            case "contend" ->
                LockLoad.execute(
                        words,
                        own -> awa.failover()
                                .awaitLock("shared", LockLoad.EXPIRY, LockLoad.EXPIRY)
                                .acquired()
                                .orElseThrow()
                                .close());
            case "lead" -> lead(Integer.parseInt(words[1]));
            case "watch" -> task.start(awa.failover().leadership("watched"));
            case "spin" -> task.spin(Integer.parseInt(words[1]), Duration.parse(words[2]));
            case "checks" -> addHealthChecks(Integer.parseInt(words[1]));
            case "set" -> set(words[1], words[2]);
            case "entries" -> Long.toString(awa.log().status().commit());
            case "running" -> Integer.toString(runningTasks.get());
            case "threads" -> Integer.toString(threadCount() - threadsWithoutAwa - runningTasks.get());
            default -> KeyValueNode.execute(awa, words);
        };
    }

    private String set(String key, String value) {
        awa.settings()
                .set(awa.settings().newCommandId(), key, value, Duration.ofSeconds(10))
                .orElseThrow();
        return "";
    }

    private String addHealthChecks(int count) {
        for (int number = 0; number < count; number++) {
            awa.healthCheck("check-" + number, () -> HealthResult.UP);
        }
        return "";
    }

    private String schedule(int jobs, Duration period) {
        IntStream.range(0, jobs)
                .forEach(job ->
                        awa.failover().schedule("job-" + job, Schedule.every(period), due -> runs.add(job, due)));
        return "";
    }

    private void acquireAndRelease(String name) {
        awa.failover()
                .tryLock(name, LockLoad.EXPIRY)
                .orElseThrow(() -> new IllegalStateException(name + " was not acquired"))
                .close();
    }

    private String lead(int tasks) {
        for (int number = 0; number < tasks; number++) {
            awa.failover().leadership("task-" + number).whileLeader(token -> {
                runningTasks.incrementAndGet();
                try {
                    TimeUnit.DAYS.sleep(1);
                } finally {
                    runningTasks.decrementAndGet();
                }
            });
        }
        return "";
    }

    private static int threadCount() {
        return ManagementFactory.getThreadMXBean().getThreadCount();
    }
}
