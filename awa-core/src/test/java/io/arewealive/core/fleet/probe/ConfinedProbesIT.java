package io.arewealive.core.fleet.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.testkit.LoopbackOnly;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Probes in a process that, like the installed server, has fewer rights and another view than the tests. */
@EnabledOnOs(OS.LINUX)
class ConfinedProbesIT {
    @TempDir
    Path directory;

    /** Prints the state that a probe with these settings finds. */
    public static void main(String... settings) throws Exception {
        Map<String, String> values = Stream.of(settings)
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(each -> each[0], each -> each[1]));
        Probe probe = new ServiceSettings("web", values).probe(ServiceSettings.probeProviders());
        System.out.print(probe.look(Instant.EPOCH, Duration.ofMinutes(1)).code());
    }

    /** A plain name, such as python3, may be that of any other installation. */
    @ParameterizedTest
    @CsvSource({"titled: master, RUNNING", "titled, STOPPED"})
    void findsAProgramByItsTitleIfItsExecutableIsHidden(String title, String state) throws Exception {
        Path program = Files.copy(Path.of("/bin/sleep"), directory.resolve("titled"));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("--x------"));
        Process daemon =
                new ProcessBuilder("bash", "-c", "exec -a \"$1\" \"$0\" 300", program.toString(), title).start();
        try {
            assertEquals(state, probe("probe=process", "process=" + program));
        } finally {
            daemon.destroyForcibly();
        }
    }

    @Test
    void triesEachAddressOfAName() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.3"))) {
            assertEquals("RUNNING", probe("probe=tcp", "host=web.test", "port=" + server.getLocalPort()));
        }
    }

    @Test
    void triesEachAddressOfAUrl() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.3", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try {
            assertEquals(
                    "RUNNING",
                    probe(
                            "probe=http",
                            "url=http://web.test:" + server.getAddress().getPort() + "/"));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void findsAProgramAfterAReleaseHasSwitchedItsLink() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("sleep"), Path.of("/bin/sleep"));
        Process daemon = new ProcessBuilder(link.toString(), "300").start();
        try {
            Files.delete(link);
            Files.createSymbolicLink(link, Files.createFile(directory.resolve("next")));
            Probe probe = new ServiceSettings("web", Map.of("probe", "process", "process", link.toString()))
                    .probe(ServiceSettings.probeProviders());
            assertEquals(Finding.RUNNING, probe.look(Instant.EPOCH, Duration.ofMinutes(1)));
        } finally {
            daemon.destroyForcibly();
        }
    }

    private String probe(String... settings) throws Exception {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--bounding-set=-sys_ptrace", "--inh-caps=-sys_ptrace"));
        }
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 web.test\n127.0.0.3 web.test\n");
        command.addAll(LoopbackOnly.confine(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djdk.net.hosts.file=" + hosts,
                "-Dhttp.nonProxyHosts=*.test",
                "-cp",
                System.getProperty("java.class.path"),
                ConfinedProbesIT.class.getName())));
        command.addAll(List.of(settings));
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertTrue(process.waitFor(2, TimeUnit.MINUTES));
        return Files.readString(output);
    }
}
