package io.arewealive.core.settings.keys;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Maps between the former and current names of renamed settings. A former name is not accepted as input. It is
 * recognized to tell the user the current name, to read stored data, and to compute the checksums that nodes compare.
 */
public final class FormerNames {

    /**
     * The former and current form of a key prefix or of the last part of a key. A prefix matches the key itself and all
     * keys below it.
     */
    private record Renamed(String former, String current) {}

    private static final List<Renamed> PREFIXES = List.of(
            new Renamed("awa.witness", "awa.tie-breaker"),
            new Renamed("awa.drivers", "awa.hooks"),
            new Renamed("awa.instances", "awa.machines"));

    /**
     * The renamed service settings, each given by the last part of its key. The fields of checks use the same names.
     */
    private static final List<Renamed> PARTS = List.of(new Renamed("least", "min"), new Renamed("most", "max"));

    private FormerNames() {}

    /** Returns the current name of a key, or the key itself if it is not a former name. */
    public static String current(String key) {
        return rename(key, Renamed::former, Renamed::current);
    }

    /** Returns the former name of a key, or the key itself if it has not been renamed. */
    public static String former(String key) {
        return rename(key, Renamed::current, Renamed::former);
    }

    /**
     * Returns the former name of a service setting, such as {@code least} for {@code min}. Both names are the last part
     * of the key. A name that was not renamed is returned unchanged.
     */
    public static String formerPart(String part) {
        return PARTS.stream()
                .filter(each -> each.current().equals(part))
                .map(Renamed::former)
                .findAny()
                .orElse(part);
    }

    /** Returns the stored settings of a service or the stored fields of a check under their current names. */
    public static Map<String, String> withCurrentParts(Map<String, String> stored) {
        Map<String, String> parts = new TreeMap<>(stored);
        for (Renamed each : PARTS) {
            String text = parts.remove(each.former());
            if (text != null) {
                parts.putIfAbsent(each.current(), text);
            }
        }
        return parts;
    }

    /** Returns the current name of a service setting or check field, or the name itself if it is not a former name. */
    public static String currentPart(String part) {
        return PARTS.stream()
                .filter(each -> each.former().equals(part))
                .map(Renamed::current)
                .findAny()
                .orElse(part);
    }

    /** Returns the error message for a former name. The message continues a sentence that begins with that name. */
    public static String renamedTo(String current) {
        return "has been renamed to " + current + "; use the new name";
    }

    private static String rename(String key, Function<Renamed, String> from, Function<Renamed, String> to) {
        for (Renamed each : PREFIXES) {
            String prefix = from.apply(each);
            if (key.startsWith(prefix) && (key.length() == prefix.length() || key.charAt(prefix.length()) == '.')) {
                return to.apply(each) + key.substring(prefix.length());
            }
        }
        for (Renamed each : PARTS) {
            String part = from.apply(each);
            if (key.startsWith(ServiceKeys.SERVICES) && key.endsWith("." + part)) {
                return key.substring(0, key.length() - part.length()) + to.apply(each);
            }
        }
        return key;
    }
}
