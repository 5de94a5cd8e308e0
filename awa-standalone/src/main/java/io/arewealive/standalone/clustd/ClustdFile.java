package io.arewealive.standalone.clustd;

import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.failover.hook.ScriptDriver.Script;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Reads the unmodified {@code config.yml} of clustd's shell driver. This class uses the section {@code script}, with
 * {@code start}, {@code stop}, {@code shell}, {@code cwd} and {@code env}. The settings {@code host} and {@code secret}
 * are ignored, because a driver finds its AWA server without them.
 *
 * @param path the file; {@code cwd} is relative to its directory
 */
public record ClustdFile(Path path) {

    /** The maximum file size. The YAML parser has a similar limit, but checks it only between values. */
    private static final int MAX_MEBIBYTES = 3;

    private static final int MAX_DEPTH = 100;
    private static final String ENV = "script.env.";
    private static final Set<String> MAPS = Set.of("script", "script.env");
    private static final Set<String> KNOWN =
            Set.of("script.start", "script.stop", "script.shell", "script.cwd", "script.env");

    /**
     * Returns the script to run.
     *
     * @throws IllegalArgumentException naming the file, and what is missing or invalid
     */
    public Script script(Duration timeout) {
        Map<String, String> values = settings();
        String shell = values.getOrDefault("script.shell", "/bin/sh");
        Map<String, String> environment = new TreeMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(ENV)) {
                environment.put(key.substring(ENV.length()), value);
            } else if (!KNOWN.contains(key)) {
                throw wrong(key + " is not a setting of clustd's shell driver");
            }
        });
        return new Script(
                List.of(shell, "-c", require(values, "script.start")),
                List.of(shell, "-c", require(values, "script.stop")),
                Optional.of(path.toAbsolutePath().resolveSibling(values.getOrDefault("script.cwd", ""))),
                environment,
                timeout);
    }

    private String require(Map<String, String> values, String key) {
        return Optional.ofNullable(values.get(key)).orElseThrow(() -> wrong(key + " is missing"));
    }

    /** Returns all settings below {@code script}, keyed by their full names. */
    private Map<String, String> settings() {
        Map<String, String> values = new TreeMap<>();
        if (load().orElse(null) instanceof MappingNode all) {
            all.getValue().stream()
                    .filter(each -> text("a name", each.getKeyNode()).equals("script"))
                    .forEach(each -> add("script", each.getValueNode(), values));
        }
        return values;
    }

    private void add(String name, Node value, Map<String, String> values) {
        if (MAPS.contains(name) && value instanceof MappingNode more) {
            more.getValue()
                    .forEach(each -> add(name + "." + text("a name", each.getKeyNode()), each.getValueNode(), values));
        } else {
            values.put(name, text(name, value));
        }
    }

    /**
     * Returns the text as written, regardless of its YAML type: {@code 010} is not converted to 8, nor {@code yes} to
     * true.
     */
    private String text(String name, Node value) {
        if (value instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw wrong(name + " must be a single value");
    }

    private Optional<Node> load() {
        try {
            byte[] content = SmallFile.read(path, MAX_MEBIBYTES << 20)
                    .orElseThrow(() -> wrong("it has more than " + MAX_MEBIBYTES
                            + " MiB; specify the config.yml of clustd's shell driver"));
            LoadSettings settings = LoadSettings.builder().build();
            requireShallow(new Parse(settings).parseInputStream(new ByteArrayInputStream(content)));
            return new Compose(settings).composeInputStream(new ByteArrayInputStream(content));
        } catch (MarkedYamlEngineException e) {
            throw wrong(e.getProblemMark()
                            .map(mark -> "line " + (mark.getLine() + 1) + ": ")
                            .orElse("")
                    + e.getProblem());
        } catch (IOException | YamlEngineException e) {
            throw wrong("it cannot be read: " + e);
        }
    }

    /** Refuses deep nesting, for which the YAML library would recurse until the stack overflows. */
    private void requireShallow(Iterable<Event> events) {
        int depth = 0;
        for (Event event : events) {
            if (event instanceof CollectionEndEvent) {
                depth--;
            } else if (event instanceof CollectionStartEvent && ++depth > MAX_DEPTH) {
                throw wrong("it is nested more than " + MAX_DEPTH + " levels deep; check its brackets");
            }
        }
    }

    private IllegalArgumentException wrong(String what) {
        return new IllegalArgumentException(path + ": " + what);
    }
}
