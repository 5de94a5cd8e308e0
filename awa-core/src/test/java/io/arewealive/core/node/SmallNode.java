package io.arewealive.core.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.testkit.LoopbackOnly;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A complete node in its own process, with as little memory as the launcher gives it. The process exits when it runs out of memory, and
 * writes rows on request.
 */
final class SmallNode implements AutoCloseable {

    private static final String PREFIX = "small node: ";

    private final Process process;
    private final BufferedReader out;
    private final int port;

    private SmallNode(Process process, int port) {
        this.process = process;
        this.out = process.inputReader(UTF_8);
        this.port = port;
    }

    static SmallNode start(Path directory, Optional<Path> keys, int port) throws IOException {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx64m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SmallNode.class.getName(),
                directory.toString(),
                keys.map(Path::toString).orElse(""),
                Integer.toString(port));
        return new SmallNode(
                new ProcessBuilder(LoopbackOnly.confine(command))
                        .redirectErrorStream(true)
                        .start(),
                port);
    }

    int port() {
        return port;
    }

    /** Waits until the node has started. */
    SmallNode awaitUp() throws IOException {
        readResponse();
        return this;
    }

    /** Lets the node add a row, and returns the type of the outcome. */
    String write(String row) throws IOException {
        process.getOutputStream().write((row + "\n").getBytes(UTF_8));
        process.getOutputStream().flush();
        return readResponse();
    }

    private String readResponse() throws IOException {
        String last = "";
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            last = line;
            if (line.startsWith(PREFIX)) {
                return line.substring(PREFIX.length());
            }
        }
        throw new IOException("the process of the node has ended: " + last);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** Arguments: directory, directory of the keys or nothing, port. */
    public static void main(String[] args) throws IOException {
        try (var cluster = new TestCluster(Path.of(args[0]), Transport.TCP)) {
            if (!args[1].isEmpty()) {
                cluster.with("awa.security.keystore", args[1]);
            }
            var node = cluster.startAll(Integer.parseInt(args[2]), "small").node("small");
            System.out.println(PREFIX + "up");
            var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String row = in.readLine(); row != null; row = in.readLine()) {
                var outcome = node.nodes().add(node.nodes().newCommandId(), row, "127.1.0.1", 1, Duration.ofSeconds(2));
                System.out.println(PREFIX + outcome.getClass().getSimpleName());
            }
        }
    }
}
