package io.arewealive.core.settings.keys;

import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.settings.types.Bootstrap;
import io.arewealive.core.settings.types.EventRetention;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.core.settings.types.Profile;
import io.arewealive.core.settings.types.StoreMode;
import io.arewealive.core.settings.types.ValueTypes;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Votes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The settings of the core and of the launcher. {@link Catalogue} lists all settings. */
public final class Keys {

    public static final String DATA_IN_MEMORY = "memory";

    public static final KeySpec<String> CLUSTER = KeySpec.of(
                    "awa.cluster", ValueTypes.name(), "Name of the cluster; messages from other clusters are rejected.")
            .defaultsTo("awa");
    public static final KeySpec<String> NAME = KeySpec.of(
                    "awa.node.name", ValueTypes.name(), "Name of this node, unique in the cluster.")
            .documentedDefault("the host name");
    public static final KeySpec<String> HOST = KeySpec.of(
                    "awa.node.host",
                    ValueTypes.host(),
                    "Host name or address that other nodes use to connect to this node.")
            .documentedDefault("awa.bind, or the host name if that is a wildcard address");
    public static final KeySpec<Integer> PORT = KeySpec.of(
                    "awa.node.port",
                    ValueTypes.count(0, 65_535),
                    "TCP port that other nodes use to connect to this node. In an embedded node, 0"
                            + " selects any free port.")
            .documentedDefault("its port in the bootstrap list, or the first free port from 7800 to 7809");
    public static final KeySpec<Lifetime> LIFETIME = KeySpec.of(
                    "awa.node.lifetime",
                    ValueTypes.choice(Lifetime.class),
                    "Whether this node stays in the node table until it is deleted (permanent), or is"
                            + " removed when it leaves the cluster (ephemeral).")
            .documentedDefault("permanent in the launcher, ephemeral when embedded");
    public static final KeySpec<Votes> VOTES = KeySpec.of(
                    "awa.node.votes",
                    ValueTypes.choiceOf(List.of(Votes.AUTO, Votes.NEVER)),
                    "Whether this node may be selected as a voter.")
            .defaultsTo("auto");
    public static final KeySpec<String> ZONE = KeySpec.of(
            "awa.node.zone",
            ValueTypes.name(),
            "Availability zone, room or rack of this node. Voters are spread across zones.");
    public static final KeySpec<String> RELEASE = KeySpec.of(
            "awa.node.release",
            ValueTypes.line("the release", NodeDescription.MAX_RELEASE),
            "Release of the application, such as 1.4.2, which all views show for this node.");

    public static final KeySpec<String> TAGS = KeySpec.of(
            "awa.node.tags.NAME",
            ValueTypes.line("the value of a tag", NodeDescription.MAX_TAG_VALUE),
            "Value of a tag of this node, such as its URL. A node can have 32 tags.");

    public static final KeySpec<Boolean> WITNESS = KeySpec.of(
                    "awa.node.witness",
                    ValueTypes.flag(),
                    "Whether this node is a witness: a node that votes but runs no work.")
            .defaultsTo("false");
    public static final KeySpec<Boolean> REPLACE = KeySpec.of(
                    "awa.node.replace",
                    ValueTypes.flag(),
                    "Whether this node permanently replaces an offline node with the same name. Applies"
                            + " only if this node's data directory is empty.")
            .defaultsTo("false");
    public static final KeySpec<String> BIND = KeySpec.of(
                    "awa.bind",
                    ValueTypes.host(),
                    "Local address on which this node listens. An embedded node that has the cluster's"
                            + " keys defaults to an address that other machines can reach.")
            .defaultsTo("127.0.0.1");
    public static final KeySpec<List<HostPort>> JOIN = KeySpec.of(
            "awa.join",
            ValueTypes.listOf(ValueTypes.hostPort()),
            "Addresses of the nodes through which this node joins the cluster (seed nodes). Only one of"
                    + " them needs to respond.");
    public static final KeySpec<Boolean> FIRST = KeySpec.of(
                    "awa.first",
                    ValueTypes.flag(),
                    "Whether this node bootstraps a new cluster if its data directory is empty.")
            .defaultsTo("false");
    public static final KeySpec<Bootstrap> BOOTSTRAP = KeySpec.of(
                    "awa.bootstrap",
                    ValueTypes.choice(Bootstrap.class),
                    "How the cluster is bootstrapped: by the one node with awa.first=true, or jointly by the nodes in awa.join.")
            .defaultsTo("explicit");
    public static final KeySpec<Path> CONFIG = KeySpec.of(
            "awa.config",
            ValueTypes.path("a configuration file"),
            "Configuration file that takes precedence over awa.properties in the working directory.");
    public static final KeySpec<Path> DATA = KeySpec.of(
                    "awa.data",
                    ValueTypes.path("a directory, or memory"),
                    "Data directory of this node. The value memory stores nothing on disk.")
            .documentedDefault("./data in the launcher, ./awa-data/CLUSTER/NAME when embedded");
    public static final KeySpec<StoreMode> STORE = KeySpec.of(
                    "awa.store", ValueTypes.choice(StoreMode.class), "Where the database for SQL queries is stored.")
            .documentedDefault(
                    "datasource if the host application provides one, memory if awa.data=memory, otherwise file");

