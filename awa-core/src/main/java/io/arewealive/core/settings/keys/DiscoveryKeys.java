package io.arewealive.core.settings.keys;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.settings.types.ValueTypes;
import io.arewealive.core.storage.pool.HostConnections;
import java.time.Duration;
import java.util.List;

/** The discovery settings, with which instances that have no fixed addresses find each other. */
public final class DiscoveryKeys {
    public static final KeySpec<Method> METHOD = KeySpec.of(
                    "awa.discovery",
                    ValueTypes.choice(Method.class),
                    "How nodes find each other: at the addresses in awa.join, or through the database of the host application.")
            .defaultsTo("addresses");
    public static final KeySpec<KeySource> KEYS = KeySpec.of(
                    "awa.discovery.keys",
                    ValueTypes.choice(KeySource.class),
                    "Where the cluster's keys are stored: in awa.security.keystore, or in the database."
                            + " If the keys are in the database, anyone who can read the database can join the"
                            + " cluster.")
            .defaultsTo("keystore");
    public static final KeySpec<QuorumSetting> QUORUM = KeySpec.of(
                    "awa.discovery.quorum",
                    ValueTypes.choice(QuorumSetting.class),
                    "Quorum required to run work. With database, work needs the database and any one"
                            + " instance; with mixed, the database and one voter, but leader tasks survive a short"
                            + " database outage; with instances, a majority of the instances.")
            .defaultsTo("mixed");
    public static final KeySpec<Boolean> CREATE_TABLE = KeySpec.of(
                    "awa.discovery.create-table",
                    ValueTypes.flag(),
                    "Whether AWA creates the table awa_discovery if it is missing.")
            .defaultsTo("true");
    public static final KeySpec<String> SCHEMA = KeySpec.of(
                    "awa.discovery.schema",
                    ValueTypes.word("the name of a schema"),
                    "Schema that contains the table awa_discovery. In MySQL and MariaDB, this is the"
                            + " database name.")
            .documentedDefault("the default schema of the connection");
    public static final KeySpec<Boolean> RECOVER = KeySpec.of(
                    "awa.discovery.recover",
                    ValueTypes.flag(),
                    "Whether the remaining nodes continue after the quorum is permanently lost. This"
                            + " recovery can lose acknowledged writes.")
            .defaultsTo("false");
    public static final KeySpec<Duration> TIMEOUT = KeySpec.of(
                    "awa.discovery.timeout",
                    ValueTypes.duration("6s", "1h"),
                    "How long a node must be silent, both in the database and on the network, before it"
                            + " is considered gone. The effective timeout is at least three lease durations.")
            .defaultsTo("15s");
    static final KeySpec<Boolean> OWN_CONNECTION = KeySpec.of(
                    HostConnections.SETTING,
                    ValueTypes.flag(),
                    "Whether AWA opens one dedicated connection outside a HikariCP pool for discovery"
                            + " and the tie-breaker, instead of waiting for a pooled connection.")
            .defaultsTo("true");
    public static final KeySpec<Integer> EXPECTED = KeySpec.of(
            "awa.expected-instances",
            ValueTypes.count(2, 100),
            "Number of nodes that must find each other through awa.join to bootstrap a new cluster together.");

    public enum Method {
        ADDRESSES,
        DATABASE
    }

    public enum KeySource {
        KEYSTORE,
        DATABASE
    }

    private DiscoveryKeys() {}

    static List<KeySpec<?>> all() {
        return List.of(METHOD, KEYS, QUORUM, CREATE_TABLE, SCHEMA, RECOVER, TIMEOUT, OWN_CONNECTION, EXPECTED);
    }
}
