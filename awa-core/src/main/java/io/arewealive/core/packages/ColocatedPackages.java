package io.arewealive.core.packages;

import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.rules.PackageRelations;
import io.arewealive.core.packages.rules.PackageSection;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.LeadershipStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Determines which node would take over a colocated package, that is, a package in a group that must run on one node.
 * The package's own election cannot name the next node, because the only candidate is the node that currently runs the
 * group. The package moves with the first package of its group, so the first package's next node is used.
 */
public final class ColocatedPackages {

    private ColocatedPackages() {}

    /** Returns the leaderships, with the group's next node filled in for each colocated package that has none. */
    public static List<LeadershipStatus> next(RecordSnapshot records, List<LeadershipStatus> leaderships) {
        if (leaderships.stream().noneMatch(each -> PackageSection.isOfPackage(each.name()))) {
            return leaderships;
        }
        var relations = new PackageRelations(PackageRecords.definitions(records));
        Map<String, Optional<String>> next = new TreeMap<>();
        leaderships.forEach(each -> next.put(each.name(), each.next()));
        return leaderships.stream()
                .map(each -> each.withNext(each.next()
                        .or(() -> next.getOrDefault(first(each.name(), relations), Optional.empty()))))
                .toList();
    }

    private static String first(String leadership, PackageRelations relations) {
        return PackageSection.isOfPackage(leadership)
                ? relations.group(leadership.substring(PackageController.LEADERSHIP.length())).stream()
                        .findFirst()
                        .map(name -> PackageController.LEADERSHIP + name)
                        .orElse(leadership)
                : leadership;
    }
}
