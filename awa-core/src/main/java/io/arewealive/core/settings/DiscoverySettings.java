package io.arewealive.core.settings;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.storage.pool.HostConnections;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The settings of instances that have no fixed addresses.
 *
 * @param database whether the nodes find each other through the application's database
 * @param keysInDatabase whether the keys of the cluster are stored there
 * @param recover whether the cluster continues without an operator after it has lost its quorum
 * @param timeout after how long a silent node counts as gone
 * @param expectedInstances how many of the nodes behind {@code awa.join} bootstrap a cluster together
 */
public record DiscoverySettings(
        boolean database,
        boolean keysInDatabase,
        QuorumSetting quorum,
        boolean createsTable,
        boolean recover,
        Duration timeout,
        Optional<Integer> expectedInstances) {
    /** A node stops after half of the timeout, and its leases must end well within the other half. */
    private static final int MIN_LEASES_PER_TIMEOUT = 3;

    private static final KeySpec<Method> METHOD = KeySpec.of(
                    "awa.discovery",
                    ValueTypes.choice(Method.class),
                    "How nodes find each other: at the addresses in awa.join, or through the database of the host application.")
            .defaultsTo("addresses");
    private static final KeySpec<KeySource> KEYS = KeySpec.of(
                    "awa.discovery.keys",
                    ValueTypes.choice(KeySource.class),
                    "Where the cluster's keys are: in awa.security.keystore, or in the database, so that anyone who can read it may join.")
            .defaultsTo("keystore");
    private static final KeySpec<QuorumSetting> QUORUM = KeySpec.of(
                    "awa.discovery.quorum",
                    ValueTypes.choice(QuorumSetting.class),
                    "What work needs: the database and any instance; the database and a voter, or all voters (mixed); or a majority of the instances.")
            .defaultsTo("mixed");
    private static final KeySpec<Boolean> CREATE_TABLE = KeySpec.of(
                    "awa.discovery.create-table",
                    ValueTypes.flag(),
                    "Whether AWA creates the table awa_discovery if it is missing.")
            .defaultsTo("true");
    private static final KeySpec<Boolean> RECOVER = KeySpec.of(
                    "awa.discovery.recover",
                    ValueTypes.flag(),
                    "Whether the remaining nodes continue when the quorum is permanently lost, which can lose acknowledged writes.")
            .defaultsTo("false");
    private static final KeySpec<Duration> TIMEOUT = KeySpec.of(
                    "awa.discovery.timeout",
                    ValueTypes.duration("6s", "1h"),
                    "How long a node must be silent in the database and on the network before it counts as gone; at least three leases are used.")
            .defaultsTo("15s");
    private static final KeySpec<Boolean> OWN_CONNECTION = KeySpec.of(
                    HostConnections.SETTING,
                    ValueTypes.flag(),
                    "Whether AWA opens one connection beside a HikariCP pool for discovery and tie-breaker, instead of waiting for the pool.")
            .defaultsTo("true");
    private static final KeySpec<Integer> EXPECTED = KeySpec.of(
            "awa.expected-instances",
            ValueTypes.count(2, 100),
            "Number of nodes found through awa.join that bootstrap a new cluster together.");

    enum Method {
        ADDRESSES,
        DATABASE
    }

    enum KeySource {
        KEYSTORE,
        DATABASE
    }

    static List<KeySpec<?>> all() {
        return List.of(METHOD, KEYS, QUORUM, CREATE_TABLE, RECOVER, TIMEOUT, OWN_CONNECTION, EXPECTED);
    }

    static DiscoverySettings of(SettingValues values, Duration lease) {
        return new DiscoverySettings(
                values.get(METHOD) == Method.DATABASE,
                values.get(KEYS) == KeySource.DATABASE,
                values.get(QUORUM),
                values.get(CREATE_TABLE),
                values.get(RECOVER),
                Collections.max(List.of(values.get(TIMEOUT), lease.multipliedBy(MIN_LEASES_PER_TIMEOUT))),
                values.find(EXPECTED));
    }

    /** Reports each setting that contradicts another one. */
    void check(
            AwaConfig.Start start,
            AwaConfig.Security security,
            Predicate<String> hasDataSource,
            BiConsumer<KeySpec<?>, String> errors) {
        boolean bootstrapsOtherwise = start.first() || start.bootstrap() == Bootstrap.SEEDS;
        if (database && !hasDataSource.test(METHOD.name())) {
            errors.accept(
                    METHOD,
                    "\"database\" requires the DataSource of a Java service; call builder.database(dataSource), or remove the setting");
        }
        if (database && (bootstrapsOtherwise || expectedInstances.isPresent())) {
            errors.accept(
                    METHOD,
                    "the database decides which node bootstraps the cluster; remove awa.first, awa.bootstrap and awa.expected-instances");
        }
        if (!database && (keysInDatabase || recover)) {
            errors.accept(
                    recover ? RECOVER : KEYS,
                    "this requires a database; call builder.database(dataSource), or remove the setting");
        }
        if (keysInDatabase && security.keystore().isPresent()) {
            errors.accept(
                    KEYS,
                    "the keys cannot be both in the database and in awa.security.keystore; remove one of the two settings");
        }
        if (!database
                && expectedInstances.isPresent()
                && (bootstrapsOtherwise || start.join().isEmpty())) {
            errors.accept(
                    EXPECTED,
                    "this requires awa.join with a name that resolves to all instances, and neither awa.first nor awa.bootstrap");
        }
    }
}
