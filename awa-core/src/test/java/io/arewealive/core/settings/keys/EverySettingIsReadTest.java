package io.arewealive.core.settings.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.action.ActionType;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every setting of the catalogue has an effect: some code reads it and uses its value. */
class EverySettingIsReadTest {

    private static final List<String> MODULES = List.of(
            "awa-core",
            "awa-jmx",
            "awa-snmp",
            "awa-standalone",
            "integrations/awa-http",
            "integrations/awa-spring-boot-starter");

    private static final List<Class<?>> CATALOGUES = List.of(
            Keys.class,
            ExtensionKeys.class,
            ExecKeys.class,
            DriverKeys.class,
            ReceiverKeys.class,
            ServiceKeys.class,
            InstanceKeys.class,
            WorkerKeys.class,
            CheckKeys.class,
            DiscoveryKeys.class);

    /** Files that describe, validate or pass on settings, but do not use them. */
    private static final Set<String> PASSIVE = Set.of(
            "Keys.java",
            "ExtensionKeys.java",
            "BackupKeys.java",
            "DiscoveryKeys.java",
            "ExecKeys.java",
            "DriverKeys.java",
            "ReceiverKeys.java",
            "ServiceKeys.java",
            "InstanceKeys.java",
            "CheckKeys.java",
            "WorkerKeys.java",
            "Rules.java",
            "JmxRules.java",
            "HttpRules.java");

    /** A value that is read and discarded. */
    private static final Pattern UNUSED = Pattern.compile("(?m)^\\s*values\\.get\\(\\w+\\.\\w+\\);.*$");

    @Test
    @Tag("slow")
    void everySettingIsRead() throws IOException {
        String code = code();
        Set<String> read = matches("(?:find|require|get)\\(\"([^\"]+)\"[),]", code);
        Set<String> referenced = matches("\\b(\\w*Keys\\.\\w+)[),]", code);
        Map<String, String> constants = constants();

        List<String> unread = Catalogue.all().stream()
                .map(KeySpec::name)
                .filter(key -> !isNamed(key, code, read))
                .filter(key -> !referenced.contains(constants.get(key)))
                .toList();

        assertEquals(List.of(), unread, "read them, or remove them from the catalogue");
    }

    /** The catalogue rejects a setting that is described elsewhere but not listed in it. */
    @Test
    void everyDescribedSettingIsInCatalogue() {
        List<String> missing = constants().keySet().stream()
                .filter(key ->
                        Catalogue.all().stream().noneMatch(spec -> spec.name().equals(key)))
                .toList();

        assertEquals(List.of(), missing);
    }

    /** Whether the code contains the key as a string. For a family of settings, it must contain the parts before and after NAME. */
    private static boolean isNamed(String key, String code, Set<String> read) {
        int name = key.indexOf("NAME");
        if (key.startsWith(DriverKeys.DRIVERS)
                || key.startsWith(ReceiverKeys.RECEIVERS)
                || key.startsWith(ServiceKeys.SERVICES)
                || key.startsWith(InstanceKeys.INSTANCES)
                || key.startsWith(
                        WorkerKeys
                                .WORKERS)) { // these components get their own settings, and read them by the last part
            // of the key
            String last = key.substring(name + 4 + 1);
            return ActionType.find(last).isPresent()
                    ? code.contains("service.find(action)")
                    : read.contains(last) || code.contains("Limits.find(settings, \"" + last + '"');
        }
        return name < 0
                ? code.contains('"' + key + '"')
                : code.contains('"' + key.substring(0, name))
                        && (key.endsWith("NAME") || code.contains(key.substring(name + 4 + 1) + '"'));
    }

    /** Returns, for each key, the constant by which the code refers to it. */
    private static Map<String, String> constants() {
        Map<String, String> constants = new TreeMap<>();
        for (Class<?> catalogue : CATALOGUES) {
            for (Field field : catalogue.getDeclaredFields()) {
                if (field.getType() == KeySpec.class) {
                    constants.put(spec(field).name(), catalogue.getSimpleName() + "." + field.getName());
                }
            }
        }
        return constants;
    }

    private static Set<String> matches(String pattern, String code) {
        return Pattern.compile(pattern)
                .matcher(code)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }

    private static KeySpec<?> spec(Field field) {
        try {
            return (KeySpec<?>) field.get(null);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static String code() throws IOException {
        var code = new StringBuilder();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(file -> file.toString().endsWith(".java"))
                        .filter(file -> !PASSIVE.contains(file.getFileName().toString()))
                        .toList()) {
                    code.append(UNUSED.matcher(Files.readString(file)).replaceAll(""));
                }
            }
        }
        return code.toString();
    }
}
