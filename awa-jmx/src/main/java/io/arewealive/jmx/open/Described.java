package io.arewealive.jmx.open;

import java.util.Set;
import javax.management.openmbean.ArrayType;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.SimpleType;

/** Checks that every element of an MBean has a description, and that every number has a unit. */
final class Described {

    private static final Set<OpenType<?>> NUMBERS = Set.of(
            SimpleType.BYTE,
            SimpleType.SHORT,
            SimpleType.INTEGER,
            SimpleType.LONG,
            SimpleType.FLOAT,
            SimpleType.DOUBLE,
            SimpleType.BIGINTEGER,
            SimpleType.BIGDECIMAL);

    private Described() {}

    static void require(String what, String name, OpenType<?> type, String unit, String description) {
        require(what, name, description);
        if (isOfNumbers(type) == unit.isBlank()) {
            throw new IllegalArgumentException(
                    what + " " + name + ": a number must have a unit, and other types must" + " not");
        }
    }

    private static boolean isOfNumbers(OpenType<?> type) {
        return NUMBERS.contains(type instanceof ArrayType<?> array ? array.getElementOpenType() : type);
    }

    static void require(String what, String name, String description) {
        if (name.isBlank() || description.isBlank() || description.equalsIgnoreCase(name)) {
            throw new IllegalArgumentException(
                    what + " \"" + name + "\" must have a description that differs from its" + " name");
        }
    }
}
