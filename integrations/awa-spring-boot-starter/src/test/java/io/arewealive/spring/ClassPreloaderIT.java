package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.testkit.JavaProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.hsqldb.jdbc.JDBCDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.Bean;

/** Checks the preloading in a new JVM. {@code -Dtest.record=true} writes the list of classes. */
class ClassPreloaderIT {

    private static final Path LIST = Path.of("src/main/resources/io/arewealive/spring/startup-classes.txt");
    private static final Pattern LOADED =
            Pattern.compile("(?m)^((?:io\\.arewealive\\.(?!spring|testkit)|org\\.jgroups)[\\w.$]+) source: ");
    private static final Pattern INITIALIZED = Pattern.compile("Initializing '((?:io/arewealive/core|org/jgroups).*)'");

    @TempDir
    private Path directory;

    @Test
    @Tag("slow")
    void listMatchesTheClassesThatNodesLoad() throws Exception {
        String[] parts = classLog(TwoInstances.class, "-D" + ClassPreloader.IGNORE + "=true")
                .split(Pattern.quote(Checked.class.getName() + " source"), 2);
        List<String> loaded = new ArrayList<>(matches(LOADED, parts[0]));
        loaded.add("");
        loaded.addAll(matches(LOADED, parts[1]));
        if (Boolean.getBoolean("test.record")) {
            Files.writeString(LIST, String.join("\n", loaded) + "\n");
        }
        Set<String> listed = Set.copyOf(Files.readAllLines(LIST));

        long common = loaded.stream().filter(listed::contains).count();

        // A few differences only cost a little time, so not every new or renamed class needs a new list.
        assertTrue(
                common * 10 > Math.max(loaded.size(), listed.size()) * 9L,
                LIST + " is outdated; run mvn -pl :awa-spring-boot-starter -am verify"
                        + " -Dit.test=ClassPreloaderIT -Dtest.record=true");
    }

    @Test
    @Tag("slow")
    void loadsClassesWithoutInitializingThem() throws Exception {
        String log = classLog(OnlyPreloading.class, "-XX:ActiveProcessorCount=2");

        assertTrue(matches(LOADED, log).contains("org.jgroups.JChannel"));
        assertEquals(List.of(), matches(INITIALIZED, log));
    }

    @Test
    @Tag("slow")
    void loadsOnlyTheClassesOfTheChecksWithADatabase() throws Exception {
        List<String> loaded =
                matches(LOADED, classLog(OnlyPreloading.class, "-XX:ActiveProcessorCount=2", "-Dtest.database=true"));

        assertTrue(loaded.contains("io.arewealive.core.node.NodeData"));
        assertFalse(loaded.contains("org.jgroups.JChannel"));
    }

    @Test
    @Tag("slow")
    void loadsNothingOnASingleCore() throws Exception {
        assertEquals(List.of(), matches(LOADED, classLog(OnlyPreloading.class, "-XX:ActiveProcessorCount=1")));
    }

    @Test
    void threadHasExitedWhenTheContextIsClosed() {
        var preloader = new ClassPreloader();
        preloader.postProcessBeanFactory(new DefaultListableBeanFactory());
        List<Thread> threads = preloadThreads();

        preloader.destroy();

        assertFalse(threads.stream().anyMatch(Thread::isAlive));
    }

    private String classLog(Class<?> main, String... options) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add("-Xlog:class+load,class+init:file=classes.log:none");
        arguments.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        try (var program = new JavaProgram(directory, arguments)) {
            assertEquals(0, program.awaitExit(), program.output());
        }
        return Files.readString(directory.resolve("classes.log"));
    }

    private static List<String> matches(Pattern pattern, String log) {
        return pattern.matcher(log).results().map(found -> found.group(1)).toList();
    }

    private static List<Thread> preloadThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("awa-preload"))
                .toList();
    }

    /** Preloads the classes, and exits without starting a node. */
    static final class OnlyPreloading {

        private OnlyPreloading() {}

        public static void main(String... args) throws InterruptedException {
            var beans = new DefaultListableBeanFactory();
            if (Boolean.getBoolean("test.database")) {
                beans.registerSingleton("dataSource", new JDBCDataSource());
            }
            new ClassPreloader().postProcessBeanFactory(beans);
            for (Thread thread : preloadThreads()) {
                thread.join();
            }
        }
    }

    /** Is loaded when the node's setup has been checked, and so separates the two parts of the list. */
    static final class Checked {

        private Checked() {}

        static void load() {}
    }

    /** Starts two instances with a database and TLS. Halts after the second has joined, to omit the shutdown's classes. */
    static final class TwoInstances {

        @Bean
        DataSource database() {
            var database = new JDBCDataSource();
            database.setUrl("jdbc:hsqldb:mem:shop");
            database.setUser("SA");
            return database;
        }

        @Bean
        SmartInitializingSingleton endOfFirstPart() {
            return () -> Checked.load();
        }

        public static void main(String... args) throws InterruptedException {
            var applications = new Applications();
            boolean hasJoined = true;
            for (String name : List.of("one", "two")) {
                hasJoined &= applications
                        .start(
                                List.of(TwoInstances.class),
                                "awa.cluster=shop",
                                "awa.data=" + name,
                                "awa.discovery=database",
                                "awa.discovery.keys=database",
                                "awa.jmx.enabled=" + name.equals("one"))
                        .getBean(Awa.class)
                        .awaitJoined(Duration.ofSeconds(25));
            }
            Runtime.getRuntime().halt(hasJoined ? 0 : 1);
        }
    }
}
