package io.arewealive.standalone.system;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.status.RemedyStyle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** How AWA is installed on this machine: by a Debian or RPM package, which has one server as a systemd service, or in any other way. */
public record Installation(boolean isPackage) {

    /** The data directory of the packaged server. */
    public static final Path DATA = Path.of("/var/lib/awa");

    private static final String HOME = "/usr/share/awa";
    private static final String USER = "awa";
    private static final Path NODE_SETTINGS = Path.of("/etc/awa/node.properties");
    private static final String SYSTEMCTL = "systemctl";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** Returns the installation from which a process with these sources runs. */
    public static Installation of(Sources sources) {
        return new Installation(HOME.equals(sources.systemProperties().get("awa.home")));
    }

    /** Returns whether this is the data directory of the server that the package installs. */
    public boolean isPackagedServer(Path data) {
        return isPackage && data.equals(DATA);
    }

    /** Returns the style whose commands work for the server of a data directory. */
    public RemedyStyle remedyStyle(Path data) {
        return isPackagedServer(data) && hasSystemd() ? RemedyStyle.SERVICE_COMMANDS : RemedyStyle.COMMANDS;
    }

    /** Returns the settings that the packaged server needs in addition to its name and address. */
    public static List<String> serverSettings() {
        return List.of("awa.data=" + DATA, "awa.backup.directory=/var/backups/awa");
    }

    /** Returns the command with which this user starts the server of a data directory. The packaged one then also starts after each boot. */
    public static String startCommand(Path data) {
        if (!data.equals(DATA) || !hasSystemd()) {
            return "awa server --data " + CommandText.argument(data);
        }
        return Files.exists(NODE_SETTINGS)
                ? asRoot(SYSTEMCTL + " enable --now awa")
                : asRoot("awa init --cluster NAME") + " for a new cluster, or awa join for an existing one";
    }

    /** Returns a command that needs root, in the form for this user. The user of the service cannot use sudo. */
    private static String asRoot(String command) {
        if (Ownership.isRoot()) {
            return command;
        }
        return isServiceUser() ? command + " (as root)" : "sudo " + command;
    }

    private static boolean isServiceUser() {
        return USER.equals(System.getProperty("user.name"));
    }

    /** Returns the command for root after which the packaged server belongs to no cluster. It deletes nothing. */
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

    /** Starts or restarts the service, also after each boot, and returns whether it is ready. Messages of systemd go to the terminal. */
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
