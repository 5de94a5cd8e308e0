package io.arewealive.core.node;

import io.arewealive.AwaProvider;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.runtime.StoreWriter;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import io.arewealive.core.settings.DiscoverySettings;
import io.arewealive.core.storage.database.StorePlace;
import io.arewealive.core.storage.database.TableStore;
import io.arewealive.core.storage.database.TableStores;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.core.storage.discovery.SameNameClusters;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.pool.Dependence;
import io.arewealive.core.storage.pool.HostConnections;
import io.arewealive.core.storage.tiebreaker.TieBreaker;
import io.arewealive.core.storage.tiebreaker.TieBreakers;
import io.arewealive.status.Problem;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Creates the stores that the configuration selects. */
final class Storage implements AutoCloseable {
    private final AwaConfig config;
    private final AwaProvider.Plan plan;
    private final InstantSource wallClock;
    private final LongSupplier nanos;
    private final List<HostConnections> connections;
    private final Optional<HostConnections> tieBreakerConnections;
    private final Optional<DiscoveryTable> discoveryTable;
    private final SameNameClusters sameName;

    /**
     * Creates the connections and the discovery table that the configuration requires.
     *
     * @param needsDatabase tells whether the quorum may depend on a database request of this node
     */
    Storage(
            AwaConfig config,
            AwaProvider.Plan plan,
            InstantSource wallClock,
            Threads threads,
            BooleanSupplier needsDatabase,
            Supplier<Dependence> dependence) {
        this.config = config;
        this.plan = plan;
        this.wallClock = wallClock;
        this.nanos = threads::nowNanos;
        boolean allowsOwn = config.setting(HostConnections.SETTING).equals(Optional.of("true"));
        BiFunction<DataSource, String, HostConnections> connect = (source, subject) -> new HostConnections(
                threads,
                source,
                new HostConnections.Options(
                        allowsOwn, HostConnections.LIFETIME, subject, needsDatabase, dependence, config::masked));
        DiscoverySettings settings = config.start().discovery();
        Optional<DataSource> discovery = settings.database() ? plan.dataSource("awa.discovery") : Optional.empty();
        Optional<DataSource> tieBreaker = config.setting("awa.tie-breaker")
                .filter("datasource"::equals)
                .flatMap(unused -> plan.dataSource("awa.tie-breaker"));
        Optional<HostConnections> discoveryConnections = discovery.map(source -> connect.apply(source, "discovery"));
        tieBreakerConnections = tieBreaker.equals(discovery)
                ? discoveryConnections
                : tieBreaker.map(source -> connect.apply(source, "witness"));
        connections = Stream.concat(discoveryConnections.stream(), tieBreakerConnections.stream())
                .distinct()
                .toList();
        sameName = new SameNameClusters(config.identity().cluster(), nanos);
        discoveryTable = discoveryConnections.map(database -> new DiscoveryTable(
                database,
                config.identity().cluster(),
                settings.createsTable(),
                settings.schema(),
                Optional.of(sameName),
                nanos));
    }

    /** Returns the table through which the nodes find each other, if they use one. */
    Optional<DiscoveryTable> discoveryTable() {
        return discoveryTable;
    }

    /** Returns the problems with the application's connection pools and database. */
    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        connections.forEach(each -> each.problem().ifPresent(problems::add));
        sameName.problem().ifPresent(problems::add);
        return problems;
    }

    List<HostConnections> connections() {
        return connections;
    }

    @Override
    public void close() {
        connections.forEach(HostConnections::close);
    }

    /** Returns a supplier that opens the tie-breaker, if there is a tie-breaker. */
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
                    ? TieBreakers.in(tieBreakerConnections.orElseThrow(), nanos)
                    : TieBreakers.in(
                            place,
                            config.setting("awa.tie-breaker.user"),
                            config.setting("awa.tie-breaker.password"),
                            nanos);
        });
    }

    /** Creates the SQL store, which holds a copy of the node table and the events. */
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

    /** Returns the event retention of the SQL store under the given cluster-wide settings. */
    StoreWriter.Retention retention(Map<String, String> settings) {
        var kept = ClusterSettings.apply(config, settings).retention().events();
        return new StoreWriter.Retention(kept.age(), kept.count());
    }
}
