package io.arewealive.core.settings;

import io.arewealive.part.PartSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds probe settings that are valid but probably not what the user meant. Applies to the probes of both services and
 * checks.
 */
public final class ProbeAdvice {
    private static final Set<String> OF_BYTES = Set.of("disk", "memory");

    private ProbeAdvice() {}

    /** Returns the warnings for a probe of the given type, indexed by setting name. */
    public static Map<String, String> of(String type, PartSettings settings) {
        Map<String, String> warnings = new TreeMap<>();
        settings.find("min")
                .filter(text -> OF_BYTES.contains(type) && text.matches("0*([1-9]\\d?|100)"))
                .ifPresent(text ->
                        warnings.put("min", text + " means " + text + " bytes; for a percentage, write " + text + "%"));
        return warnings;
    }

    /**
     * Like {@link #of}, but also warns about quotes and trailing comments, which are part of the value in a properties
     * file.
     */
    static Map<String, String> ofProperties(String type, PartSettings settings) {
        Map<String, String> warnings = of(type, settings);
        for (String part : List.of("expect", "send", "check")) {
            settings.find(part)
                    .filter(text -> text.matches("\"[^\"]*\"|'[^']*'"))
                    .ifPresent(text -> warnings.put(
                            part, "the quotes are part of the value; remove them unless that is intended"));
            settings.find(part)
                    .filter(text -> text.contains(" # "))
                    .ifPresent(text -> warnings.put(
                            part, "the text after # is part of the value; put comments on a separate line"));
        }
        return warnings;
    }
}
