package io.arewealive.standalone.doctor;

import io.arewealive.core.packages.agents.FenceFile;
import io.arewealive.core.packages.host.ControlDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the control files. If the settings allow virtual IP addresses, also checks that the server has the
 * capabilities and the programs to manage them.
 */
final class PackagesCheck {

    private static final String SUBJECT = "packages";
    private static final String NETWORKS = "awa.packages.networks";
    private static final Pattern USER = Pattern.compile("(?m)^Uid:\\s+\\d+\\s+(\\d+)");
    private static final Pattern AMBIENT = Pattern.compile("(?m)^CapAmb:\\s+([0-9a-f]+)");
    private static final Pattern BOUNDING = Pattern.compile("(?m)^CapBnd:\\s+([0-9a-f]+)");
    private static final int NET_ADMIN = 12;

    private PackagesCheck() {}

    static List<Finding> findings(DoctorContext context) {
        List<Finding> found = new ArrayList<>();
        context.config().map(ControlDirectory::check).ifPresent(files -> {
            files.errors()
                    .forEach(each -> found.add(Finding.fail(
                            SUBJECT,
                            each.message(),
                            each.key().equals(FenceFile.SETTING)
                                    ? "correct the fence file; until then, this server cannot use it to fence nodes"
                                    : "correct the file; until then, this server will not start the package")));
            files.warnings().forEach(each -> found.add(Finding.warn(SUBJECT, each.toString(), "")));
        });
        found.addAll(addresses(context));
        return found;
    }

    private static List<Finding> addresses(DoctorContext context) {
        if (context.config().flatMap(config -> config.setting(NETWORKS)).isEmpty()) {
            return List.of(); // the settings allow no virtual IP addresses
        }
        String process = context.pid().isPresent() ? Long.toString(context.pid().getAsLong()) : "self";
        List<Finding> found = new ArrayList<>();
        try {
            found.add(evaluate(Files.readString(Path.of("/proc", process, "status"))));
        } catch (IOException e) {
            found.add(Finding.warn(
                    SUBJECT, "the capabilities of the server are unknown: " + e, "virtual IP addresses require Linux"));
        }
        if (!isThere("ip")) {
            found.add(Finding.fail(
                    SUBJECT,
                    "the ip command is missing; it is required to add virtual IP addresses",
                    "install" + " iproute2"));
        }
        return found;
    }

    static Finding evaluate(String status) {
        Matcher user = USER.matcher(status);
        Matcher ambient = AMBIENT.matcher(status);
        boolean isRoot = user.find() && user.group(1).equals("0");
        Matcher bounding = BOUNDING.matcher(status);
        boolean isAllowed =
                has(isRoot ? bounding : ambient); // child programs of root get the bounding set, others the ambient set
        return isAllowed
                ? Finding.ok(SUBJECT, "the server can add virtual IP addresses to this machine")
                : Finding.fail(
                        SUBJECT,
                        "the server is not permitted to change the addresses of this machine, so packages with"
                                + " addresses cannot run here",
                        "run it as root, or with AmbientCapabilities=CAP_NET_ADMIN CAP_NET_RAW in its systemd unit");
    }

    private static boolean has(Matcher capabilities) {
        return capabilities.find() && (Long.parseUnsignedLong(capabilities.group(1), 16) >>> NET_ADMIN & 1) == 1;
    }

    private static boolean isThere(String program) {
        return Stream.concat(
                        Stream.of(String.valueOf(System.getenv("PATH")).split(":", -1)),
                        Stream.of("/usr/sbin", "/sbin", "/usr/bin", "/bin"))
                .filter(directory -> directory.startsWith("/"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
