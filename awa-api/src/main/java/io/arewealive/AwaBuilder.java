package io.arewealive;

import io.arewealive.StartException.Reason;
import io.arewealive.node.Lifetime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import javax.sql.DataSource;

/**
 * Configures and starts an instance. {@link #set} accepts every configuration setting. Not thread-safe.
 *
 * <p>An embedded instance reads only the settings given here and those of the file named by {@link #config}. {@code /etc/awa},
 * {@code awa.properties} in the working directory, {@code AWA_X} environment variables and {@code -Dawa.x} system properties apply to the
 * launcher only. Values can refer to other sources: {@code set("awa.node.name", "${env:HOSTNAME}")}, {@code ${sys:NAME}},
 * {@code ${file:PATH}}.
 */
public final class AwaBuilder {

    /** The former name of {@code awa.tie-breaker}, under which applications override the setting or look it up. */
    private static final String FORMER_TIE_BREAKER = "awa.witness";

    private final Map<String, String> settings = new TreeMap<>();
    private final Map<String, String> origins = new TreeMap<>();
    private final Map<Class<?>, Object> resources = new HashMap<>();
    private final Map<String, DataSource> dataSources = new HashMap<>();
    private boolean standalone;
    private boolean failFast;

    AwaBuilder() {}

    /** Sets the name of the cluster; messages of other clusters are rejected. Default {@code awa}. */
    public AwaBuilder cluster(String name) {
        return set("awa.cluster", name);
    }

    /** Sets the name of this node, which must be unique in the cluster. Default: the host name. */
    public AwaBuilder name(String name) {
        return set("awa.node.name", name);
    }

    /** Sets the host name or address at which other nodes reach this node. */
    public AwaBuilder host(String host) {
        return set("awa.node.host", host);
    }

    /**
     * Sets the port at which other nodes reach this node. 0 selects any free port. Default: a free port that {@link #bootstrap} lists
     * for this machine, or else the first free one from 7800 to 7809.
     */
    public AwaBuilder port(int port) {
        return set("awa.node.port", Integer.toString(port));
    }

    /** Lets this node bootstrap a new cluster if its data directory is empty. */
    public AwaBuilder first() {
        return set("awa.first", "true");
    }

    /**
     * Lets the instances find each other through a database that all of them use. They register in the table {@code awa_discovery}, which
     * is created if it is missing, and form one cluster. The table also holds the data of the cluster, which its readers can see.
     *
     * <p>By default, work continues with the database and any one voter, or with all of two or more voters while the database is down
     * ({@code awa.discovery.quorum}). Instances on several hosts also need {@link #keys} or
     * {@link #keysInDatabase}. AWA never closes the data source, and returns each connection after a few statements. Beside a pool of
     * HikariCP it opens one connection of its own, unless {@code awa.datasource.own-connection} is false.
     */
    public AwaBuilder database(DataSource database) {
        return use(database, "awa.discovery", "database");
    }

    /**
     * Stores the keys of the cluster in the {@link #database}; the first instance creates them. Anyone who can read that table and reach an
     * instance can then join the cluster. {@link #start} fails while the database is down.
     */
    public AwaBuilder keysInDatabase() {
        return set("awa.discovery.keys", "database");
    }

    /**
     * Lets the remaining instances of a cluster with a {@link #database} continue when its quorum is permanently lost. Acknowledged writes
     * that only the lost instances had are lost with them. Must be the same on all instances.
     * Meant for {@code awa.discovery.quorum=instances}.
     */
    public AwaBuilder recoverAutomatically() {
        return set("awa.discovery.recover", "true");
    }

    /**
     * Lets the instances that {@link #join} finds form a new cluster once this many of them are up, unless one exists.
     *
     * @param count at least 2, and more than half of the instances that ever start at the same time
     */
    public AwaBuilder expectedInstances(int count) {
        return set("awa.expected-instances", Integer.toString(count));
    }

    /** Sets the database that decides which of two nodes continues when the other one is lost. It uses the table {@code awa_witness}. */
    public AwaBuilder tieBreaker(DataSource database) {
        // Applications look the data source up under either name.
        dataSources.put("awa.tie-breaker", Objects.requireNonNull(database, "database"));
        return use(database, FORMER_TIE_BREAKER, "datasource");
    }

    /** As {@link #tieBreaker(DataSource)}, with an existing directory that both nodes mount. */
    public AwaBuilder tieBreaker(Path directory) {
        return set(FORMER_TIE_BREAKER, "file:" + directory);
    }

    /** Makes this node a witness, which votes and runs nothing. */
    public AwaBuilder witness() {
        return set("awa.node.witness", "true");
    }

    /** Sets the database to which this node copies the node table and the events, in tables of its own. Requires EclipseLink. */
    public AwaBuilder store(DataSource database) {
        return use(database, "awa.store", "datasource");
    }

    private AwaBuilder use(DataSource database, String key, String value) {
        dataSources.put(key, Objects.requireNonNull(database, "database"));
        return set(key, value);
    }