    public static final KeySpec<String> TIE_BREAKER = KeySpec.of(
            "awa.tie-breaker",
            ValueTypes.witness(),
            "Database or directory that decides which of two nodes continues when they lose contact"
                    + " with each other. Both nodes must be able to reach this tie-breaker.");
    static final KeySpec<String> TIE_BREAKER_USER = KeySpec.of(
            "awa.tie-breaker.user", ValueTypes.word("a user name"), "User name for the database in awa.tie-breaker.");
    static final KeySpec<String> TIE_BREAKER_PASSWORD = KeySpec.of(
                    "awa.tie-breaker.password", ValueTypes.text("a password"), "Password of awa.tie-breaker.user.")
            .asSecret();

    public static final KeySpec<Profile> PROFILE = KeySpec.of(
                    "awa.profile",
                    ValueTypes.choice(Profile.class),
                    "Timing preset for failure detection and leases: default for a LAN, fast for a"
                            + " quiet LAN, wan for a WAN.")
            .defaultsTo("default")
            .asClusterWide();
    public static final KeySpec<Integer> MAX_VOTERS = KeySpec.of(
                    "awa.voters.max", ValueTypes.oneOf(List.of(1, 3, 5)), "Maximum number of voters.")
            .defaultsTo("3")
            .asClusterWide();
    public static final KeySpec<Duration> HEARTBEAT_INTERVAL = KeySpec.of(
                    "awa.liveness.beat",
                    ValueTypes.duration("10ms", "1m"),
                    "Interval between the heartbeats of a node.")
            .documentedDefault("by awa.profile")
            .asClusterWide();
    public static final KeySpec<Duration> SUSPECT = KeySpec.of(
                    "awa.liveness.suspect",
                    ValueTypes.duration("30ms", "10m"),
                    "How long a node may be silent before it is marked as suspect.")
            .documentedDefault("by awa.profile")
            .asClusterWide();
    public static final KeySpec<Duration> LEASE = KeySpec.of(
                    "awa.lease",
                    ValueTypes.duration("1s", "10m"),
                    "Lease duration: how long a leader may be silent before another node takes over. If"
                            + " neither this setting nor awa.profile is set, a node that is starved of CPU time"
                            + " uses 10s.")
            .documentedDefault("by awa.profile")
            .asClusterWide();
    public static final KeySpec<Boolean> MASTER = KeySpec.of(
                    "awa.master", ValueTypes.flag(), "Whether this node may become the master of the cluster.")
            .documentedDefault("true in the launcher, false when embedded");
    public static final KeySpec<Duration> CONFIRM = KeySpec.of(
                    "awa.liveness.confirm",
                    ValueTypes.duration("10ms", "10m"),
                    "How much longer a suspect node may be silent before it is marked as offline.")
            .documentedDefault("by awa.profile")
            .asClusterWide();
    static final KeySpec<Integer> CHANGES_KEEP = KeySpec.of(
                    ReplicatedSettings.CHANGES_KEEP,
                    ValueTypes.count(1, 1_000_000),
                    "Number of node table changes to retain. A reader that falls further behind"
                            + " receives the whole table instead.")
            .defaultsTo(ReplicatedSettings.CHANGES_KEEP_DEFAULT)
            .asClusterWide();
    public static final KeySpec<Long> KV_BYTES = KeySpec.of(
                    ReplicatedSettings.KV_BYTES,
                    ValueTypes.size("64KiB", "128MiB"),
                    "Maximum size of the key-value store; each key takes 64 bytes in addition to its name and value.")
            .defaultsTo(ReplicatedSettings.KV_BYTES_DEFAULT)
            .asClusterWide();
    public static final KeySpec<EventRetention> EVENTS_KEEP = KeySpec.of(
                    "awa.events.keep",
                    EventRetention.TYPE,
                    "Event retention: the maximum age of events, and the maximum number of events per stream.")
            .defaultsTo("90d, 100000")
            .asClusterWide();

    public static final KeySpec<Integer> SNAPSHOT_ENTRIES = KeySpec.of(
                    "awa.snapshot.entries",
                    ValueTypes.count(10, 10_000_000),
                    "Number of log entries after which this node writes a snapshot and compacts its log.")
            .defaultsTo("10000");
    public static final KeySpec<Long> SNAPSHOT_BYTES = KeySpec.of(
                    "awa.snapshot.bytes",
                    ValueTypes.size("64KiB", "1GiB"),
                    "Total size of log entries after which this node writes a snapshot, even if"
                            + " awa.snapshot.entries has not been reached.")
            .defaultsTo("16MiB");

