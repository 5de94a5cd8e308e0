package io.arewealive.benchmarks.peers;

import io.arewealive.benchmarks.workload.CommandLoop;
import io.arewealive.benchmarks.workload.JobRuns;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** The commands of a scheduler: {@code schedule JOBS PERIOD} and {@code runs DUE}. The process exits when stdin is closed. */
final class SchedulerCommands {

    /** The name of the instance that creates the tables and the jobs. It is ready before the others start. */
    static final String FIRST_INSTANCE = "0";

    private SchedulerCommands() {}

    /** Starts a scheduler whose jobs are due at each multiple of the period. */
    interface Starter {
        void start(int jobs, Duration period, JobRuns runs) throws Exception;
    }

    static void run(Starter starter) throws IOException {
        var runs = new JobRuns();
        CommandLoop.run(words -> switch (words[0]) {
            case "schedule" -> {
                starter.start(Integer.parseInt(words[1]), Duration.parse(words[2]), runs);
                yield "";
            }
            case "runs" -> runs.format(Instant.parse(words[1]));
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        });
        System.exit(0);
    }
}
