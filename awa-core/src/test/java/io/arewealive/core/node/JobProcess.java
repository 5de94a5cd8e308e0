package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.failover.Schedule;
import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** A service in its own process with a job that runs until it is interrupted. */
final class JobProcess implements AutoCloseable {

    static final Schedule SCHEDULE = Schedule.every(Duration.ofSeconds(2));
    static final String BEGAN = "the job began";
    static final String INTERRUPTED = "the job was interrupted";

    private final Process process;
    private final Path output;

    /** Starts a node that has the same name as its job. */
    JobProcess(Path directory, String name, int port, int joinPort) throws IOException {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx64m",
                "-cp",
                System.getProperty("java.class.path"),
                JobProcess.class.getName(),
                directory.toString(),
                name,
                Integer.toString(port),
                Integer.toString(joinPort));
        output = directory.resolve(name + ".log");
        process = new ProcessBuilder(LoopbackOnly.confine(command))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    boolean hasPrinted(String text) throws IOException {
        return Files.readString(output).contains(text);
    }

    void signal(String signal) {
        assertTrue(Processes.signal(process.pid(), signal));
    }

    /** Kills the process with {@code kill -9}. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    /** Arguments: directory, name, port, port to join. The process ends with its standard input. */
    public static void main(String[] args) throws IOException {
        try (var cluster = new TestCluster(Path.of(args[0]), Transport.TCP)) {
            Awa awa = cluster.start(args[1], Integer.parseInt(args[2]), false, Integer.parseInt(args[3]));
            awa.failover().schedule(args[1], SCHEDULE, due -> {
                System.out.println(BEGAN);
                try {
                    new CountDownLatch(1).await();
                } finally {
                    System.out.println(INTERRUPTED);
                }
            });
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
