package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkOnlyClientIT {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    @Test
    void clientWithOnlyTheJdkReadsInvokesAndListens(@TempDir Path directory) throws Exception {
        copy(JdkOnlyClient.class, directory);
        try (var extension = new JmxExtension().open(FakeContext.of(FakeAwa.threeNodes(), MBeanServer.class, server));
                var connector = JmxServer.start(server)) {
            var output = directory.resolve("output");
            var process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            directory.toString(),
                            JdkOnlyClient.class.getName(),
                            connector.url().toString())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertTrue(process.waitFor(60, TimeUnit.SECONDS), extension.toString());
            } finally {
                process.destroyForcibly();
            }

            var text = Files.readString(output);
            assertEquals(0, process.exitValue(), text);
            assertTrue(text.contains("read Cluster StatusLines"), text);
            assertTrue(text.contains("read NodeTable Nodes"), text);
            assertTrue(text.contains("read Config Settings"), text);
            assertTrue(text.contains("outcome done"), text);
            assertTrue(text.contains("received awa.table.change the row of web-4 changed"), text);
            assertTrue(text.contains("refused commandId \"x\" must be a UUID"), text);
        }
    }

    private static void copy(Class<?> type, Path directory) throws Exception {
        var file = type.getName().replace('.', '/') + ".class";
        URI source = type.getClassLoader().getResource(file).toURI();
        Files.createDirectories(directory.resolve(file).getParent());
        Files.copy(Path.of(source), directory.resolve(file));
    }
}
