package io.arewealive.core.packages.agents;

import io.arewealive.core.process.NodeExec;
import io.arewealive.core.settings.types.UsualForms;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and checks the lines {@code resource_1}, {@code resource_2} and so on of a package file. */
public final class Resources {
    private static final String PREFIX = "resource_";
    private static final Pattern KEY = Pattern.compile(PREFIX + "\\d{1,4}");
    private static final Pattern OCF = Pattern.compile("ocf:(\\w[\\w.-]*):(\\w[\\w.-]*)");
    private static final Pattern SYSTEMD = Pattern.compile("systemd:([\\w.:@\\\\-]+)");
    private static final int MAX_RESOURCES = 32;

    /**
     * The factor by which a timeout may fall short of the agent's recommendation without a warning. For example, a
     * recommendation of 60 s causes a warning for timeouts below 6 s. Agents recommend generous timeouts, so only a
     * much shorter timeout is certainly too short.
     */
    private static final int ADVICE_MARGIN = 10;

    private Resources() {}

    public static boolean isKey(String name) {
        return KEY.matcher(name).matches();
    }

    /**
     * Returns the resources in the order of their numbers.
     *
     * @throws IllegalArgumentException with a message that begins with the invalid property
     */
    public static List<Resource> parse(String packageName, Map<String, String> properties) {
        List<Resource> all = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        UnaryOperator<String> instances = type -> {
            int count = counts.merge(type, 1, Integer::sum);
            return packageName + "-" + type + (count == 1 ? "" : "-" + count);
        };
        for (String key : properties.keySet().stream()
                .filter(Resources::isKey)
                .sorted(Comparator.comparingInt(name -> Integer.parseInt(name.substring(PREFIX.length()))))
                .toList()) {
            try {
                if (all.size() == MAX_RESOURCES) {
                    throw new IllegalArgumentException(
                            "a package has at most " + MAX_RESOURCES + " resources; split it into several packages");
                }
                all.add(parse(key, AgentLine.parse(properties.getOrDefault(key, "")), instances));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(key + "=, but " + e.getMessage(), e);
            }
        }
        return all;
    }

    private static Resource parse(String key, AgentLine written, UnaryOperator<String> instances) {
        Map<ResourceAction, Duration> limits = limits(written);
        AgentLine line = written.without(
                limits.keySet().stream().map(ResourceAction::parameter).toList());
        String label = key + " (" + line.agent() + ")";
        Matcher systemd = SYSTEMD.matcher(line.agent());
        if (systemd.matches()) {
            if (!line.parameters().isEmpty()) {
                throw new IllegalArgumentException(
                        "a systemd unit accepts only the parameters op_start_timeout, op_stop_timeout and op_monitor_timeout; remove the others");
            }
            return new SystemdUnit(label, systemd.group(1), limits);
        }
        Matcher ocf = OCF.matcher(line.agent());
        if (!ocf.matches() && !line.agent().startsWith("/")) {
            throw new IllegalArgumentException(line.agent()
                    + " is not an agent; write ocf:PROVIDER:TYPE, as in ocf:heartbeat:Filesystem, or systemd:UNIT");
        }
        if (line.parameters().keySet().stream().anyMatch(name -> name.contains("-"))) {
            throw new IllegalArgumentException("the name of a parameter has a hyphen; use letters, digits and _");
        }
        Path program = ocf.matches()
                ? OcfResource.root().resolve(Path.of("resource.d", ocf.group(1), ocf.group(2)))
                : Path.of(line.agent());
        return new OcfResource(label, line, program, instances.apply(String.valueOf(program.getFileName())), limits);
    }

    private static Map<ResourceAction, Duration> limits(AgentLine line) {
        Map<ResourceAction, Duration> limits = new EnumMap<>(ResourceAction.class);
        for (ResourceAction action : ResourceAction.values()) {
            String seconds = line.parameters().get(action.parameter());
            if (seconds != null) {
                if (!seconds.matches("[1-9]\\d{0,3}")) {
                    throw new IllegalArgumentException(
                            "its " + action.parameter() + " must be a number of seconds from 1 to 9999");
                }
                limits.put(action, Duration.ofSeconds(Long.parseLong(seconds)));
            }
        }
        return Collections.unmodifiableMap(limits);
    }

    /**
     * Inspects all resources and adds up their timeouts. Each message begins with the resource or variable that it is
     * about.
     *
     * @param properties the properties of the package file
     */
    public static Resource.Inspection inspect(List<Resource> resources, Map<String, String> properties, NodeExec exec)
            throws InterruptedException {
        Map<ResourceAction, Long> needed = new EnumMap<>(ResourceAction.class);
        Map<ResourceAction, Duration> limits = new EnumMap<>(ResourceAction.class);
        List<String> errors = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        boolean usesBlockStorage = false;
        for (Resource resource : resources) {
            String prefix = resource.label() + ": ";
            try {
                Resource.Inspection found = resource.inspect(exec, resources);
                usesBlockStorage |= found.usesBlockStorage();
                new TreeMap<>(found.limits()).forEach((action, advice) -> {
                    Duration least = advice.dividedBy(ADVICE_MARGIN);
                    long own = resource.limits().getOrDefault(action, least).toSeconds();
                    limits.merge(action, resource.limits().getOrDefault(action, advice), Duration::plus);
                    needed.merge(action, own, Long::sum);
                    if (own < least.toSeconds()) {
                        warnings.add(prefix + tooShort(action.parameter() + "=" + own, action, least.toSeconds()));
                    }
                });
                found.errors().forEach(each -> errors.add(prefix + each));
                found.warnings().forEach(each -> warnings.add(prefix + each));
                found.warningsWithoutLimit().forEach((action, text) -> {
                    if (!resource.limits().containsKey(action) && !properties.containsKey(action.variable())) {
                        warnings.add(prefix + text);
                    }
                });
            } catch (IOException e) {
                errors.add(prefix + e.getMessage());
            }
        }
        needed.forEach((action, seconds) -> {
            String chosen = UsualForms.unquoted(properties.getOrDefault(action.variable(), ""));
            if (chosen.matches("\\d{1,6}") && Long.parseLong(chosen) < seconds) {
                warnings.add(tooShort(action.variable() + "=" + chosen, action, seconds));
            }
        });
        return new Resource.Inspection(limits, errors, warnings, Map.of(), usesBlockStorage);
    }

    private static String tooShort(String setting, ResourceAction action, long seconds) {
        return setting + " is too short"
                + (action == ResourceAction.STOP ? ", so a move may kill a resource or have its host fenced" : "")
                + "; set it to at least " + seconds + ", or remove it";
    }
}
