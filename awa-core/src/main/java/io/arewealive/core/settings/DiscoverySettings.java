package io.arewealive.core.settings;

import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.settings.keys.DiscoveryKeys;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.Bootstrap;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The discovery settings, with which instances that have no fixed addresses find each other.
 *
 * @param database whether the nodes find each other through the application's database
 * @param keysInDatabase whether the cluster's keys are stored in that database
 * @param schema the schema of the discovery table; empty for the default schema
 * @param recover whether the cluster recovers without an operator after it has lost its quorum
 * @param timeout how long a node must be silent before it is considered gone
 * @param expectedInstances how many of the nodes behind {@code awa.join} bootstrap a cluster together
 */
public record DiscoverySettings(
        boolean database,
        boolean keysInDatabase,
        QuorumSetting quorum,
        boolean createsTable,
        Optional<String> schema,
        boolean recover,
        Duration timeout,
        Optional<Integer> expectedInstances) {

    static DiscoverySettings of(SettingValues values, Duration lease) {
        return new DiscoverySettings(
                values.get(DiscoveryKeys.METHOD) == DiscoveryKeys.Method.DATABASE,
                values.get(DiscoveryKeys.KEYS) == DiscoveryKeys.KeySource.DATABASE,
                values.get(DiscoveryKeys.QUORUM),
                values.get(DiscoveryKeys.CREATE_TABLE),
                values.find(DiscoveryKeys.SCHEMA).filter(name -> !name.isEmpty()),
                values.get(DiscoveryKeys.RECOVER),
                Collections.max(List.of(values.get(DiscoveryKeys.TIMEOUT), InstanceEntry.timeoutFor(lease))),
                values.find(DiscoveryKeys.EXPECTED));
    }

    /** Reports each setting that contradicts another one. */
    void check(
            AwaConfig.Start start,
            AwaConfig.Security security,
            Predicate<String> hasDataSource,
            BiConsumer<KeySpec<?>, String> errors) {
        boolean bootstrapsOtherwise = start.first() || start.bootstrap() == Bootstrap.SEEDS;
        if (database && !hasDataSource.test(DiscoveryKeys.METHOD.name())) {
            errors.accept(
                    DiscoveryKeys.METHOD,
                    "\"database\" requires the DataSource of a Java service; call builder.database(dataSource), or remove the setting");
        }
        if (database && (bootstrapsOtherwise || expectedInstances.isPresent())) {
            errors.accept(
                    DiscoveryKeys.METHOD,
                    "the database decides which node bootstraps the cluster; remove awa.first, awa.bootstrap and awa.expected-instances");
        }
        if (!database && (keysInDatabase || recover)) {
            errors.accept(
                    recover ? DiscoveryKeys.RECOVER : DiscoveryKeys.KEYS,
                    "this requires a database; call builder.database(dataSource), or remove the setting");
        }
        if (keysInDatabase && security.keystore().isPresent()) {
            errors.accept(
                    DiscoveryKeys.KEYS,
                    "the keys cannot be both in the database and in awa.security.keystore; remove one of the two settings");
        }
        if (!database
                && expectedInstances.isPresent()
                && (bootstrapsOtherwise || start.join().isEmpty())) {
            errors.accept(
                    DiscoveryKeys.EXPECTED,
                    "this requires awa.join with a name that resolves to all instances, and neither awa.first nor awa.bootstrap");
        }
    }
}
