package io.arewealive.standalone.command.setup;

import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.host.ControlDirectory;
import io.arewealive.core.packages.host.ControlFile;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ServiceCommands;
import io.arewealive.core.settings.ServiceSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds systemd units that are started and stopped both by a failover package and by the commands of a monitored
 * service.
 */
final class ContestedUnits {
    private static final String SYSTEMD = "systemd:";

    private ContestedUnits() {}

    static List<String> warnings(AwaConfig config, ControlDirectory packages) {
        List<String> warnings = new ArrayList<>();
        for (ServiceSettings service : ServiceSettings.of(config)) {
            Set<String> units = new ServiceCommands(service).units();
            packages.files()
                    .forEach((name, file) -> unitsOf(file)
                            .filter(units::contains)
                            .findFirst()
                            .ifPresent(unit ->
                                    warnings.add("both the service " + service.name() + " and the package " + name
                                            + " start " + unit + ", so it may run on two hosts; set " + service.prefix()
                                            + "package="
                                            + name)));
        }
        return warnings;
    }

    private static Stream<String> unitsOf(ControlFile file) {
        return Stream.concat(
                file.resources().stream()
                        .map(Resource::agent)
                        .filter(agent -> agent.startsWith(SYSTEMD))
                        .map(agent -> ServiceCommands.unit(agent.substring(SYSTEMD.length()))),
                ServiceCommands.unitsIn(file.properties().getOrDefault("start", "")).stream());
    }
}
