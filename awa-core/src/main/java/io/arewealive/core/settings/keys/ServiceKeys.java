package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueTypes;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The settings of monitored services. */
public final class ServiceKeys {

    public static final String SERVICES = "awa.services.";
    static final KeySpec<Duration> DEFAULT_INTERVAL = KeySpec.of(
                    "awa.heartbeat.interval",
                    ValueTypes.duration("1s", "1h"),
                    "Default interval between probes, for services that do not set their own interval.")
            .documentedDefault("10s");
    static final KeySpec<List<String>> MAY_STOP = KeySpec.of(
            "awa.heartbeat.may-stop",
            ValueTypes.listOf(ValueTypes.text("the name of a machine")),
            "Machines that are expected to stop without a request, for example on a schedule, and raise"
                    + " no warning when they do. Use * for all machines.");
    static final KeySpec<String> PROBE = KeySpec.of(
            SERVICES + "NAME.probe",
            ValueTypes.word(
                    "tcp, http, jdbc, ssh, memcached, redis, process, command, another type of check, or one provided by another library"),
            "Probe that determines whether the service NAME is running.");
    static final KeySpec<String> HOST = KeySpec.of(
                    SERVICES + "NAME.host", ValueTypes.host(), "Host on which the service NAME runs.")
            .documentedDefault("its address, the host in its url, or 127.0.0.1");
    static final KeySpec<Integer> PORT =
            KeySpec.of(SERVICES + "NAME.port", ValueTypes.port(), "Port of the service, if it has no url.");
    static final KeySpec<String> URL = KeySpec.of(
            SERVICES + "NAME.url",
            ValueTypes.shownUrl("http://…, https://… or jdbc:…"),
            "URL of the service, for an http or jdbc probe.");
    static final KeySpec<String> KIND = KeySpec.of(
                    SERVICES + "NAME.kind",
                    ValueTypes.name(),
                    "Purpose of the service, such as db or proxy. You can choose any name.")
            .documentedDefault("its probe");
    static final KeySpec<String> MODE = KeySpec.of(
                    SERVICES + "NAME.mode",
                    ValueTypes.name(),
                    "Product that provides the service, such as mariadb. You can choose any name.")
            .documentedDefault("its kind");
    static final KeySpec<String> ROLE = KeySpec.of(
                    SERVICES + "NAME.role",
                    ValueTypes.name(),
                    "Role of the service among services of the same kind: master (or primary), slave (or"
                            + " replica), or any other name, which is only a label.")
            .documentedDefault("na");
    static final KeySpec<String> CLUSTER = KeySpec.of(
            SERVICES + "NAME.cluster",
            ValueTypes.name(),
            "Service group to which the service belongs. You can choose any name.");
    static final KeySpec<Duration> INTERVAL = KeySpec.of(
                    SERVICES + "NAME.interval", ValueTypes.duration("1s", "1h"), "Interval between probes.")
            .documentedDefault("awa.heartbeat.interval");
    static final KeySpec<Duration> TIMEOUT = KeySpec.of(
                    SERVICES + "NAME.timeout", ValueTypes.duration("100ms", "5m"), "Timeout for each probe.")
            .documentedDefault("3s");
    static final KeySpec<Integer> RETRIES = KeySpec.of(
                    SERVICES + "NAME.retries",
                    ValueTypes.count(0, 100),
                    "Number of retries after a failed probe. The failure counts only if all retries also fail.")
            .documentedDefault("2");
    static final KeySpec<List<Integer>> STATUS = KeySpec.of(
                    SERVICES + "NAME.status",
                    ValueTypes.listOf(ValueTypes.count(100, 599)),
                    "HTTP status codes that an http probe accepts.")
            .documentedDefault("200 to 399");
    static final KeySpec<String> EXPECT = KeySpec.of(
            SERVICES + "NAME.expect",
            ValueTypes.text("a text"),
            "Text that the response to a tcp or http probe must contain.");
    static final KeySpec<String> SEND = KeySpec.of(
            SERVICES + "NAME.send",
            ValueTypes.text("a line"),
            "Line that a tcp probe sends first. A line terminator is appended.");
    static final KeySpec<Duration> CERTIFICATE = KeySpec.of(
                    SERVICES + "NAME.certificate",
                    ValueTypes.duration("0s", "365d"),
                    "Warning period for certificate expiry: a problem is reported this long before the certificate of an https service expires.")
            .documentedDefault("14d");
    public static final KeySpec<Path> TRUST = KeySpec.of(
                    SERVICES + "NAME.trust",
                    ValueTypes.path("a PEM file"),
                    "Trusted certificate for an https service: the service's certificate, or the CA"
                            + " certificate that signed it.")
            .documentedDefault("the certificates that Java trusts");
    static final KeySpec<String> USER = KeySpec.of(
            SERVICES + "NAME.user",
            ValueTypes.word("a user name"),
            "User name for a jdbc or redis probe, or for the basic authentication of an http probe.");
    static final KeySpec<String> PASSWORD = KeySpec.of(
                    SERVICES + "NAME.password",
                    ValueTypes.text("a password"),
                    "Password of NAME.user, or of a Redis server.")
            .asSecret();
    static final KeySpec<String> QUERY = KeySpec.of(
                    SERVICES + "NAME.query", ValueTypes.text("an SQL statement"), "Query that a jdbc probe executes.")
            .documentedDefault("SELECT 1");

