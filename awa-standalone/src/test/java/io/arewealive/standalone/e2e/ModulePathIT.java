package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Provides;
import java.lang.module.ModuleFinder;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The libraries and their required dependencies work as named modules, without options for the module system. */
class ModulePathIT {

    private static final Path SOURCES = Path.of("src/test/resources/modular");
    private static final String OWN = "awa-api,awa-core,awa-jmx,awa-snmp,awa-http";
    private static final String REQUIRED = "jgroups,parsson,jakarta.json-api,slf4j-api,snmp4j,httpcore5";
    private static final Path CONFIGURED = Path.of("src/test/resources/modular-configured");
    private static final String COMMONS =
            "commons-configuration2,commons-lang3,commons-text,commons-logging,commons-io";

    @TempDir
    Path home;

    @Test
    void modularApplicationRunsCluster() throws Exception {
        String libraries =
                jars(OWN + "," + REQUIRED).stream().map(Path::toString).collect(Collectors.joining(":"));
        String classes = home.resolve("classes").toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-p",
                                libraries,
                                "-d",
                                classes,
                                SOURCES + "/module-info.java",
                                SOURCES + "/Service.java"));
        java("-jar", jars("awa-core").get(0).toString(), "--cluster", "awa", "--dir", "keys");

        String output = java(
                "-p",
                classes + ":" + libraries,
                "-m",
                "com.example/com.example.Service",
                port(),
                port(),
                port(),
                port());

        assertTrue(output.contains("MBeans: 2\nmodule: io.arewealive.core\n"), output);
        assertFalse(Pattern.compile("Exception|Error|\\bdev\\b").matcher(output).find(), output);
    }

    /** {@link #modularApplicationRunsCluster} shows that a node starts without Commons Configuration. */
    @Test
    void modularApplicationPassesItsCommonsConfiguration() throws Exception {
        String libraries = jars("awa-api,awa-core," + REQUIRED + "," + COMMONS).stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        String classes = home.resolve("classes").toString();
        String[] arguments = {
            "-p", libraries, "-d", classes, CONFIGURED + "/module-info.java", CONFIGURED + "/Service.java"
        };
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));

        String output = java("-p", classes + File.pathSeparator + libraries, "-m", "com.example/com.example.Service");

        assertTrue(output.contains("awa.cluster=orders from MapConfiguration"), output);
    }

    @Test
    void modulesDeclareSameServicesAsClassPath() throws IOException {
        for (Path jar : jars(OWN)) {
            var module = ModuleFinder.of(jar).findAll().iterator().next().descriptor();
            Map<String, List<String>> listed = new HashMap<>();
            try (var archive = FileSystems.newFileSystem(jar);
                    Stream<Path> files = Files.walk(archive.getPath("META-INF"))) {
                for (Path file : files.filter(each -> each.toString().startsWith("META-INF/services/"))
                        .toList()) {
                    listed.put(file.getFileName().toString(), Files.readAllLines(file));
                }
            }

            assertEquals(
                    listed,
                    module.provides().stream().collect(Collectors.toMap(Provides::service, Provides::providers)));
        }
    }

    private String java(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        Path log = home.resolve("log");
        Process process = new ProcessBuilder(LoopbackOnly.confine(command))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean hasEnded = process.waitFor(2, TimeUnit.MINUTES);
        process.destroyForcibly();
        String output = Files.readString(log);
        assertTrue(hasEnded && process.exitValue() == 0, output);
        return output;
    }

    private static List<Path> jars(String names) throws IOException {
        List<Path> jars = new ArrayList<>();
        try (var files =
                Files.newDirectoryStream(Path.of("target/awa/lib").toAbsolutePath(), "{" + names + "}-*.jar")) {
            files.forEach(jars::add);
        }
        assertEquals(names.split(",", -1).length, jars.size(), jars::toString);
        return jars;
    }

    private static String port() {
        return Integer.toString(Ports.free());
    }
}
