package io.arewealive.core.packages.agents;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Warns if something other than AWA starts a systemd unit, because the unit would then also run on a standby.
 *
 * @param properties the lines that the action {@code inspect} of {@code systemd-unit.sh} prints
 * @param agents the agents of all resources in the package; dependencies among these resources cause no warning
 */
record BootWarnings(String unit, List<String> properties, Set<String> agents) {

    List<String> find() {
        List<String> warnings = new ArrayList<>();
        List<String> starters =
                values("StartedBy=").filter(this::isOutside).distinct().toList();
        if (properties.contains("UnitFileState=enabled")) {
            warnings.add("it starts at boot, so it would run on two hosts at once; run on each host: systemctl disable "
                    + unit);
        } else if (isGenerated() && !starters.isEmpty()) {
            warnings.add("it starts at boot with " + String.join(", ", starters)
                    + ", so it would run on two hosts at once; on each host, " + remedy());
        } else if (properties.contains("UnitFileState=static")) {
            starters.stream()
                    .filter(starter -> starter.endsWith(".target"))
                    .findFirst()
                    .ifPresent(target -> warnings.add("it starts with " + target
                            + ", so it would run on two hosts at once; on each host, remove that dependency"));
        }
        values("Trigger=")
                .map(line -> List.of(line.split(" ", 2)))
                .filter(triggerAndTarget -> triggerAndTarget.stream().allMatch(this::isOutside))
                .map(triggerAndTarget -> triggerAndTarget.get(0))
                .distinct()
                .forEach(
                        trigger -> warnings.add(
                                trigger
                                        + " starts at boot, and can start it on any host; disable that unit, and list it as a resource if it is needed"));
        return warnings;
    }

    /**
     * Returns true if a systemd generator enables the unit. A generator recreates its links at each boot, so
     * {@code systemctl disable} does not help.
     */
    private boolean isGenerated() {
        return properties.contains("UnitFileState=enabled-runtime") || properties.contains("UnitFileState=generated");
    }

    private String remedy() {
        if (unit.endsWith(".mount")) {
            return "add the option noauto to its line in /etc/fstab, and let no other unit require it";
        }
        return unit.startsWith("postgresql@")
                ? "set the startup mode to manual in the database's start.conf in /etc/postgresql, and run systemctl daemon-reload"
                : "remove that dependency where it is generated";
    }

    private Stream<String> values(String prefix) {
        return properties.stream().filter(line -> line.startsWith(prefix)).map(line -> line.substring(prefix.length()));
    }

    private boolean isOutside(String other) {
        return !agents.contains(SystemdUnit.agentOf(other));
    }
}
