package io.arewealive.core.node;

import io.arewealive.AwaProvider;
import io.arewealive.core.runtime.StoreWriter;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import io.arewealive.core.storage.database.StorePlace;
import io.arewealive.core.storage.database.TableStore;
import io.arewealive.core.storage.database.TableStores;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.tiebreaker.TieBreaker;
import io.arewealive.core.storage.tiebreaker.TieBreakers;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Creates the stores that the configuration selects. */
record Storage(AwaConfig config, AwaProvider.Plan plan, InstantSource wallClock) {

    /** Returns the table through which the nodes find each other, if they use one. */
    Optional<DiscoveryTable> discoveryTable() {
        return plan.dataSource("awa.discovery")
                .filter(unused -> config.start().discovery().database())
                .map(database -> new DiscoveryTable(
                        database,
                        config.identity().cluster(),
                        config.start().discovery().createsTable()));
    }

    /** Returns what opens the tie-breaker, if there is one. */
    Optional<Supplier<TieBreaker>> tieBreaker() {
        return configuredTieBreaker()
                .or(() -> discoveryTable().<Supplier<TieBreaker>>map(table -> () -> TieBreakers.in(table)));
    }

    private Optional<Supplier<TieBreaker>> configuredTieBreaker() {
        return config.setting("awa.tie-breaker").<Supplier<TieBreaker>>map(place -> () -> {
            if (place.startsWith("file:")) {
                return TieBreakers.in(Path.of(place.substring("file:".length())).toAbsolutePath());
            }
            return place.equals("datasource")
                    ? TieBreakers.in(plan.dataSource("awa.tie-breaker").orElseThrow())
                    : TieBreakers.in(
                            place, config.setting("awa.tie-breaker.user"), config.setting("awa.tie-breaker.password"));
        });
    }

    /** Creates the copy of the node table and the events for SQL. */
    TableStore openStore(DataDirectory data) {
        return TableStores.at(
                switch (config.place().store()) {
                    case FILE ->
                        config.place()
                                .directory()
                                .<StorePlace>map(StorePlace.Files::new)
                                .orElseGet(StorePlace.Memory::new);
                    case MEMORY -> new StorePlace.Memory();
                    case NONE -> new StorePlace.None();
                    case DATASOURCE ->
                        new StorePlace.Host(
                                plan.dataSource("awa.store").orElseThrow(),
                                StorePlace.Host.DEFAULT_PREFIX,
                                data.identity().node().toString(),
                                wallClock::instant);
                });
    }

    /** Returns how long events are kept there, with these cluster-wide settings. */
    StoreWriter.Retention retention(Map<String, String> settings) {
        var kept = ClusterSettings.apply(config, settings).retention().events();
        return new StoreWriter.Retention(kept.age(), kept.count());
    }
}
