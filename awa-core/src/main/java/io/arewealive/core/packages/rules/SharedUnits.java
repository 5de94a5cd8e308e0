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

/** Gives each systemd unit of this host to one package. Two packages with the same unit would each stop it as a stray run of their own. */
public final class SharedUnits {
    private SharedUnits() {}

    /**
     * Returns why packages must leave this host alone, by their names.
     *
     * @param units the units in the files of this host, by the name of the package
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

    /** The package that was started last comes before the older definition, so that it keeps its unit while it moves or is defined again. */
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
