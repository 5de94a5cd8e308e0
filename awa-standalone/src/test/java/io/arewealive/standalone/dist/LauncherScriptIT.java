package io.arewealive.standalone.dist;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Jdks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The distribution as a user unpacks it. A fake {@code java} shows what the script would have run. */
class LauncherScriptIT {

    @TempDir
    Path work;

    private Path awa;
    private Path home;

    @BeforeEach
    void unpack() throws IOException {
        Path tarball;
        try (Stream<Path> files = Files.list(Path.of("target"))) {
            tarball = files.filter(file -> file.toString().endsWith(".tar.gz"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no tarball in target; run mvn package first"));
        }
        Files.createDirectories(work.resolve("place"));
        var unpacked = run(
                Map.of(),
                "tar",
                "xzf",
                tarball.toAbsolutePath().toString(),
                "-C",
                work.resolve("place").toString());
        assertEquals(0, unpacked.code(), unpacked.err());
        try (Stream<Path> files = Files.list(work.resolve("place"))) {
            home = files.findFirst().orElseThrow();
        }
        awa = home.resolve("bin/awa");
    }

    @Test
    void containsExpectedFiles() {
        assertAll(Stream.of("bin/awa", "lib/classes.list", "conf/awa.properties", "share", "LICENSE", "NOTICE")
                .map(name -> () -> assertTrue(Files.exists(home.resolve(name)), name)));
    }

    @Test
    void insertsOnlyVersionIntoCheckAwa() throws IOException {
        Path plugin = home.resolve("bin/check_awa");
        String version = home.getFileName().toString().replaceFirst("^awa-", "");

        assertEquals(
                "check_awa " + version + "\n",
                run(Map.of(), plugin.toString(), "-V").out());
        assertEquals(
                Files.readString(Path.of("src/dist/bin/check_awa")).replace("@project.version@", version),
                Files.readString(plugin));
    }

    @Test
    void replacesScriptProcessByJvm() throws IOException {
        var run = run(Map.of("JAVA_HOME", fakeJdk("21.0.1"), "AWA_CDS", "off"), awa.toString(), "server");

        assertEquals("pid " + run.pid(), run.out().lines().findFirst().orElse(""));
    }

    @Test
    void passesArgumentsUnchanged() throws IOException {
        home = Files.move(home, work.resolve("a place"));
        awa = home.resolve("bin/awa");
        var run = run(
                Map.of("JAVA_HOME", fakeJdk("17.0.9"), "AWA_CDS", "off", "AWA_JAVA_OPTS", "-Xmx1g  -Dx=*"),
                awa.toString(),
                "kv",
                "set",
                "a b",
                "$(x) *\"'");

        List<String> lines = run.out().lines().toList();
        assertEquals(List.of("kv", "set", "a b", "$(x) *\"'"), lines.subList(lines.size() - 4, lines.size()));
        assertTrue(lines.indexOf("-Xmx1g") > lines.indexOf("-Xmx256m"), "the user's options override the default ones");
        assertTrue(lines.contains("-Dx=*"));
        assertTrue(lines.contains("-Dawa.home=" + home.toRealPath()));
    }

    /** systemd, cron and ssh often start programs without a locale. */
    @ParameterizedTest
    @ValueSource(strings = {"", "C", "POSIX"})
    void readsFilesAsUtf8WithoutLocale(String locale) throws IOException {
        Path settings = Files.writeString(work.resolve("awa.properties"), "awa.data=/srv/d\u00E4t\u00E4\n");

        var run = run(
                Map.of("LC_ALL", locale, "LC_CTYPE", "", "LANG", "", "AWA_CDS", "off"),
                awa.toString(),
                "config",
                "show",
                "--config",
                settings.toString());

        assertTrue(run.out().contains("awa.data=/srv/d\u00E4t\u00E4\n"), run::toString);
    }

    /** ssh passes on the locale of its client, which the server may lack. */
    @Test
    void refusesArgumentsThatMissingLocaleHasAltered() throws IOException {
        var run = run(
                Map.of("LC_ALL", "xx_XX.UTF-8", "AWA_CDS", "off"), awa.toString(), "kv", "set", "city", "Z\u00FCrich");

        assertTrue(
                run.err().contains("an argument contains characters that the locale of this process cannot encode"),
                run::toString);
    }

    @Test
    void usesOptionsWithPortOrFileOnlyForServer() throws IOException {
        List<String> exclusive = List.of(
                "-javaagent:a.jar=9404",
                "-agentlib:jdwp=transport=dt_socket,server=y,address=5005",
                "-agentpath:/x.so=port=1",
                "-Dcom.sun.management.jmxremote.port=9010",
                "-Xlog:gc*:file=gc.log");
        var environment = Map.of(
                "JAVA_HOME",
                fakeJdk("17.0.9"),
                "AWA_CDS",
                "off",
                "AWA_JAVA_OPTS",
                String.join(" ", exclusive) + " -Dawa.data=/x -Xlog:gc");

        List<String> server =
                run(environment, awa.toString(), "server").out().lines().toList();
        List<String> status =
                run(environment, awa.toString(), "status").out().lines().toList();

        assertTrue(server.containsAll(exclusive), server::toString);
        assertTrue(exclusive.stream().noneMatch(status::contains), status::toString);
        assertTrue(status.containsAll(List.of("-Dawa.data=/x", "-Xlog:gc")), status::toString);
    }

    @Test
    void runsThroughSymbolicLinks() throws IOException {
        Path elsewhere = Files.createDirectories(work.resolve("else where"));
        Files.createSymbolicLink(elsewhere.resolve("one"), awa);
        Files.createSymbolicLink(elsewhere.resolve("two"), Path.of("one"));

        var run = Run.of(elsewhere, Map.of("AWA_CDS", "off"), List.of("./two", "--help"));

        assertEquals(0, run.code(), run.err());
        assertTrue(run.out().contains("awa"), run.out());
    }

    /** A JVM does not start with an option or a log tag that it does not know. */
    @ParameterizedTest
    @CsvSource({"25.0.3, false", "26, true", "26.0.1, true", "31-ea, true"})
    void startsJavaThatLacksOptions(String version, boolean isNewer) throws IOException {
        List<String> given = run(Map.of("JAVA_HOME", fakeJdk(version), "AWA_CDS", "off"), awa.toString(), "status")
                .out()
                .lines()
                .toList();

        assertFalse(given.stream().anyMatch(each -> each.contains("PerfDataSamplingInterval")), given::toString);
        assertEquals(isNewer, given.contains("-XX:+IgnoreUnrecognizedVMOptions"), given::toString);
        assertEquals(isNewer, given.contains("-Xlog:all=error:stderr"), given::toString);
    }

    /** All JDKs of this machine, and those that {@code -Dtest.jdks=DIR:DIR} names. */
    @TestFactory
    Stream<DynamicTest> startsEachJavaWithoutWarning() throws IOException {
        List<Path> all = Jdks.all();
        assertFalse(all.isEmpty());
        return all.stream()
                .map(jdk -> DynamicTest.dynamicTest(jdk.toString(), () -> {
                    var run = run(Map.of("JAVA_HOME", jdk.toString(), "AWA_CDS", "off"), awa.toString(), "--version");

                    assertEquals("", run.err());
                    assertEquals(0, run.code());
                }));
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_412", "11.0.2", "16.0.1"})
    void rejectsOldJavaWithRemedy(String version) throws IOException {
        String jdk = fakeJdk(version);

        var run = run(Map.of("JAVA_HOME", jdk), awa.toString());

        assertEquals(78, run.code());
        assertEquals(
                "awa: " + jdk + "/bin/java is Java " + version + "; AWA needs 17 or newer: set JAVA_HOME\n", run.err());
    }

    @Test
    void reportsWrongJavaHome() {
        var run = run(Map.of("JAVA_HOME", "/no/such/jdk"), awa.toString());

        assertEquals(78, run.code());
        assertTrue(run.err().contains("JAVA_HOME=/no/such/jdk"), run.err());
    }

    @Test
    void reportsMissingJava() throws IOException {
        Path tools = Files.createDirectories(work.resolve("tools"));
        for (String tool : List.of("sh", "readlink")) {
            Files.createSymbolicLink(tools.resolve(tool), Path.of("/bin", tool));
        }

        var run = run(Map.of("JAVA_HOME", "", "PATH", tools.toString()), awa.toString());

        assertEquals(78, run.code());
        assertEquals("awa: no java found; install Java 17 or newer, or set JAVA_HOME\n", run.err());
    }

    @Test
    void createsClassArchiveInBackgroundAndUsesIt() throws IOException {
        Path nice = Files.createDirectories(work.resolve("hurried"))
                .resolve("nice"); // does not lower the priority: on a busy machine, the archive would never be ready
        Files.writeString(nice, "#!/bin/sh\nshift 2\nexec \"$@\"\n");
        assertTrue(nice.toFile().setExecutable(true));
        String path = nice.getParent() + ":" + System.getenv("PATH");
        Path classes =
                home.resolve("lib/classes.list"); // a few classes, because an archive of all takes ten times as long
        Files.write(
                classes,
                Files.readAllLines(classes).stream()
                        .filter(name -> name.startsWith("java/lang/") || name.endsWith("/Main"))
                        .toList());
        var first = run(Map.of("PATH", path), awa.toString(), "server", "--help");

        assertEquals(0, first.code(), first.err());
        await().atMost(Duration.ofMinutes(3)).until(() -> archives().size() == 1);
        await().atMost(Duration.ofSeconds(60)).until(() -> locks().isEmpty());
        Path loaded = work.resolve("loaded");
        var next = run(Map.of("AWA_JAVA_OPTS", logOfLoadedClasses(loaded)), awa.toString(), "server", "--help");
        assertEquals(new Run(next.pid(), 0, first.out(), ""), next);
        try (Stream<String> lines = Files.lines(loaded)) {
            assertTrue(
                    lines.anyMatch(
                            line -> line.contains("io.arewealive.standalone.Main ") && line.contains("shared objects")),
                    "the launcher comes from the archive");
        }
    }

    @Test
    void builtLauncherHasArchiveOfAllClasses() throws IOException {
        home = Path.of("target/awa").toAbsolutePath();
        run(Map.of(), home.resolve("bin/awa").toString(), "--version"); // creates the archive if it was deleted

        await().atMost(Duration.ofMinutes(3)).until(() -> archives().size() == 1);
        assertTrue(Files.size(archives().get(0)) > 30 << 20, "it holds all classes of the list");
    }

    @Test
    @Tag("long")
    void ignoresDamagedArchive() throws IOException {
        run(Map.of("AWA_CDS", "now"), awa.toString(), "--help");
        byte[] noise = new byte[(int) Files.size(archives().get(0))];
        Arrays.fill(noise, (byte) 0x5a);
        Files.write(archives().get(0), noise);

        var run = run(Map.of(), awa.toString(), "--help");

        assertEquals(0, run.code());
        assertEquals("", run.err());
    }

    @Test
    @Tag("long")
    void recreatesArchiveOfMovedDistribution() throws IOException {
        run(Map.of("AWA_CDS", "now"), awa.toString(), "--help");
        Path moved = work.resolve("moved");
        Files.move(home, moved);
        home = moved;

        var run = run(Map.of("AWA_CDS", "now"), moved.resolve("bin/awa").toString(), "--help");

        assertEquals(0, run.code(), run.err());
        assertEquals(
                moved.toRealPath().toString(),
                Files.readString(Path.of(archives().get(0) + ".home")).strip());
    }

    @Test
    void createsNoArchiveWhenSwitchedOff() throws IOException {
        run(Map.of("AWA_CDS", "off"), awa.toString(), "--help");

        assertTrue(archives().isEmpty());
        assertFalse(Files.exists(home.resolve("lib/awa.lock")));
    }

    @ParameterizedTest
    @CsvSource({"Linux, VFORK", "Darwin, FORK"})
    void choosesLaunchMechanismThatTheSystemHas(String system, String mechanism) throws IOException {
        assertTrue(Files.writeString(work.resolve("uname"), "#!/bin/sh\necho " + system + "\n")
                .toFile()
                .setExecutable(true));

        Run run = run(
                Map.of("JAVA_HOME", fakeJdk("17.0.1"), "AWA_CDS", "off", "PATH", work + ":" + System.getenv("PATH")),
                awa.toString(),
                "status");

        assertTrue(run.out().contains("launchMechanism=" + mechanism), run::toString);
    }

    private Run run(Map<String, String> environment, String... command) {
        return Run.of(work, environment, List.of(command));
    }

    private List<Path> archives() throws IOException {
        return libEndingWith(".jsa.home").stream()
                .map(file -> Path.of(file.toString().replaceFirst("\\.home$", "")))
                .toList();
    }

    private List<Path> locks() throws IOException {
        return libEndingWith(".lock");
    }

    private List<Path> libEndingWith(String end) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("lib"))) {
            return files.filter(file -> file.toString().endsWith(end)).toList();
        }
    }

    private static String logOfLoadedClasses(Path file) {
        return "-Xlog:class+load:file=" + file;
    }

    /** Creates a JDK whose {@code java} prints its process id and its arguments. */
    private String fakeJdk(String version) throws IOException {
        Path jdk = Files.createDirectories(work.resolve("jdk"));
        Files.writeString(
                jdk.resolve("release"),
                "JAVA_RUNTIME_VERSION=\"%s+1\"\nJAVA_VERSION=\"%s\"\n".formatted(version, version));
        Path java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho pid $$\nprintf '%s\\n' \"$@\"\n");
        assertTrue(java.toFile().setExecutable(true));
        return jdk.toString();
    }
}