    static final KeySpec<String> PROCESS = KeySpec.of(
            SERVICES + "NAME.process",
            ValueTypes.word("a path, or the name of a program"),
            "Program that a process probe looks for on this node's machine.");
    static final KeySpec<String> COMMAND = KeySpec.of(
            SERVICES + "NAME.command",
            ValueTypes.SHELL_COMMAND,
            "Command that a command probe runs, such as a Nagios plugin.");

    static final KeySpec<String> PATH = KeySpec.of(
            SERVICES + "NAME.path",
            ValueTypes.word("a path"),
            "Path that a file_exists, file_contains, process_running, disk or inodes probe checks.");
    static final KeySpec<String> CHECK = KeySpec.of(
            SERVICES + "NAME.check",
            ValueTypes.text("a text"),
            "Text that the file, or the command line of the process, must contain.");
    static final KeySpec<String> MIN_FREE = KeySpec.of(
                    SERVICES + "NAME.min",
                    ValueTypes.word("a percentage such as 10%, or a size such as 5GiB"),
                    "Minimum free amount for a disk, inodes or memory probe.")
            .documentedDefault("10%");
    static final KeySpec<String> MAX = KeySpec.of(
                    SERVICES + "NAME.max",
                    ValueTypes.word("a number, or a duration for a clock probe"),
                    "Maximum acceptable value, for a load, clock or jvm probe.")
            .documentedDefault("2 per core for load, 1s for clock, 90 percent of the heap for jvm");
    static final KeySpec<Duration> ACTION_TIMEOUT = KeySpec.of(
                    SERVICES + "NAME.action-timeout",
                    ValueTypes.duration("1s", "24h"),
                    "Timeout for an action on the service. The same timeout applies again while waiting"
                            + " for the service to respond afterward.")
            .documentedDefault("5m");

    static final KeySpec<String> ADDRESS = KeySpec.of(
                    SERVICES + "NAME.address",
                    ValueTypes.host(),
                    "Address or name to which an http probe connects, such as one server behind a load balancer.")
            .documentedDefault("the host in its url");
    public static final KeySpec<Repair> REPAIR = KeySpec.of(
                    SERVICES + "NAME.repair",
                    ValueTypes.choice(Repair.class),
                    "Whether a failed service is restarted by the node that runs on the same host.")
            .documentedDefault("none");
    public static final KeySpec<CommandScope> COMMANDS = KeySpec.of(
                    SERVICES + "NAME.commands",
                    ValueTypes.choice(CommandScope.class),
                    "Whether the service's commands affect only the host on which they run (local), or"
                            + " work from any node (anywhere).")
            .documentedDefault(
                    "local if the host is or was the host of a node, or if a command is systemctl or service");
    static final KeySpec<String> PACKAGE = KeySpec.of(
            SERVICES + "NAME.package",
            ValueTypes.name(),
            "Failover package that runs the service. Only this package starts and stops the service.");

