package io.arewealive.standalone.command.nodes;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.packages.PackageController;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.util.ArrayList;
import java.util.List;

/**
 * A package, service or instance that can be put into maintenance.
 *
 * @param longName its kind and name: {@code package.db}, {@code service.web}, {@code instance.vm1}
 * @param name its name
 */
record MaintenanceTarget(String longName, String name) {

    static List<MaintenanceTarget> all(ClusterStatus status) {
        List<MaintenanceTarget> all = new ArrayList<>();
        status.sections()
                .of(Section.PACKAGES)
                .forEach(each ->
                        all.add(new MaintenanceTarget(PackageController.LEADERSHIP + each.name(), each.name())));
        status.sections().of(Section.SERVICES).forEach(each -> all.add(of(Level.SERVICES, each.name())));
        status.sections().of(Section.INSTANCES).forEach(each -> all.add(of(Level.INSTANCES, each.name())));
        return all;
    }

    /** Returns {@code package}, {@code service} or {@code instance}. */
    String kind() {
        return longName.substring(0, longName.indexOf('.'));
    }

    private static MaintenanceTarget of(Level level, String name) {
        return new MaintenanceTarget(level.singular() + "." + name, name);
    }
}
