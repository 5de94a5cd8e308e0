package io.arewealive.benchmarks.startup;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.ClassPath;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Measures the start of a {@link FloorServer} until it has answered a JMX client: alone, and when it also joins a running member. */
final class StartupFloor {

    private static final String READY = "READY ";

    private final BenchmarkContext context;
    private final Path directory;
    private final String password = UUID.randomUUID().toString();

    /** Without a logging library, which the floor does not need. */
    private final String classPath = ClassPath.current()
            .filter(name -> name.startsWith("jgroups") || name.startsWith("benchmarks"))
            .toString();

    StartupFloor(BenchmarkContext context) throws IOException {
        this.context = context;
        this.directory = context.createDirectory("floor");
        context.keys().copyTo(directory);
    }

    void measure() throws IOException, InterruptedException {
        int seed = LoopbackPorts.free();
        List<Double> alone = new ArrayList<>();
        List<Double> joining = new ArrayList<>();
        try (RecordedProcess member = start("", seed, seed)) {
            awaitAnswer(member);
            String options = hasLauncherArchive() ? createArchive(seed) : "";
            for (int round = 0; round < context.rounds() * 2; round++) {
                int port = LoopbackPorts.free();
                alone.add(measureStart(options, port, port));
                joining.add(measureStart(options, LoopbackPorts.free(), seed));
            }
        }
        context.report().addPeerResult(MeasurementNames.RESTART, "ms", MeasurementNames.FLOOR, alone);
        context.report().addPeerResult(MeasurementNames.RESTART, "ms", "floor that joins a member", joining);
    }

    private boolean hasLauncherArchive() throws IOException {
        try (Stream<Path> files = Files.list(context.options().script().resolveSibling("../lib"))) {
            return files.anyMatch(file -> file.toString().endsWith(".jsa"));
        }
    }

    /** Creates a class archive in the same way as the launcher, and returns the JVM options that use it. */
    private String createArchive(int seed) throws IOException, InterruptedException {
        measureStart("-XX:DumpLoadedClassList=classes.list", LoopbackPorts.free(), seed);
        String options =
                "-Xshare:dump -XX:-UseSerialGC -XX:+UseG1GC -XX:SharedClassListFile=classes.list -XX:SharedArchiveFile=floor.jsa";
        try (RecordedProcess dump = launch(options + " -Xms256m -Xmn128m", "")) {
            dump.finish();
        }
        return "-Xshare:on -XX:SharedArchiveFile=floor.jsa";
    }

    private double measureStart(String options, int port, int seed) throws IOException, InterruptedException {
        try (RecordedProcess server = start(options, port, seed)) {
            double millis = Wait.millis(server.startNanos(), awaitAnswer(server));
            server.finish();
            return millis;
        }
    }

    private RecordedProcess start(String options, int port, int seed) throws IOException {
        return launch(options, port + " " + seed + " " + password);
    }

    /** The script of the launcher supplies the JVM and its options. A main class among the additional options takes the place of its own. */
    private RecordedProcess launch(String options, String arguments) throws IOException {
        Files.writeString(
                directory.resolve("arguments"),
                options + " -cp \"" + classPath + "\" " + FloorServer.class.getName() + " " + arguments);
        return RecordedProcess.start(
                "floor",
                directory,
                List.of(
                        "env",
                        "AWA_JAVA_OPTS=@arguments",
                        context.options().script().toString(),
                        "server"));
    }

    @SuppressWarnings("BanJNDI") // the address comes from a process that this benchmark started
    private long awaitAnswer(RecordedProcess server) throws IOException, InterruptedException {
        server.await(READY, server.startNanos(), line -> line.startsWith(READY));
        var address = new JMXServiceURL(server.lastLine(READY).substring(READY.length()));
        try (JMXConnector client = JMXConnectorFactory.connect(address, Map.of(JMXConnector.CREDENTIALS, password))) {
            client.getMBeanServerConnection().getMBeanCount();
            return System.nanoTime();
        }
    }
}