    static final KeySpec<Duration> NOTIFY_HOLD = KeySpec.of(
                    ReplicatedSettings.NOTIFY_HOLD,
                    ValueTypes.duration("0ms", "10m"),
                    "How long a problem, such as a lost node, must last before it raises an alert.")
            .defaultsTo(ReplicatedSettings.NOTIFY_HOLD_DEFAULT)
            .asClusterWide();

    static final KeySpec<Integer> MIN_INSTANCES = KeySpec.of(
                    ReplicatedSettings.MIN_INSTANCES,
                    ValueTypes.count(0, 10_000),
                    "Minimum number of running instances. Witnesses do not count, and servers count only in a cluster"
                            + " that has never had an application instance. With fewer instances, the"
                            + " status reports a critical problem, but no work is stopped.")
            .defaultsTo(ReplicatedSettings.MIN_INSTANCES_DEFAULT)
            .asClusterWide();

    public static final KeySpec<Integer> EVENTS_QUEUE = KeySpec.of(
                    "awa.events.queue",
                    ValueTypes.count(16, 1_000_000),
                    "Maximum number of events queued for a slow listener. If the queue overflows, the"
                            + " listener receives a resync instead.")
            .defaultsTo("1024");
    static final KeySpec<Integer> MAX_RUNNING_JOBS = KeySpec.of(
                    "awa.jobs.max-running",
                    ValueTypes.count(1, 10_000),
                    "Maximum number of scheduled jobs that run concurrently on this node. Additional jobs wait.")
            .documentedDefault("no limit");
    static final KeySpec<Boolean> GUARD = KeySpec.of(
                    "awa.guard",
                    ValueTypes.flag(),
                    "Whether a helper shell watches this process and notifies the other nodes as soon"
                            + " as the process exits. Applies only to a process that may become a leader.")
            .defaultsTo("true");
    public static final KeySpec<Path> KEYSTORE = KeySpec.of(
            "awa.security.keystore",
            ValueTypes.path("a PKCS12 file, or a directory with cluster.p12"),
            "Keystore file with the cluster's keys, or the directory in which awa init created the keystore.");
    public static final KeySpec<String> KEYSTORE_PASSWORD = KeySpec.of(
                    "awa.security.keystore-password",
                    ValueTypes.text("a password"),
                    "Password of awa.security.keystore.")
            .documentedDefault("the content of the file next to it: cluster.password for cluster.p12")
            .asSecret();
    public static final KeySpec<Boolean> INSECURE = KeySpec.of(
                    "awa.security.insecure",
                    ValueTypes.flag(),
                    "Whether this node, without the cluster's keys, admits other users of its host and may listen on"
                            + " non-loopback addresses. The status reports when a node listens on such an address.")
            .defaultsTo("false");

    public static final KeySpec<Boolean> ALLOW_READABLE = KeySpec.of(
                    "awa.security.allow-readable-secrets",
                    ValueTypes.flag(),
                    "Whether files that contain secrets may be readable by other users, as on a read-only mount.")
            .defaultsTo("false");

    static final KeySpec<LogLevel> LOG_LEVEL = KeySpec.of(
                    "awa.log.level", ValueTypes.choice(LogLevel.class), "Log level of the server.")
            .defaultsTo("info")
            .forModule("awa-standalone");

    private Keys() {}

    /** The log levels of the server. */
    enum LogLevel {
        ERROR,
        WARN,
        INFO,
        DEBUG
    }

    static List<KeySpec<?>> all() {
        return List.of(
                CLUSTER,
                NAME,
                HOST,
                PORT,
                LIFETIME,
                VOTES,
                WITNESS,
                REPLACE,
                ZONE,
                RELEASE,
                TAGS,
                BIND,
                JOIN,
                FIRST,
                BOOTSTRAP,
                CONFIG,
                DATA,
                STORE,
                TIE_BREAKER,
                TIE_BREAKER_USER,
                TIE_BREAKER_PASSWORD,
                PROFILE,
                MAX_VOTERS,
                HEARTBEAT_INTERVAL,
                SUSPECT,
                CONFIRM,
                LEASE,
                MASTER,
                CHANGES_KEEP,
                KV_BYTES,
                EVENTS_KEEP,
                SNAPSHOT_ENTRIES,
                SNAPSHOT_BYTES,
                NOTIFY_HOLD,
                MIN_INSTANCES,
                EVENTS_QUEUE,
                GUARD,
                MAX_RUNNING_JOBS,
                KEYSTORE,
                KEYSTORE_PASSWORD,
                INSECURE,
                ALLOW_READABLE,
                LOG_LEVEL);
    }
}
