package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Assigns each systemd unit of this host to one package. Otherwise, two packages with the same unit would each stop the
 * unit as a stray run.
 */
public final class SharedUnits {
    private SharedUnits() {}

    /**
     * Finds the packages that must not run on this host, because one of their units belongs to another package. Returns
     * a message for each such package, by package name.
     *
     * @param units the units in this host's package files, by package name
     */
    public static Map<String, String> conflicts(Map<String, List<String>> units, PackagesSnapshot packages) {
        List<String> all = units.values().stream().flatMap(List::stream).toList();
        List<PackageView> rivals = units.entrySet().stream()
                .filter(each -> each.getValue().stream().anyMatch(unit -> Collections.frequency(all, unit) > 1))
                .map(each -> packages.view(each.getKey()))
                .filter(view -> view.desired().run() || view.presences().anyMatch(Presence::mayRun))
                .sorted(byRight())
                .toList();
        Map<String, String> owners = new HashMap<>();
        Map<String, String> conflicts = new TreeMap<>();
        for (PackageView view : rivals) {
            List<String> own = units.getOrDefault(view.name(), List.of());
            own.stream()
                    .filter(owners::containsKey)
                    .findFirst()
                    .ifPresentOrElse(
                            unit -> conflicts.put(
                                    view.name(),
                                    unit + " belongs to the package " + owners.get(unit)
                                            + "; remove it from one of them"),
                            () -> own.forEach(unit -> owners.put(unit, view.name())));
        }
        return conflicts;
    }

    /**
     * Orders packages by their right to a shared unit. The criteria are, in this order: running on this node, running
     * on another node, most recently started, and oldest definition. A recent start outranks an older definition, so
     * that a package keeps its unit while the package moves or is redefined.
     */
    private static Comparator<PackageView> byRight() {
        return Comparator.comparing((PackageView view) ->
                        view.own().filter(SharedUnits::hasRun).isEmpty())
                .thenComparing(view -> view.presences().noneMatch(SharedUnits::hasRun))
                .thenComparingLong(view -> -view.presences()
                        .mapToLong(each -> each.run().token())
                        .max()
                        .orElse(0))
                .thenComparingLong(view -> view.records().revision(PackageRecords.DEFINITIONS, view.name()));
    }

    private static boolean hasRun(Presence presence) {
        return presence.mayRun() && presence.run().token() != 0 && presence.state() != Presence.State.FOUND;
    }
}
