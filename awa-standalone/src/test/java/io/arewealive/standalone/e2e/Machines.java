package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Runs the examples of the documentation. Its machines are directories here, each with a loopback address: {@code 10.0.0.N} and {@code db-N}
 * become 127.23.0.N. {@code pages/machine.sh} replaces programs that need more than that.
 */
final class Machines implements AutoCloseable {

    private static final Pattern PROMPT = Pattern.compile("(?m)^(?=[\\w-]*\\$ )");
    private static final long LONGEST_SECONDS = 120;

    private static final String IMPORTS = Stream.of(
                    "io.arewealive",
                    "io.arewealive.command",
                    "io.arewealive.event",
                    "io.arewealive.failover",
                    "io.arewealive.heartbeat",
                    "io.arewealive.jmx",
                    "io.arewealive.kv",
                    "io.arewealive.part",
                    "java.nio.file",
                    "java.time",
                    "java.util",
                    "java.util.function",
                    "javax.management",
                    "javax.management.remote",
                    "javax.rmi.ssl")
            .map(name -> "import " + name + ".*;\n")
            .collect(Collectors.joining());

    private final Path home;
    private final Map<String, String> replacements;

    /**
     * Creates machines.
     *
     * @param home a directory for their files
     * @param replacements text of the documentation, with values that work in this test
     */
    Machines(Path home, Map<String, String> replacements) throws IOException {
        this.home = home;
        this.replacements = replacements;
        Files.writeString(
                home.resolve("hosts"), """
                127.0.0.1 localhost %s
                127.23.0.1 db-1
                127.23.0.2 db-2
                127.23.0.3 db-3
                """.formatted(InetAddress.getLocalHost().getHostName()));
    }

    /** Ends all servers. */
    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            for (Path pids : files.filter(file -> file.endsWith("pids")).toList()) {
                for (String pid : Files.readAllLines(pids)) {
                    ProcessHandle.of(Long.parseLong(pid)).ifPresent(server -> {
                        server.destroyForcibly();
                        server.onExit().join();
                    });
                }
            }
        }
    }

    /** Returns the home directory of a machine. */
    Path directory(String machine) throws IOException {
        return Files.createDirectories(home.resolve(machine));
    }

    private String replace(String text) {
        String replaced = text;
        for (var replacement : replacements.entrySet()) {
            replaced = replaced.replace(replacement.getKey(), replacement.getValue());
        }
        return replaced;
    }

    /**
     * Runs the commands of a block, each on the machine that its prompt names, or else on the given one. Each machine continues in the
     * directory in which its last command ended. In a console block, lines without a prompt are output.
     */
    String execute(String machine, Block block) throws Exception {
        var output = new StringBuilder();
        for (String part : PROMPT.split(replace(block.text()), -1)) {
            int end = part.matches("(?s)[\\w-]*\\$ .*") ? part.indexOf("$ ") : -1;
            String command = block.language().equals("console")
                    ? part.lines().findFirst().orElse("")
                    : part;
            output.append(execute(
                    end > 0 ? part.substring(0, end) : machine, end < 0 ? command : command.substring(end + 2)));
        }
        return output.toString();
    }

    String execute(String machine, String command) throws Exception {
        Path script = Files.writeString(
                home.resolve("typed"),
                "set -e\n. " + Path.of("src/test/resources/pages/machine.sh").toAbsolutePath() + "\n" + command);
        return run(machine, List.of("bash", script.toString()));
    }

    /** Compiles a class, so that later statements on this machine can use it. */
    void compile(String machine, String name, String text) throws IOException {
        Path source = Files.writeString(directory(machine).resolve(name + ".java"), replace(text));
        var errors = new ByteArrayOutputStream();
        int compiled = ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-proc:none", "-cp", libraries(machine), source.toString());
        assertEquals(0, compiled, errors::toString);
    }

    /** Compiles and runs statements in the home directory of a machine. */
    String java(String machine, String statements) throws Exception {
        compile(
                machine,
                "Typed",
                IMPORTS + "class Typed {\n    public static void main(String... args) throws Exception {\n" + statements
                        + "System.exit(0);\n}}\n");
        return run(
                machine,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djavax.net.ssl.trustStore=awa-trust.p12",
                        "-Djavax.net.ssl.trustStorePassword=changeit",
                        "-cp",
                        libraries(machine),
                        "Typed"));
    }

    private String libraries(String machine) throws IOException {
        return System.getProperty("java.class.path") + File.pathSeparator + directory(machine);
    }

    private String run(String machine, List<String> command) throws Exception {
        Path output = Files.createTempFile(home, machine, ".out");
        var builder = new ProcessBuilder(command)
                .directory(directory(machine).toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(variable -> variable.startsWith("AWA_"));
        environment.put("HOME", directory(machine).toString());
        environment.put("MACHINE", machine);
        environment.put("MACHINES", home.toString());
        environment.put("ADDRESS", machine.startsWith("db-") ? "127.23.0." + machine.substring(3) : "127.0.0.1");
        environment.put("AWA", Launcher.command().get(0));
        environment.put(
                "JAVA_TOOL_OPTIONS",
                "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djdk.net.hosts.file=" + home.resolve("hosts"));
        Process process = builder.start();
        boolean ended = process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS);
        process.destroyForcibly();
        String text = Files.readString(output);
        assertTrue(ended && process.exitValue() == 0, () -> machine + ": " + command + "\n" + text);
        return text;
    }
}
