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
 * Configures and starts a cluster node. Obtain a builder from {@link Awa#builder()}:
 *
 * <pre>{@code
 * Awa awa = Awa.builder().cluster("orders").database(dataSource).keysInDatabase().start();
 * }</pre>
 *
 * <h2>Choosing how to form the cluster</h2>
 *
 * <p>A node never creates a cluster merely because it finds no other node, since that could cause a split brain. Choose one of five ways
 * for the nodes to find each other. If your instances already share an SQL database, choose the first.
 *
 * <ol>
 *   <li><b>Shared database:</b> {@link #database database(dataSource)} on every instance. Works with one or more instances, changing
 *       addresses and empty disks.
 *   <li><b>Fixed addresses:</b> {@link #bootstrap bootstrap("10.0.0.1:7800", "10.0.0.2:7800", "10.0.0.3:7800")}, with the same list on
 *       every instance. Run three nodes with persistent {@linkplain #data data directories}, or two nodes and a
 *       {@linkplain #tieBreaker(DataSource) tie-breaker}.
 *   <li><b>DNS name:</b> {@code join("orders-headless:7800")} and {@link #expectedInstances expectedInstances(3)} on every instance. Use
 *       this if addresses change and there is no database, for example with a headless Service in Kubernetes.
 *   <li><b>First node:</b> {@link #first()} on exactly one node, which creates the cluster. This is the quickest way to try AWA.
 *   <li><b>Existing cluster:</b> {@link #join join("10.0.0.1:7800")} by itself adds a node to a running cluster, such as the cluster of a
 *       first node. It never creates a cluster.
 * </ol>
 *
 * <p>Nodes on different hosts also need TLS keys, from {@link #keys} or {@link #keysInDatabase}. Nodes on the same host each need their own
 * {@link #name}.
 *
 * <h2>Other settings</h2>
 *
 * <p>{@link #set(String, String)} accepts every configuration setting. An embedded node reads only the settings given to this builder, a
 * Commons Configuration object passed to {@link #resource}, and the file named by {@link #config}. Only the launcher reads
 * {@code /etc/awa}, {@code awa.properties} in the working directory, {@code AWA_X} environment variables and {@code -Dawa.x} system
 * properties. A value can refer to an environment variable, a system property or a file: {@code set("awa.node.name", "${env:HOSTNAME}")},
 * {@code ${sys:NAME}}, {@code ${file:PATH}}.
 *
 * <p>This class is not thread-safe.
 */
public final class AwaBuilder {

    /** The base type of Commons Configuration, by name because this module has no dependencies. */
    private static final String CONFIGURATION = "org.apache.commons.configuration2.ImmutableConfiguration";

    private final Map<String, String> settings = new TreeMap<>();
    private final Map<String, String> origins = new TreeMap<>();
    private final Map<Class<?>, Object> resources = new HashMap<>();
    private final Map<String, DataSource> dataSources = new HashMap<>();
    private boolean standalone;
    private boolean failFast;

    AwaBuilder() {}

    /** Sets the cluster name. Messages from clusters with another name are rejected. The default is {@code awa}. */
    public AwaBuilder cluster(String name) {
        return set("awa.cluster", name);
    }

    /** Sets the node name, which must be unique in the cluster. The default is the host name. */
    public AwaBuilder name(String name) {
        return set("awa.node.name", name);
    }

    /** Sets the release of the application, such as {@code 1.4.2}, which all views show for this node. */
    public AwaBuilder release(String release) {
        return set("awa.node.release", release);
    }

    /** Adds a tag to this node, such as {@code tag("http", "https://web-1:8443")}; see {@link Awa#setTag}. */
    public AwaBuilder tag(String name, String value) {
        return set("awa.node.tags." + name, value);
    }

    /** Sets the host name or address at which other nodes reach this node. */
    public AwaBuilder host(String host) {
        return set("awa.node.host", host);
    }

    /**
     * Sets the TCP port at which other nodes reach this node; 0 selects any free port. The default is a free port that
     * {@link #bootstrap} lists for this machine, or otherwise the first free port from 7800 to 7809.
     */
    public AwaBuilder port(int port) {
        return set("awa.node.port", Integer.toString(port));
    }

    /**
     * Lets this node bootstrap (create) a new cluster if its data directory is empty. Call this on one node only; the
     * other nodes {@link #join} it.
     */
    public AwaBuilder first() {
        return set("awa.first", "true");
    }

    /**
     * Lets the instances discover each other through a shared database and form one cluster. Instances on different
     * hosts also need {@link #keys} or {@link #keysInDatabase}.
     *
     * <p>The instances register in the table {@code awa_discovery}, which is created if it is missing. The table also
     * holds a copy of the cluster's data, so anyone who can read the table can read that data.
     *
     * <p>By default, the database counts toward the quorum ({@code awa.discovery.quorum}). Work continues as long as
     * the database and any one voter are available. Nothing is written without the database, so new job runs and
     * locks wait while it is down. Work that is already running survives a short outage.
     *
     * <p>AWA never closes the data source, and returns each borrowed connection after a few statements. With HikariCP,
     * AWA also opens one dedicated connection outside the pool, unless {@code awa.datasource.own-connection} is false.
     */
    public AwaBuilder database(DataSource database) {
        return use(database, "awa.discovery", "database");
    }

    /**
     * Stores the cluster's TLS keys in the {@link #database}, so that you need not distribute key files. The first
     * instance creates the keys.
     *
     * <p>Anyone who can read the discovery table and reach an instance can then join the cluster. {@link #start} fails
     * while the database is down.
     */
    public AwaBuilder keysInDatabase() {
        return set("awa.discovery.keys", "database");
    }

    /**
     * Enables automatic recovery: when a cluster with a {@link #database} permanently loses its quorum, the remaining
     * instances continue without an operator. Acknowledged writes that only the lost instances had stored are lost.
     *
     * <p>This option is intended for {@code awa.discovery.quorum=instances}, and must be the same on all instances.
     */
    public AwaBuilder recoverAutomatically() {
        return set("awa.discovery.recover", "true");
    }

    /**
     * Lets the instances behind the {@link #join} addresses form a new cluster once this many of them are up. If a
     * cluster already exists, they join it instead. Use this with a DNS name that resolves to all instances.
     *
     * @param count at least 2, and more than half of the instances that ever start at the same time
     */
    public AwaBuilder expectedInstances(int count) {
        return set("awa.expected-instances", Integer.toString(count));
    }

    /**
     * Sets a database as the tie-breaker of a two-node cluster. When the two nodes lose contact, the tie-breaker
     * decides which node continues, which prevents a split brain. It uses the table {@code awa_witness}.
     */
    public AwaBuilder tieBreaker(DataSource database) {
        return use(database, "awa.tie-breaker", "datasource");
    }

    /** Like {@link #tieBreaker(DataSource)}, but uses an existing directory that both nodes mount. */
    public AwaBuilder tieBreaker(Path directory) {
        return set("awa.tie-breaker", "file:" + directory);
    }

    /** Makes this node a witness, which votes but runs no work. */
    public AwaBuilder witness() {
        return set("awa.node.witness", "true");
    }

    /**
     * Sets the database for the SQL store, a copy of the node table and the events that you can query. Each node writes
     * its own tables. Requires EclipseLink.
     */
    public AwaBuilder store(DataSource database) {
        return use(database, "awa.store", "datasource");
    }

    private AwaBuilder use(DataSource database, String key, String value) {
        dataSources.put(key, Objects.requireNonNull(database, "database"));
        return set(key, value);
    }

    /**
     * Sets the addresses through which this node joins the cluster, each as {@code host:port}. One responding node is
     * enough. If a host name resolves to several addresses, all of them are used.
     */
    public AwaBuilder join(String... addresses) {
        return set("awa.join", String.join(",", addresses));
    }

    /**
     * Sets a fixed list of nodes, each as {@code host:port}, that bootstrap (create) a new cluster together once a
     * majority of them is up. The list must be the same on all of these nodes.
     */
    public AwaBuilder bootstrap(String... addresses) {
        return join(addresses).set("awa.bootstrap", "seeds");
    }

    /** Lets this node permanently replace an offline node of the same name if its data directory is empty. */
    public AwaBuilder replace() {
        return set("awa.node.replace", "true");
    }

    /** Sets the data directory of this node. The default is {@code ./awa-data/<cluster>/<name>}. */
    public AwaBuilder data(Path directory) {
        return set("awa.data", directory.toString());
    }

    /**
     * Keeps this node's data in memory instead of a directory. The node then has a new identity after every restart.
     */
    public AwaBuilder inMemory() {
        return set("awa.data", "memory");
    }

    /**
     * Sets the cluster's TLS keys: either the directory in which {@code awa init} created them, or the PKCS12 file.
     *
     * <p>The keystore password comes from {@code awa.security.keystore-password} or, if that is not set, from the file
     * next to the keystore: {@code cluster.password} for {@code cluster.p12}.
     *
     * <p>Without keys, a node listens on the loopback interface, so only nodes on the same machine can join it. With
     * keys, it listens on {@link #host} if that is an address of this machine, and otherwise on the address from which
     * it reaches the other nodes. Set {@code awa.bind} to listen on another address.
     */
    public AwaBuilder keys(Path place) {
        return set("awa.security.keystore", place.toString());
    }

    /** Sets how long this node stays in the node table. The default is {@link Lifetime#EPHEMERAL}. */
    public AwaBuilder lifetime(Lifetime lifetime) {
        return set("awa.node.lifetime", lifetime.name().toLowerCase(java.util.Locale.ROOT));
    }

    /**
     * Adds a settings file, and {@code cluster.properties} in the same directory if it exists. Settings given to this
     * builder override both.
     */
    public AwaBuilder config(Path file) {
        return set("awa.config", file.toString());
    }

    /** Sets any setting by its key, for example {@code set("awa.profile", "fast")}. */
    public AwaBuilder set(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** Like {@link #set(String, String)}, for a duration. The resolution is 1 ms. */
    public AwaBuilder set(String key, Duration value) {
        return set(key, value.toMillis() + "ms");
    }

    /**
     * Like {@link #set(String, String)}, and records where the value came from, for example {@code option --name}.
     * {@code awa config show --origin} prints this origin.
     */
    public AwaBuilder set(String key, String value, String origin) {
        origins.put(key, origin);
        return set(key, value);
    }

    /**
     * Lets AWA use one of the application's objects: an {@code MBeanServer}, {@code DataSource}, {@code JChannel}, {@code InstantSource}
     * or the {@code Configuration} of Apache Commons Configuration 2. AWA never closes the object.
     *
     * <p>With a {@code Configuration}, the settings can come from the application's XML, YAML, environment or database sources:
     *
     * <pre>{@code
     * Awa awa = Awa.builder().resource(Configuration.class, configuration).start();
     * }</pre>
     *
     * <p>{@link #start} reads the keys that begin with {@code awa.} or {@code AWA_} once. Settings given to this builder override the
     * configuration, and the configuration overrides the file named by {@link #config}. The type may be {@code ImmutableConfiguration} or
     * any subtype. If you pass several configurations, only the last one is used.
     */
    public <T> AwaBuilder resource(Class<T> type, T instance) {
        resources.put(type, instance);
        configurationType(type).ifPresent(base -> resources.put(base, instance));
        return this;
    }

    /**
     * Returns the type under which the node looks up a configuration; empty if the given type is not a configuration.
     */
    private static Optional<Class<?>> configurationType(Class<?> type) {
        try {
            Class<?> base = Class.forName(CONFIGURATION, false, type.getClassLoader());
            return base.isAssignableFrom(type) ? Optional.of(base) : Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    /**
     * Uses the defaults and configuration sources of the launcher: a permanent entry in the node table, the data
     * directory {@code ./data}, and settings from system properties, the environment, the working directory and
     * {@code /etc/awa}.
     */
    public AwaBuilder standalone() {
        standalone = true;
        return this;
    }

    /**
     * Reports startup problems as exceptions. {@link #start} then throws if the node is configured neither to bootstrap
     * nor to join a cluster, and {@link Awa#awaitJoined} throws if the cluster refuses the node.
     */
    public AwaBuilder failFast() {
        failFast = true;
        return this;
    }

    /**
     * Starts the node, which joins the cluster in the background. Call {@link Awa#awaitJoined} to wait until it has
     * joined.
     *
     * @throws io.arewealive.config.ConfigException if settings are invalid; the exception lists all invalid settings
     * @throws StartException if the node cannot start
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
