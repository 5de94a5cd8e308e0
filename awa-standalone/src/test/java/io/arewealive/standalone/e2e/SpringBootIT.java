package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Jdks;
import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jgroups.JChannel;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Services with Spring Boot 3.5 and 4, built and started like those of users: by Maven, in one jar each, with the library versions that
 * Spring Boot manages, and with Hibernate beside EclipseLink.
 */
@Tag("long")
class SpringBootIT {

    /** The Spring Boot versions, each with the EclipseLink version for its Jakarta Persistence. */
    private static final Map<String, String> ECLIPSELINK = Map.of("3.5.16", "4.0.9", "4.2.0", "5.0.1");

    private static final Path SOURCES = Path.of("src/test/resources/spring-boot");
    private static final Path JARS = Path.of("target/awa/lib");

    @TempDir
    private static Path projects;

    private static final List<Path> SERVICES = new ArrayList<>();

    @TempDir
    private Path home;

    @BeforeAll
    static void build() throws Exception {
        Path repository = repository();
        for (var each : ECLIPSELINK.entrySet()) {
            Path project = projects.resolve(each.getKey());
            Files.createDirectories(project.resolve("src/main/java/com/example"));
            Files.copy(SOURCES.resolve("Books.java"), project.resolve("src/main/java/com/example/Books.java"));
            Files.writeString(
                    project.resolve("pom.xml"),
                    Files.readString(SOURCES.resolve("pom.xml"))
                            .replace("@spring-boot@", each.getKey())
                            .replace("@eclipselink@", each.getValue())
                            .replace("@awa@", version()));
            run(project, "mvn", "-B", "-q", "package", "-Dmaven.repo.local=" + repository);
            SERVICES.add(project.resolve("target/books.jar"));
        }
    }

    /** Creates a local Maven repository that links to the user's and contains the archives of this build. */
    private static Path repository() throws IOException, URISyntaxException {
        Path jgroups = Path.of(JChannel.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path users = jgroups;
        while (!users.resolve("org/jgroups")
                .equals(jgroups.getParent().getParent().getParent())) {
            users = users.getParent();
        }
        Path repository = Files.createDirectories(projects.resolve("repository"));
        Path own = Files.createDirectories(repository.resolve("io/arewealive"));
        link(users, repository, "io");
        link(users.resolve("io"), repository.resolve("io"), "arewealive");
        for (String name : List.of("awa", "awa-api", "awa-core")) {
            Path place = Files.createDirectories(own.resolve(name).resolve(version()));
            String file = name + "-" + version();
            Path source = name.equals("awa") ? Path.of("..") : Path.of("..", name);
            Files.copy(source.resolve("pom.xml"), place.resolve(file + ".pom"));
            if (!name.equals("awa")) {
                Files.copy(JARS.resolve(file + ".jar"), place.resolve(file + ".jar"));
            }
        }
        return repository;
    }

    private static void link(Path from, Path to, String excluded) throws IOException {
        try (Stream<Path> all = Files.list(from)) {
            for (Path each : all.toList()) {
                if (!each.endsWith(excluded)) {
                    Files.createSymbolicLink(to.resolve(each.getFileName()), each);
                }
            }
        }
    }

    private static String version() throws IOException {
        try (Stream<Path> jars = Files.list(JARS)) {
            return jars.map(jar -> jar.getFileName().toString())
                    .filter(name -> name.startsWith("awa-core-"))
                    .map(name -> name.substring("awa-core-".length(), name.length() - ".jar".length()))
                    .findFirst()
                    .orElseThrow();
        }
    }

    static List<Path> jdks() throws IOException {
        return Jdks.all();
    }

    @ParameterizedTest
    @MethodSource("jdks")
    void bothVersionsFormOneCluster(Path jdk) throws Exception {
        int first = Ports.free();
        List<Path> logs = new ArrayList<>();
        List<Process> processes = new ArrayList<>();
        try {
            for (Path service : SERVICES) {
                boolean isFirst = processes.isEmpty();
                Path directory = Files.createDirectories(home.resolve(isFirst ? "first" : "second"));
                logs.add(directory.resolve("log"));
                processes.add(new ProcessBuilder(LoopbackOnly.confine(List.of(
                                jdk.resolve("bin/java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Dinstance=" + directory.getFileName(),
                                "-Dport=" + (isFirst ? first : Ports.free()),
                                isFirst ? "-Dfirst" : "-Djoin=" + first,
                                "-jar",
                                service.toString())))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start());
            }
            for (int i = 0; i < processes.size(); i++) {
                Process process = processes.get(i);
                Path log = logs.get(i);
                await().atMost(2, TimeUnit.MINUTES)
                        .until(() -> !process.isAlive()
                                || Files.readString(log).contains("both are online and in the database"));
                assertTrue(process.isAlive(), () -> text(log));
            }
            for (int i = 0; i < processes.size(); i++) {
                Path log = logs.get(i);
                processes.get(i).getOutputStream().close();
                assertTrue(processes.get(i).waitFor(1, TimeUnit.MINUTES), () -> text(log));
                assertEquals(0, processes.get(i).exitValue(), () -> text(log));
            }
        } finally {
            processes.forEach(Process::destroyForcibly);
        }
    }

    private static String text(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static void run(Path directory, String... command) throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean hasEnded = process.waitFor(10, TimeUnit.MINUTES);
        process.destroyForcibly();
        assertTrue(hasEnded && process.exitValue() == 0, () -> text(log));
    }
}
