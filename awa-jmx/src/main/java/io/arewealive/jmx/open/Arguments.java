package io.arewealive.jmx.open;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The arguments of an operation call, checked against the parameters of the operation. */
public final class Arguments {

    private final Map<String, Object> values = new HashMap<>();

    private Arguments() {}

    /**
     * Checks the number and types of the arguments.
     *
     * @throws IllegalArgumentException if the number of arguments is wrong, or if an argument has the wrong type, in
     *     which case the message names the parameter
     */
    static Arguments check(String operation, List<Parameter> parameters, @Nullable Object @Nullable [] given) {
        Object[] all = given == null ? new Object[0] : given;
        if (all.length != parameters.size()) {
            throw new IllegalArgumentException(
                    operation + " takes " + parameters.size() + " parameters, not " + all.length);
        }
        var arguments = new Arguments();
        for (int i = 0; i < all.length; i++) {
            var parameter = parameters.get(i);
            Object value = all[i];
            if (!parameter.type().isValue(value)) {
                throw new IllegalArgumentException(operation + ": " + parameter.name() + " must be a "
                        + parameter.type().getTypeName() + ", not " + value);
            }
            arguments.values.put(parameter.name(), value);
        }
        return arguments;
    }

    /** Returns true if the invoked overload has this parameter. */
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns a string argument without leading and trailing white space. */
    public String text(String name) {
        return ((String) get(name)).strip();
    }

    /** Returns a string argument exactly as given. */
    public String exactText(String name) {
        return (String) get(name);
    }

    /** Returns a byte array argument. */
    public byte[] bytes(String name) {
        return (byte[]) get(name);
    }

    /** Returns a boolean argument. */
    public boolean flag(String name) {
        return (Boolean) get(name);
    }

    /** Returns an {@code int} argument. */
    public int integer(String name) {
        return (Integer) get(name);
    }

    /** Returns a {@code long} argument. */
    public long number(String name) {
        return (Long) get(name);
    }

    private Object get(String name) {
        Object value = values.get(name);
        if (value == null) {
            throw new AssertionError("no parameter " + name);
        }
        return value;
    }
}
