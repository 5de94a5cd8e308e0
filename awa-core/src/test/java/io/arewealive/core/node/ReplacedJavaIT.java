package io.arewealive.core.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.failover.PackageStatus;
import io.arewealive.kv.KvValue;
import io.arewealive.status.Section;
import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A security update replaces the JDK while a node runs. Java starts programs through a helper in the JDK, and the new helper rejects the
 * running JVM. That is no failure of the node's packages, so they continue to run.
 */
@EnabledOnOs(OS.LINUX)
class ReplacedJavaIT {

    private static final String SERVICE = """
            #!/bin/sh
            d=$(dirname "$0")/..
            echo "$1" >>"$d/calls"
            case $1 in
             start) setsid sleep 97551 >/dev/null 2>&1 </dev/null & echo $! >"$d/pid" ;;
             stop) kill "$(cat "$d/pid")"; rm "$d/pid" ;;
             status) [ -e "$d/pid" ] && kill -0 "$(cat "$d/pid")" ;;
            esac
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"FORK", "VFORK", "POSIX_SPAWN"})
    @Tag("R18")
    @Tag("long")
    void packageContinuesWhenJdkIsUpdated(String mechanism) throws Exception {
        Path java = copyOfThisJava();
        Path script = Files.createDirectory(directory.resolve("packages")).resolve("db");
        Files.writeString(script, SERVICE);
        assertTrue(script.toFile().setExecutable(true));
        Process node = new ProcessBuilder(LoopbackOnly.confine(List.of(
                        java.resolve("bin/java").toString(),
                        "-Djdk.lang.Process.launchMechanism=" + mechanism,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Node.class.getName(),
                        directory.toString())))
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = node.inputReader(UTF_8)) {
            awaitStatus(node, output, "RUNNING ");

            update(java);

            if (mechanism.endsWith("FORK")) {
                long before = calls("status");
                TestCluster.awaiting().until(() -> calls("status") > before + 2);
                awaitStatus(node, output, "RUNNING ");
            } else {
                String shown = awaitStatus(node, output, "DEGRADED ");
                assertTrue(shown.contains("was replaced") && shown.contains("restart this process"), shown);
            }
            assertEquals(1, calls("start"));
            assertEquals(0, calls("stop"));
        } finally {
            node.getOutputStream().close();
            node.waitFor();
        }
    }

    private long calls(String word) throws IOException {
        try (Stream<String> all = Files.lines(directory.resolve("calls"))) {
            return all.filter(word::equals).count();
        }
    }

    private static String awaitStatus(Process node, BufferedReader output, String state) {
        return TestCluster.awaiting()
                .until(
                        () -> {
                            node.getOutputStream().write('\n');
                            node.getOutputStream().flush();
                            String line = output.readLine();
                            while (line != null && !line.startsWith(Node.PREFIX)) {
                                line = output.readLine();
                            }
                            return String.valueOf(line);
                        },
                        line -> line.startsWith(Node.PREFIX + state));
    }

    /** Copies the files that the JVM finds by its own path, and links the others. */
    private Path copyOfThisJava() throws IOException {
        Path original = Path.of(System.getProperty("java.home")).toRealPath();
        Path copy = directory.resolve("java");
        for (String folder : List.of("", "bin", "lib", "lib/server")) {
            Files.createDirectories(copy.resolve(folder));
            try (Stream<Path> files = Files.list(original.resolve(folder))) {
                for (Path file : files.toList()) {
                    Path to = copy.resolve(original.relativize(file).toString());
                    if (List.of("bin", "lib", "server")
                            .contains(file.getFileName().toString())) {
                        continue;
                    }
                    if (List.of("java", "libjli.so", "libjvm.so", "release", "jspawnhelper")
                            .contains(file.getFileName().toString())) {
                        Files.copy(file, to, StandardCopyOption.COPY_ATTRIBUTES);
                    } else {
                        Files.createSymbolicLink(to, file);
                    }
                }
            }
        }
        return copy;
    }

    private static void update(Path java) throws IOException {
        Path helper = java.resolve("lib/jspawnhelper");
        Files.delete(helper);
        Files.writeString(helper, "#!/bin/sh\necho Incorrect Java version >&2\nexit 1\n");
        assertTrue(helper.toFile().setExecutable(true));
        Path release = java.resolve("release");
        String text = Files.readString(release);
        assertFalse(text.isEmpty());
        Files.delete(release);
        Files.writeString(release, text.replaceAll("(?m)^(JAVA_RUNTIME_VERSION=).*", "$1\"17.0.99+9\""));
    }

    /** A node with one package. It prints the state of the package for each line that it reads. */
    static final class Node {

        static final String PREFIX = "package: ";

        private Node() {}

        public static void main(String... arguments) throws Exception {
            Path home = Path.of(arguments[0]);
            try (Awa awa = Awa.builder()
                    .cluster("updated")
                    .name("n1")
                    .first()
                    .set("awa.node.port", Integer.toString(Ports.free()))
                    .set("awa.data", home.resolve("data").toString())
                    .set("awa.packages", home.resolve("packages").toString())
                    .set("awa.store", "none")
                    .start()) {
                awa.awaitJoined(Duration.ofMinutes(1));
                var unused = awa.keyValue()
                        .set(PackageRecords.DEFINITIONS.key("db"), KvValue.of("{\"v\":1,\"pace\":\"1s\"}"));
                var lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
                while (lines.readLine() != null) {
                    System.out.println(PREFIX
                            + awa.status().sections().of(Section.PACKAGES).stream()
                                    .findFirst()
                                    .map(Node::describe)
                                    .orElse("none"));
                }
            }
        }

        private static String describe(PackageStatus status) {
            return status.state() + " " + status.problem().orElse("").replace("\n", " ");
        }
    }
}
