package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import jakarta.json.Json;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the generated resources with the core's catalogue of settings. {@code -Dtest.record=true} writes them. */
class MetadataTest {

    private static final Map<String, String> STARTER_DEFAULTS =
            Map.of("awa.cluster", "spring.application.name", "awa.store", "none");

    /** The list includes the former names, so that the starter passes them on and the node rejects them. */
    @Test
    void listsAllSettings() throws IOException {
        check(
                "io/arewealive/spring/settings.txt",
                Catalogue.withFormerNames().map(spec -> spec.name() + "\n").collect(Collectors.joining()));
    }

    @Test
    void describesAllSettingsOfEmbeddedNodes() throws IOException {
        Stream<JsonObjectBuilder> settings = Catalogue.all().stream()
                .filter(spec -> !spec.usedBy().equals("awa-standalone"))
                .map(spec -> spec.isFamily() ? family(spec) : single(spec));
        JsonObjectBuilder enabled = property(
                        IfEnabled.PROPERTY, "java.lang.Boolean", "Whether to start a node and run annotated methods.")
                .add("defaultValue", true);
        JsonObjectBuilder health = property(
                        "management.health.awa.enabled",
                        "java.lang.Boolean",
                        "Whether to enable the health indicator of AWA.")
                .add("defaultValue", true);

        JsonObjectBuilder join = property(
                        "management.health.awajoin.enabled",
                        "java.lang.Boolean",
                        "Whether to enable the health indicator awaJoin, which is out of service until a node without data has joined.")
                .add("defaultValue", false);

        JsonObjectBuilder access = property(
                        "management.endpoint.awa.access",
                        "org.springframework.boot.actuate.endpoint.Access",
                        "Permitted level of access for the endpoint awa.")
                .add("defaultValue", "read-only");

        JsonObjectBuilder imported = property(
                        ImportRules.ENABLED,
                        "java.lang.Boolean",
                        "Whether to publish the status of Actuator's health contributors to the cluster.")
                .add("defaultValue", true);
        JsonObjectBuilder excluded = property(
                ImportRules.EXCLUDE,
                "java.util.List<java.lang.String>",
                "Health contributors and composites that are not published.");
        JsonObjectBuilder essential = property(
                ImportRules.ESSENTIAL,
                "java.util.List<java.lang.String>",
                "Health contributors and composites without which traffic and work avoid this instance.");

        check(
                "META-INF/spring-configuration-metadata.json",
                Stream.concat(settings, Stream.of(enabled, health, join, access, imported, excluded, essential))
                        .map(property -> "  " + property.build())
                        .distinct()
                        .collect(Collectors.joining(",\n", "{\"properties\": [\n", "\n]}\n")));
    }

    private static JsonObjectBuilder single(KeySpec<?> spec) {
        String rule = spec.type().rule();
        String defaultNote = STARTER_DEFAULTS.getOrDefault(spec.name(), spec.defaultNote());
        JsonObjectBuilder property = property(
                spec.name(), type(rule), spec.description() + " Value: " + rule + ". Default: " + defaultNote + ".");
        spec.defaultText().filter(defaultNote::equals).ifPresent(text -> property.add("defaultValue", text));
        return property;
    }

    private static JsonObjectBuilder family(KeySpec<?> spec) {
        String type = "java.util.Map<java.lang.String,java.lang.String>";
        String prefix = spec.name().substring(0, spec.name().indexOf(".NAME"));
        if (spec.name().endsWith(".NAME")) {
            return property(prefix, type, "For each name: " + spec.description());
        }
        String keys = Catalogue.all().stream()
                .map(KeySpec::name)
                .filter(name -> name.startsWith(prefix + ".NAME."))
                .map(name -> name.substring(prefix.length() + 1))
                .collect(Collectors.joining(", "));
        return property(prefix, type, "For each name: " + keys + ".");
    }

    private static String type(String rule) {
        if (rule.equals("true or false")) {
            return "java.lang.Boolean";
        }
        if (rule.startsWith("a port") || rule.startsWith("a whole number")) {
            return "java.lang.Integer";
        }
        return rule.startsWith("a comma-separated list") ? "java.util.List<java.lang.String>" : "java.lang.String";
    }

    private static JsonObjectBuilder property(String name, String type, String description) {
        return Json.createObjectBuilder().add("name", name).add("type", type).add("description", description);
    }

    private static void check(String resource, String expected) throws IOException {
        Path file = Path.of("src/main/resources", resource);
        if (Boolean.getBoolean("test.record")) {
            Files.writeString(file, expected);
        }
        assertTrue(
                expected.equals(Files.readString(file)),
                file + " is outdated; run mvn -pl :awa-spring-boot-starter -am test"
                        + " -Dtest=MetadataTest -Dtest.record=true");
    }
}
