package io.arewealive.spring;

import io.arewealive.health.HealthOptions;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Decides which of Actuator's health contributors become health checks, and with which names and options.
 *
 * @param excluded the contributors and composites that are not imported
 * @param essential the contributors and composites that are essential
 */
record ImportRules(boolean isEnabled, List<String> excluded, List<String> essential) {

    static final String ENABLED = "management.health.awa.import.enabled";
    static final String EXCLUDE = "management.health.awa.import.exclude";
    static final String ESSENTIAL = "management.health.awa.import.essential";

    /** These contributors describe the node or the probes. Importing them would feed the node's state back into it. */
    private static final Set<String> SKIPPED = Set.of("awa", "awaJoin", "readinessState", "livenessState");

    private static final HealthOptions OPTIONS = HealthOptions.DEFAULT
            .asImported()
            .withInterval(Duration.ofSeconds(10))
            .withTimeout(Duration.ofSeconds(10));

    private static final int MAX_NAME_LENGTH = 64;

    static ImportRules of(Environment environment) {
        Binder binder = Binder.get(environment);
        return new ImportRules(
                binder.bind(ENABLED, Boolean.class).orElse(true), names(binder, EXCLUDE), names(binder, ESSENTIAL));
    }

    private static List<String> names(Binder binder, String property) {
        return binder.bind(property, Bindable.listOf(String.class)).orElseGet(List::of);
    }

    /**
     * Returns the contributors to import, by the name of their check. Essential contributors come first, because a node
     * has a limited number of checks. Instances with the same contributors choose the same names.
     */
    Map<String, Contributor> select(List<Contributor> all) {
        Map<String, Contributor> selected = new LinkedHashMap<>();
        all.stream()
                .filter(each -> !SKIPPED.contains(each.path()) && !isListed(each, excluded))
                .sorted(Comparator.comparing((Contributor each) -> !isListed(each, essential))
                        .thenComparing(each -> !validName(each.path(), "").equals(each.path()))
                        .thenComparing(Contributor::path))
                .forEachOrdered(each -> selected.put(freeName(each.path(), selected.keySet()), each));
        return selected;
    }

    HealthOptions optionsOf(Contributor contributor) {
        return isListed(contributor, essential) ? OPTIONS.asEssential() : OPTIONS;
    }

    /** Returns the entries of {@link #essential} that select none of the given contributors. */
    List<String> unmatchedEssentials(Map<String, Contributor> selected) {
        return essential.stream()
                .filter(entry -> selected.values().stream().noneMatch(each -> isListed(each, List.of(entry))))
                .toList();
    }

    /** An entry may use Actuator's name or the corrected name, which is the name that operators see. */
    private static boolean isListed(Contributor contributor, List<String> entries) {
        return entries.contains(validName(contributor.path(), ""))
                || entries.stream().anyMatch(contributor::isWithin);
    }

    private static String freeName(String path, Set<String> taken) {
        String name = validName(path, "");
        for (int number = 2; taken.contains(name); number++) {
            name = validName(path, "-" + number);
        }
        return name;
    }

    private static String validName(String path, String suffix) {
        String name = path.replaceAll("[^\\w.-]+|^[.-]|^$", "_");
        return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - suffix.length())) + suffix;
    }
}
