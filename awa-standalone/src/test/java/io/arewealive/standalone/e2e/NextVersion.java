package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Protocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A distribution that behaves like the next version: it has a higher protocol number, a longer status, a new command and a new event type.
 * It is compiled from the current sources, of which a few lines are replaced.
 */
final class NextVersion {

    private static final Path BUILT = Path.of("target/awa").toAbsolutePath();
    private static final Path CORE = Path.of("../awa-core/src/main/java/io/arewealive/core");
    private static final Path API = Path.of("../awa-api/src/main/java/io/arewealive");

    private static final int NEXT_PROTOCOL = Protocol.VERSION + 1;

    private final Path home;
    private final List<Path> sources = new ArrayList<>();

    private NextVersion(Path home) {
        this.home = home;
    }

    /** Builds the next version in a directory and returns its launcher. */
    static Path in(Path directory) throws IOException {
        var next = new NextVersion(directory.resolve("next"));
        next.copy();
        next.changeSources();
        next.compile();
        return next.home.resolve("bin/awa");
    }

    /** Writes the changed sources to the directory {@code src}. Fails if one of them no longer contains what is to be replaced. */
    static void writeSources(Path directory) throws IOException {
        new NextVersion(directory).changeSources();
    }

    private void changeSources() throws IOException {
        change(
                CORE.resolve("base/wire/Protocol.java"),
                "int VERSION = " + Protocol.VERSION + ";",
                "int VERSION = " + NEXT_PROTOCOL + ";");
        for (String dependent : List.of("context/ProtocolVersions", "presence/StatusPolling", "status/StatusBuilder")) {
            change(CORE.resolve("consensus/machine/" + dependent
                    + ".java")); // recompiled, because javac inlines the version number
        }
        change(
                CORE.resolve("consensus/step/NodeFacts.java"),
                "platform.write(out);",
                "platform.write(out); out.text(\"and more\");");
        change(
                API.resolve("event/EventType.java"),
                "public enum EventType {",
                "public enum EventType { NEWS(\"awa.news\", \"News.\"),");
        change(
                CORE.resolve("consensus/state/Command.java"),
                "case 46 -> new Noop();",
                "case 46, 146 -> new Noop();",
                "record Noop() implements Command, OfNoNode {",
                "record Noop() implements Command, OfNoNode { @Override public int protocol() { return " + NEXT_PROTOCOL
                        + "; }",
                "out.u8(46);",
                "out.u8(146);",
                "return CommandResult.done(context.index());",
                "context.addEvent(EventType.NEWS, Severity.INFO, \"cluster\", \"news\", Map.of());"
                        + " return CommandResult.done(context.index());");
    }

    private void copy() throws IOException {
        try (Stream<Path> files = Files.walk(BUILT)) {
            for (Path file :
                    files.filter(file -> !file.toString().contains(".jsa")).toList()) {
                Files.copy(file, home.resolve(BUILT.relativize(file).toString()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private void change(Path source, String... replacements) throws IOException {
        String text = Files.readString(source);
        for (int i = 0; i < replacements.length; i += 2) {
            assertTrue(text.contains(replacements[i]), source + " has no " + replacements[i]);
            text = text.replace(replacements[i], replacements[i + 1]);
        }
        Path changed = Files.createDirectories(home.resolve("src")).resolve(source.getFileName());
        sources.add(Files.writeString(changed, text));
    }

    private void compile() throws IOException {
        Path classes = Files.createDirectories(home.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "--release", "17", "-cp"));
        arguments.add(System.getProperty("java.class.path"));
        arguments.addAll(List.of("-d", classes.toString()));
        sources.forEach(source -> arguments.add(source.toString()));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
        try (Stream<Path> all = Files.walk(classes)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                put(file, classes.relativize(file).toString());
            }
        }
    }

    private void put(Path file, String name) {
        String module = name.startsWith("io/arewealive/core/") ? "awa-core-" : "awa-api-";
        try (Stream<Path> jars = Files.list(home.resolve("lib"))) {
            Path jar = jars.filter(each -> each.getFileName().toString().startsWith(module))
                    .findFirst()
                    .orElseThrow();
            try (FileSystem inside = FileSystems.newFileSystem(jar)) {
                Files.copy(file, inside.getPath(name), StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
