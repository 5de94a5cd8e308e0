package io.arewealive.standalone.system;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.core.storage.log.LastStart;
import io.arewealive.spi.RemedyStyle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Describes how AWA is installed on this machine: by a Debian or RPM package, or in any other way. A package provides
 * one server, the "packaged server", as a systemd service.
 */
public record Installation(boolean isPackage) {

    /** The data directory of the packaged server. */
    public static final Path DATA = Path.of("/var/lib/awa");

    private static final String HOME = "/usr/share/awa";
    private static final String USER = "awa";
    private static final Path NODE_SETTINGS = Path.of("/etc/awa/node.properties");
    private static final String SYSTEMCTL = "systemctl";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** Returns the installation that a process runs from, as indicated by the system property {@code awa.home}. */
    public static Installation of(Sources sources) {
        return new Installation(HOME.equals(sources.systemProperties().get("awa.home")));
    }

    /** Returns whether this is the data directory of the server that the package installs. */
    public boolean isPackagedServer(Path data) {
        return isPackage && data.equals(DATA);
    }

    /** Returns the remedy style whose suggested commands work for the server with this data directory. */
    public RemedyStyle remedyStyle(Path data) {
        return isPackagedServer(data) && hasSystemd() ? RemedyStyle.SERVICE_COMMANDS : RemedyStyle.COMMANDS;
    }

    /** Returns the settings that the packaged server needs in addition to its name and address. */
    public static List<String> serverSettings() {
        return List.of("awa.data=" + DATA, "awa.backup.directory=/var/backups/awa");
    }

    /**
     * Returns the command with which this user can start the server of a data directory. For the packaged server, the
     * command also enables the service at boot. The directory of an embedded node gets no launcher command, because a
     * server would take over the identity of that instance.
     */
    public static String startCommand(Path data) {
        if (LastStart.read(data).containsKey(LastStart.EMBEDDED)) {
            return "the start command of the application that embeds this node";
        }
        if (!data.equals(DATA) || !hasSystemd()) {
            return "awa server --data " + CommandText.argument(data);
        }
        return Files.exists(NODE_SETTINGS)
                ? asRoot(SYSTEMCTL + " enable --now awa")
                : asRoot("awa init --cluster NAME") + " for a new cluster, or awa join for an existing one";
    }

    /**
     * Formats a command that needs root for the current user. The service's user cannot use sudo, and gets a note
     * instead.
     */
    private static String asRoot(String command) {
        if (Ownership.isRoot()) {
            return command;
        }
        return isServiceUser() ? command + " (as root)" : "sudo " + command;
    }

    private static boolean isServiceUser() {
        return USER.equals(System.getProperty("user.name"));
    }

    /**
     * Returns a root command that resets the packaged server, so that it belongs to no cluster. The command moves the
     * data and keys aside, and deletes nothing.
     */
    public static String resetCommand() {
        String previous = DATA + ".old";
        return (Ownership.isRoot() || isServiceUser() ? "" : "sudo ") + "sh -c '" + SYSTEMCTL
                + " stop awa; mv -T --backup=numbered " + DATA + " " + previous + " && install -d -o " + USER + " -g "
                + USER + " -m 750 " + DATA + " && mv /etc/awa/cluster.* " + previous + "'";
    }

    /** Returns whether systemd manages this machine, which is not the case in most containers. */
    public static boolean hasSystemd() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    /**
     * Enables the service at boot, starts or restarts it, and returns true if it is ready. Messages from systemd go to
     * the terminal.
     */
    public static boolean startService() throws InterruptedException {
        return systemctl("enable", "--quiet", "awa") && systemctl("restart", "awa");
    }

    private static boolean systemctl(String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of(SYSTEMCTL, "--no-ask-password"));
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command).inheritIO().start();
            try {
                return process.waitFor(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            return false;
        }
    }
}
