package io.arewealive.core.settings;

import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.keys.SettingTexts;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.sources.PreviousStart;
import io.arewealive.core.settings.types.Bootstrap;
import io.arewealive.core.settings.types.EventRetention;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.core.settings.types.LivenessSettings;
import io.arewealive.core.settings.types.Loopback;
import io.arewealive.core.settings.types.Origins;
import io.arewealive.core.settings.types.Profile;
import io.arewealive.core.settings.types.StoreMode;
import io.arewealive.internal.show.Masking;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Votes;
import io.arewealive.spi.NodeExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The validated, complete configuration of a node. Immutable.
 *
 * @param identity the identity of this node
 * @param start how this node joins or bootstraps a cluster
 * @param network the address on which this node listens
 * @param security how connections are protected
 * @param place where the data is stored
 * @param profile the timing preset for failure detection and leases
 * @param liveness the timing of the failure detector
 * @param votersMax the maximum number of voters: 1, 3 or 5
 * @param retention how many events are kept
 * @param texts all settings as text, with their origins
 * @param warnings configuration problems that do not prevent startup
 */
public record AwaConfig(
        Identity identity,
        Start start,
        Network network,
        Security security,
        Place place,
        Profile profile,
        LivenessSettings liveness,
        int votersMax,
        Retention retention,
        SettingTexts texts,
        List<ConfigProblem> warnings) {

    /** Copies the list. */
    public AwaConfig {
        warnings = List.copyOf(warnings);
    }

    /**
     * The identity of this node.
     *
     * @param cluster the name of the cluster
     * @param name the node name, which is unique in the cluster
     * @param host the host name or address to which other nodes connect
     * @param port the port on which this node listens and to which other nodes connect; if empty, a port is selected at
     *     startup
     * @param lifetime the lifetime of the node's entry in the node table
     * @param votes whether this node may become a voter
     * @param witness whether this node only votes and runs no work
     */
    public record Identity(
            String cluster,
            String name,
            String host,
            OptionalInt port,
            Lifetime lifetime,
            Votes votes,
            boolean witness) {}

    /**
     * How this node joins or bootstraps a cluster.
     *
     * @param first whether this node bootstraps a new cluster if it has no data
     * @param join the seed nodes through which this node joins
     * @param bootstrap how the cluster is bootstrapped
     * @param replace whether this node, if it has no data, replaces an offline node of the same name
     * @param discovery how nodes without fixed addresses find each other
     */
    public record Start(
            boolean first, List<HostPort> join, Bootstrap bootstrap, boolean replace, DiscoverySettings discovery) {
        /** Copies the list. */
        public Start {
            join = List.copyOf(join);
        }

        /** Returns true if this node and the other nodes in {@code awa.join} bootstrap the cluster together. */
        public boolean bootstrapsTogether() {
            return bootstrap == Bootstrap.SEEDS || discovery.expectedInstances().isPresent();
        }
    }

    /**
     * The address on which this node listens.
     *
     * @param bind a local address
     */
    public record Network(String bind) {

        /** Returns whether only this machine can reach the node. */
        public boolean isLoopback() {
            return Loopback.is(bind);
        }
    }

    /**
     * How connections are protected.
     *
     * @param keystore the file with the cluster's keys
     * @param password the keystore password
     * @param insecure whether this node may listen on non-loopback addresses without keys
     */
    public record Security(Optional<Path> keystore, Optional<String> password, boolean insecure) {
        @Override
        public String toString() {
            return "Security[keystore=" + keystore + ", insecure=" + insecure + "]";
        }
    }

    /**
     * Where the data is stored.
     *
     * @param directory the absolute path of the data directory; empty if nothing is stored on disk
     * @param store where the SQL database is stored
     * @param snapshots when a snapshot is due
     * @param pointerDirectories where the node can record its default data directory, in order of preference; empty if
     *     the data directory is configured
     */
    public record Place(Optional<Path> directory, StoreMode store, Snapshots snapshots, List<Path> pointerDirectories) {
        /** Copies the list. */
        public Place {
            pointerDirectories = List.copyOf(pointerDirectories);
        }
    }

    /**
     * The thresholds for log snapshots. A snapshot is due as soon as either threshold is reached.
     *
     * @param entries the number of log entries
     * @param bytes the total size of these entries
     */
    public record Snapshots(int entries, long bytes) {}

    /**
     * How many events are kept.
     *
     * @param events the limits for stored events
     * @param listenerQueue how many events are queued for a slow listener
     */
    public record Retention(EventRetention events, int listenerQueue) {}

    /**
     * Returns the identity and address settings to persist. If one of these settings is not configured at the next
     * startup, its persisted value is used.
     */
    public Map<String, String> valuesForNextStart() {
        return PreviousStart.of(texts);
    }

    /**
     * Returns the address settings that are not configured and were carried over from the previous startup, as
     * {@code key=value}.
     */
    public List<String> previousAddress() {
        return Stream.of(Keys.BIND, Keys.HOST, Keys.PORT)
                .map(KeySpec::name)
                .filter(key -> texts.origin(key).equals(Origins.FORMER))
                .map(key -> key + "=" + texts.find(key).orElse(""))
                .toList();
    }

    /** Returns all settings with values and origins, ordered by key; secrets are masked. */
    public List<Setting> settings() {
        return texts.settings();
    }

    /**
     * Returns whether a management interface is enabled. An interface is enabled unless its setting {@code enabled} is
     * false.
     */
    public boolean isEnabled(NodeExtension extension) {
        return !setting("awa." + extension.name() + ".enabled").orElse("").equals("false");
    }

    /** Returns whether the operating system selects the port. */
    public boolean usesAnyPort() {
        return setting(Keys.PORT.name()).equals(Optional.of("0"));
    }

    /**
     * Returns a copy in which the setting {@code awa.node.port} shows {@code port}, the port that the node selected at
     * startup. Returns this configuration unchanged if a port is configured, or if {@code port} is 0.
     */
    public AwaConfig withPort(int port) {
        return identity.port().isPresent() || port == 0
                ? this
                : with(Keys.PORT.name(), new SettingValues.Value(Integer.toString(port), Origins.FREE_PORT));
    }

    /**
     * Returns a copy in which the text of one setting is replaced. The parsed components, such as {@link #identity}, do
     * not change.
     */
    AwaConfig with(String key, SettingValues.Value value) {
        return new AwaConfig(
                identity,
                start,
                network,
                security,
                place,
                profile,
                liveness,
                votersMax,
                retention,
                texts.with(key, value),
                warnings);
    }

    /**
     * Returns the value of a setting, including defaults, with secrets in clear text; empty if it is not set and has no
     * default.
     */
    public Optional<String> setting(String key) {
        return texts.find(key);
    }

    /** Returns the configured tags of this node, by name. */
    public Map<String, String> tags() {
        return TagSettings.of(texts.byKey());
    }

    /** Returns the text as masked by {@link #masking}. */
    public String masked(String text) {
        return masking().apply(text);
    }

    /**
     * Returns the masking for the secrets of this configuration. The names of the cluster and the node, and the
     * well-known SNMP communities, never count as secrets: masking them would hide nothing, and would damage texts.
     */
    public Masking masking() {
        List<String> wellKnown = List.of(identity.cluster(), identity.name(), "public", "private");
        return new Masking(Stream.concat(texts.secrets(), security.password().stream())
                .filter(secret -> !wellKnown.contains(secret)));
    }

    /**
     * Returns the cluster-wide settings that are set in this node's own configuration. They are written to the log when
     * the cluster is bootstrapped.
     */
    public Map<String, String> clusterSeed() {
        return texts.clusterSeed();
    }
}