    /** Sets the nodes to join through, each as {@code host:port}; one that responds is enough. All addresses of a host name are used. */
    public AwaBuilder join(String... addresses) {
        return set("awa.join", String.join(",", addresses));
    }

    /** Sets the nodes that bootstrap a new cluster together once a majority of them is up. The list must be the same on all of them. */
    public AwaBuilder bootstrap(String... addresses) {
        return join(addresses).set("awa.bootstrap", "seeds");
    }

    /** Lets this node permanently replace an offline node of the same name if its data directory is empty. */
    public AwaBuilder replace() {
        return set("awa.node.replace", "true");
    }

    /** Sets the data directory of this node. Default {@code ./awa-data/<cluster>/<name>}. */
    public AwaBuilder data(Path directory) {
        return set("awa.data", directory.toString());
    }

    /** Keeps the data of this node in memory instead of a directory. It is then a new node at each start. */
    public AwaBuilder inMemory() {
        return set("awa.data", "memory");
    }

    /**
     * Sets the keys of the cluster: the directory in which {@code awa init} created them, or the PKCS12 file.
     *
     * <p>The password is {@code awa.security.keystore-password}, or else the content of the file next to the keystore:
     * {@code cluster.password} for {@code cluster.p12}.
     *
     * <p>Without keys, a node listens on the loopback interface, and only nodes on the same machine can join it. With keys, it listens on
     * {@link #host} if that is an address of this machine, and otherwise on the address from which it reaches the other nodes;
     * {@code awa.bind} sets another address.
     */
    public AwaBuilder keys(Path place) {
        return set("awa.security.keystore", place.toString());
    }

    /** Sets how long this node stays in the node table. Default {@link Lifetime#EPHEMERAL}. */
    public AwaBuilder lifetime(Lifetime lifetime) {
        return set("awa.node.lifetime", lifetime.name().toLowerCase(java.util.Locale.ROOT));
    }

    /**
     * Adds a settings file, and {@code cluster.properties} in the same directory if it exists. Settings given to this builder override
     * both.
     */
    public AwaBuilder config(Path file) {
        return set("awa.config", file.toString());
    }

    /** Sets any setting by its key, for example {@code set("awa.profile", "fast")}. */
    public AwaBuilder set(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** As {@link #set(String, String)}, for a duration. The resolution is 1 ms. */
    public AwaBuilder set(String key, Duration value) {
        return set(key, value.toMillis() + "ms");
    }

    /** As {@link #set(String, String)}, with the origin of the value, for example {@code option --name}. */
    public AwaBuilder set(String key, String value, String origin) {
        origins.put(key, origin);
        return set(key, value);
    }

    /**
     * Provides an object of the host application: its {@code MBeanServer}, {@code DataSource}, {@code JChannel} or
     * {@code InstantSource}. AWA never closes it.
     */
    public <T> AwaBuilder resource(Class<T> type, T instance) {
        resources.put(type, instance);
        return this;
    }

    /**
     * Uses the defaults and configuration sources of the launcher: a permanent entry in the node table, the data directory {@code ./data},
     * and settings from system properties, the environment, the working directory and {@code /etc/awa}.
     */
    public AwaBuilder standalone() {
        standalone = true;
        return this;
    }

    /**
     * Reports start problems as exceptions: {@link #start} throws if the node has no way to begin, and {@link Awa#awaitJoined} throws if
     * the cluster refuses it.
     */
    public AwaBuilder failFast() {
        failFast = true;
        return this;
    }

    /**
     * Starts the instance. It joins the cluster in the background; {@link Awa#awaitJoined} waits for that.
     *
     * @throws io.arewealive.config.ConfigException if settings are invalid; it lists all of them
     * @throws StartException if the instance cannot start
     */
    public Awa start() {
        return ServiceLoader.load(AwaProvider.class, AwaBuilder.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new StartException(
                        Reason.INCOMPLETE, "awa-core is not on the class path; add io.arewealive:awa-core"))
                .start(new BuiltPlan(settings, origins, resources, dataSources, standalone, failFast));
    }

    private record BuiltPlan(
            Map<String, String> settings,
            Map<String, String> origins,
            Map<Class<?>, Object> resources,
            Map<String, DataSource> dataSources,
            boolean standalone,
            boolean failFast)
            implements AwaProvider.Plan {

        BuiltPlan {
            settings = Map.copyOf(settings);
            origins = Map.copyOf(origins);
            resources = Map.copyOf(resources);
            dataSources = Map.copyOf(dataSources);
        }

        /** Only the keys, because values may be secrets. */
        @Override
        public String toString() {
            return "Plan" + settings.keySet();
        }

        @Override
        public <T> Optional<T> resource(Class<T> type) {
            return Optional.ofNullable(type.cast(resources.get(type)));
        }

        @Override
        public Optional<DataSource> dataSource(String setting) {
            return Optional.ofNullable(dataSources.get(setting)).or(() -> resource(DataSource.class));
        }
    }
}