    static final KeySpec<String> REPLICATION = KeySpec.of(
            SERVICES + "NAME.replication",
            ValueTypes.SHELL_COMMAND,
            "Command that prints the replication state of the service: primary, replicating,"
                    + " disconnected or unknown. Not needed with a redis probe.");

    /** The values of {@link #REPAIR}. */
    public enum Repair {
        NONE,
        RESTART
    }

    /** The values of {@link #COMMANDS}. */
    public enum CommandScope {
        LOCAL,
        ANYWHERE
    }

    /** The command settings, one for each {@code ActionType}. */
    private static final List<KeySpec<?>> ACTIONS = List.of(
            action(
                    "start",
                    "Command that awa services start NAME runs. The action is complete when the service responds."),
            action(
                    "stop",
                    "Command that awa services stop NAME runs. The action is complete when the service no longer responds."),
            action(
                    "restart",
                    "Command that awa services restart NAME runs; by default NAME.stop, then NAME.start."
                            + " The action is complete when the service responds."),
            action("install", "Command that awa services install NAME runs, for example to create a database."),
            action(
                    "remove",
                    "Command that awa services remove NAME runs. The action is complete when the service no longer responds."),
            action(
                    "bootstrap",
                    "Command that awa services bootstrap NAME runs, for example to copy programs to a new instance."),
            action(
                    "promote",
                    "Command that awa services promote NAME runs to make the service the primary among services"
                            + " of the same kind."),
            action("demote", "Command that awa services demote NAME runs, when another service becomes the primary."));

    /** Settings that are valid for one node only: secrets, commands that the node runs, and paths of its files. */
    public static final List<KeySpec<?>> NODE_LOCAL = Stream.concat(
                    Stream.of(PASSWORD, PROCESS, COMMAND, TRUST, ACTION_TIMEOUT, REPAIR, COMMANDS, REPLICATION),
                    ACTIONS.stream())
            .toList();

    /** Settings that apply to every service, regardless of its probe. */
    private static final List<KeySpec<?>> GENERAL = Stream.concat(
                    Stream.of(
                            PROBE,
                            HOST,
                            URL,
                            KIND,
                            MODE,
                            ROLE,
                            CLUSTER,
                            INTERVAL,
                            TIMEOUT,
                            RETRIES,
                            ACTION_TIMEOUT,
                            REPAIR,
                            COMMANDS,
                            PACKAGE,
                            REPLICATION),
                    ACTIONS.stream())
            .toList();

    private ServiceKeys() {}

    /**
     * Returns true if a setting, given by the last part of its key, applies to every service regardless of its probe.
     */
    public static boolean isGeneral(String part) {
        return GENERAL.stream().anyMatch(spec -> spec.name().endsWith("." + part));
    }

    /** Returns the names of the settings that contain the commands of actions. */
    public static List<String> actionNames() {
        return ACTIONS.stream()
                .map(spec -> spec.name().substring(spec.name().lastIndexOf('.') + 1))
                .toList();
    }

    private static KeySpec<String> action(String word, String description) {
        return KeySpec.of(SERVICES + "NAME." + word, ValueTypes.SHELL_COMMAND, description);
    }

    static List<KeySpec<?>> all() {
        return Stream.concat(
                        ACTIONS.stream(),
                        Stream.of(
                                DEFAULT_INTERVAL,
                                MAY_STOP,
                                PROBE,
                                HOST,
                                PORT,
                                URL,
                                KIND,
                                MODE,
                                ROLE,
                                CLUSTER,
                                INTERVAL,
                                TIMEOUT,
                                RETRIES,
                                STATUS,
                                EXPECT,
                                SEND,
                                CERTIFICATE,
                                TRUST,
                                USER,
                                PASSWORD,
                                QUERY,
                                PROCESS,
                                COMMAND,
                                PATH,
                                CHECK,
                                MIN_FREE,
                                MAX,
                                ACTION_TIMEOUT,
                                ADDRESS,
                                REPAIR,
                                COMMANDS,
                                PACKAGE,
                                REPLICATION))
                .toList();
    }
}
