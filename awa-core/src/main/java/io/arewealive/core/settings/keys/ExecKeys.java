package io.arewealive.core.settings.keys;

import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.settings.types.ValueTypes;
import io.arewealive.exec.ExecMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The settings of commands and packages that a node runs. */
public final class ExecKeys {

    public static final String COMMANDS = "awa.exec.commands.";
    public static final String DEFAULT_WATCHDOG = "/dev/watchdog";
    public static final KeySpec<ExecMode> MODE = KeySpec.of(
                    "awa.exec.mode",
                    ValueTypes.choice(ExecMode.class),
                    "Which commands others can run on this node: none, those in awa.exec.commands, those signed by a key in awa.exec.keys, or any.")
            .defaultsTo("none");
    public static final KeySpec<List<String>> ARGV = KeySpec.of(
            COMMANDS + "NAME.argv",
            ValueTypes.listOf(ValueTypes.text("an argument")),
            "Absolute path of the program NAME and its arguments, separated by commas; no shell interprets them.");
    public static final KeySpec<String> USER = KeySpec.of(
                    COMMANDS + "NAME.user",
                    ValueTypes.word("a user of this machine"),
                    "User as which the program NAME runs.")
            .documentedDefault("the user of this process");
    public static final KeySpec<Duration> TIMEOUT = KeySpec.of(
                    COMMANDS + "NAME.timeout",
                    ValueTypes.duration("100ms", "1h"),
                    "Time limit for the program NAME, after which it is terminated with all processes that it started.")
            .documentedDefault("10s");

    public static final KeySpec<Path> PACKAGES = KeySpec.of(
            "awa.packages",
            ValueTypes.path("a directory"),
            "Directory with the control scripts of the packages that this node can run, each named like its package.");

    public static final KeySpec<List<IpPrefix>> NETWORKS = KeySpec.of(
            "awa.packages.networks",
            ValueTypes.listOf(ValueTypes.network()),
            "Networks from which this node may be assigned service addresses of packages.");

    public static final KeySpec<Path> FENCE = KeySpec.of(
            "awa.packages.fence",
            ValueTypes.path("a file"),
            "File with the fence agent of each node. A node that is lost with a package is then switched off.");
    public static final KeySpec<Path> WATCHDOG = KeySpec.of(
                    "awa.packages.watchdog",
                    ValueTypes.path("a device"),
                    "Watchdog of this host, which only packages with watchdog=yes use.")
            .documentedDefault(DEFAULT_WATCHDOG);
    public static final KeySpec<Duration> WATCHDOG_TIMEOUT = KeySpec.of(
                    "awa.packages.watchdog.timeout",
                    ValueTypes.duration("2s", "10m"),
                    "Time after which the watchdog resets this host unless it is fed.")
            .defaultsTo("5s");

    private ExecKeys() {}

    static List<KeySpec<?>> all() {
        return List.of(MODE, ARGV, USER, TIMEOUT, PACKAGES, NETWORKS, FENCE, WATCHDOG, WATCHDOG_TIMEOUT);
    }
}
