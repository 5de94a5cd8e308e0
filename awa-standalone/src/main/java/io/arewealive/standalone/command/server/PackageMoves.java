package io.arewealive.standalone.command.server;

import io.arewealive.Awa;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.SlowStop;
import io.arewealive.core.packages.rules.PackageRelations;
import io.arewealive.failover.PackageStatus;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.Reading;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The packages that move to other nodes when this server stops.
 *
 * @param packages the names of the packages
 * @param maxDuration the longest time that the moves are expected to take
 */
record PackageMoves(List<String> packages, Duration maxDuration) {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

    static PackageMoves of(Awa awa) {
        ClusterStatus status = awa.status();
        List<String> here = status.sections().of(Section.PACKAGES).stream()
                .filter(each -> each.token().isPresent() || !status.quorum())
                .filter(each -> each.node().filter(status.viewer()::equals).isPresent())
                .map(PackageStatus::name)
                .toList();
        Map<String, PackageDefinition> plans = status.sections().of(Section.PACKAGES).stream()
                .collect(Collectors.toMap(PackageStatus::name, each -> definition(awa, each.name())));
        var relations = new PackageRelations(plans);
        Duration longest = here.stream()
                .map(name -> definition(awa, name).longestMove().plus(relations.longestWait(name)))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        boolean mayBeSlow = !here.isEmpty() && plans.values().stream().anyMatch(PackageDefinition::mayStopSlowly);
        return new PackageMoves(here, mayBeSlow ? longest.plus(SlowStop.LIMIT) : longest);
    }

    private static PackageDefinition definition(Awa awa, String name) {
        return awa.keyValue().get(PackageRecords.DEFINITIONS.key(name), Consistency.LOCAL, READ_TIMEOUT)
                        instanceof Reading.Found<Optional<KvEntry>> found
                ? found.value()
                        .flatMap(entry -> PackageRecords.DEFINITIONS.find(name, entry.value()))
                        .orElse(PackageDefinition.DEFAULT)
                : PackageDefinition.DEFAULT;
    }

    /** Returns the suffix for the log line that reports the server's shutdown; empty if no package moves. */
    @Override
    public String toString() {
        return packages.isEmpty() ? "" : ", and hands over " + String.join(", ", packages) + " first";
    }
}
