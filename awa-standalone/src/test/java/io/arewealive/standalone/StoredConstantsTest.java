package io.arewealive.standalone;

import static io.arewealive.standalone.RecordedInterface.assertNone;
import static io.arewealive.standalone.RecordedInterface.difference;

import io.arewealive.Awa;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.StatusCodec;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

/**
 * Guards the rollback rule in CONTRIBUTING.md: this release stores no constant that the previous release cannot read. The option {@code
 * -Dtest.record} deliberately has no effect here.
 */
class StoredConstantsTest {

    private static final Path STORED = RecordedInterface.file("stored-constants");
    private static final Path EXTENSIBLE = RecordedInterface.file("extensible-enums");

    private final List<Class<?>> classes = ModuleClasses.of(Awa.class, ClusterState.class);

    StoredConstantsTest() throws Exception {}

    @Test
    void storesExactlyTheConstantsOfThePreviousRelease() throws Exception {
        var present = new TreeSet<String>();
        present.addAll(enumValues());
        present.addAll(formatVersions());
        present.addAll(decodable(
                "log command",
                number ->
                        Command.read(new WireReader(new WireWriter().u8(number).toBytes()))));
        byte[] snapshot = new ClusterState(new UUID(0, 1)).snapshot().array();
        present.addAll(decodable(
                "snapshot part",
                number -> ClusterState.restore(
                        new WireWriter().raw(snapshot).u8(number).toBytes())));

        List<String> recorded = RecordedInterface.read(STORED);
        assertNone(
                difference(present, recorded),
                "These constants are not in " + STORED
                        + ", so storing them would prevent a rollback; see \"Rollback\" in"
                        + " CONTRIBUTING.md. If a new enum is never stored, add its name to " + EXTENSIBLE);
        assertNone(
                difference(recorded, present),
                "Existing data may contain these constants of " + STORED + ", so they must stay readable");
    }

    @Test
    void extensibleEnumsExist() throws IOException {
        List<String> enums = classes.stream()
                .filter(Class::isEnum)
                .map(StoredConstantsTest::nameOf)
                .toList();

        assertNone(
                difference(RecordedInterface.read(EXTENSIBLE), enums),
                "These enums no longer exist. Rename or remove them in " + EXTENSIBLE);
    }

    /** An enum counts as stored unless it is listed as extensible, so that a new one cannot be overlooked. */
    private List<String> enumValues() throws IOException {
        Set<String> extensible = Set.copyOf(RecordedInterface.read(EXTENSIBLE));
        List<String> lines = new ArrayList<>();
        for (Class<?> type : classes) {
            if (type.isEnum() && !extensible.contains(nameOf(type))) {
                Object[] values = type.getEnumConstants();
                for (int position = 0; position < values.length; position++) {
                    lines.add("enum " + nameOf(type) + " " + position + " " + storedForm((Enum<?>) values[position]));
                }
            }
        }
        return lines;
    }

    private static String storedForm(Enum<?> value) {
        if (value instanceof EventType type) {
            return type.id();
        }
        return value instanceof StateCode state ? state.code() : value.name();
    }

    private List<String> formatVersions() throws IllegalAccessException {
        List<String> lines = new ArrayList<>();
        for (Class<?> type : classes) {
            // Network messages, such as the status, are not stored.
            if (!nameOf(type).matches("core\\.(consensus|records|storage)\\..*") || type == StatusCodec.class) {
                continue;
            }
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) && field.getName().matches("FORMAT|VERSION|MAGIC")) {
                    field.setAccessible(true);
                    lines.add("format " + nameOf(type) + " " + field.getName() + " " + field.get(null));
                }
            }
        }
        return lines;
    }

    /** Offers each type number to a decoder, without any content. A decoder that asks for the content knows the number. */
    private static List<String> decodable(String kind, IntConsumer decoder) {
        List<String> lines = new ArrayList<>();
        for (int number = 0; number <= 0xff; number++) {
            try {
                decoder.accept(number);
            } catch (WireException e) {
                if (e.getMessage().startsWith("unknown ")) {
                    continue;
                }
            }
            lines.add(kind + " " + number);
        }
        return lines;
    }

    private static String nameOf(Class<?> type) {
        return type.getName().substring("io.arewealive.".length()).replace('$', '.');
    }
}
