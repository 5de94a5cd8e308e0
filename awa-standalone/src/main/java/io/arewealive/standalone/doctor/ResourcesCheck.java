package io.arewealive.standalone.doctor;

import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.agents.Resources;
import io.arewealive.core.packages.host.ControlDirectory;
import io.arewealive.core.packages.host.ControlFile;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.settings.PackageSettings;
import io.arewealive.core.settings.types.UsualForms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Validates the resources of the packages against their resource agents, and checks that the server has the privileges
 * that the agents and the watchdog need.
 */
final class ResourcesCheck {
    private static final String SUBJECT = "resources";
    private static final String DROP_IN =
            "install the drop-in /usr/share/awa/share/systemd/resources.conf, as described at the top of that file";
    private static final Pattern ROOT = Pattern.compile("(?m)^Uid:\\s+\\d+\\s+0\\s");
    private static final Pattern SERVICE = Pattern.compile("(?m)/awa\\.service$");

    private ResourcesCheck() {}

    static List<Finding> findings(DoctorContext context) throws InterruptedException {
        Map<String, ControlFile> files = context.config()
                .map(ControlDirectory::check)
                .map(ControlDirectory::files)
                .orElse(Map.of());
        List<Finding> found = new ArrayList<>();
        boolean needsRights = false;
        for (var each : files.entrySet()) {
            if (!each.getValue().resources().isEmpty()) {
                needsRights = true;
                found.addAll(inspect("package " + each.getKey(), each.getValue()));
            }
        }
        if (files.values().stream().anyMatch(ResourcesCheck::usesWatchdog)) {
            needsRights = true;
            found.add(
                    watchdog(PackageSettings.of(context.config().orElseThrow()).watchdog()));
        }
        if (needsRights) {
            found.add(
                    context.pid().isPresent()
                            ? rights(context.pid().getAsLong())
                            : Finding.warn(
                                    SUBJECT,
                                    "the server's privileges are unknown",
                                    "start the server, and repeat this check"));
        }
        return found;
    }

    private static boolean usesWatchdog(ControlFile file) {
        String value = UsualForms.unquoted(file.properties().getOrDefault(PackageVariables.WATCHDOG, "no"));
        return UsualForms.parseFlag(value.toLowerCase(Locale.ROOT))
                .orElse(value.equalsIgnoreCase(PackageVariables.FALLBACK));
    }

    /**
     * Checks that the watchdog device exists. The check does not open the device, because opening it arms the watchdog.
     */
    private static Finding watchdog(Path device) {
        return Files.exists(device)
                ? Finding.ok(
                        SUBJECT,
                        "the watchdog " + device + " exists; awa status reports a problem if the server"
                                + " cannot arm it")
                : Finding.fail(
                        SUBJECT,
                        "the watchdog " + device + " does not exist",
                        "load its driver, or run: modprobe softdog");
    }

    private static List<Finding> inspect(String name, ControlFile file) throws InterruptedException {
        try (var programs = new ToolPrograms(System::nanoTime, InstantSource.system())) {
            Resource.Inspection inspection = Resources.inspect(file.resources(), file.properties(), programs.exec());
            List<Finding> found = new ArrayList<>();
            inspection.errors().forEach(each -> found.add(Finding.fail(SUBJECT, name + ", " + each, "")));
            inspection.warnings().forEach(each -> found.add(Finding.warn(SUBJECT, name + ", " + each, "")));
            return found.isEmpty()
                    ? List.of(Finding.ok(
                            SUBJECT,
                            name + ": all resource agents are installed and recognize the" + " configured parameters"))
                    : found;
        }
    }

    private static Finding rights(long pid) {
        Path server = Path.of("/proc", Long.toString(pid));
        try {
            boolean isService =
                    SERVICE.matcher(Files.readString(server.resolve("cgroup"))).find();
            if (!ROOT.matcher(Files.readString(server.resolve("status"))).find()) {
                String message = "the server does not run as root, which most agents and the watchdog need";
                return isService
                        ? Finding.fail(SUBJECT, message, DROP_IN)
                        : Finding.warn(SUBJECT, message, "start it as root");
            }
            if (isService
                    && !Files.readSymbolicLink(server.resolve("ns/mnt"))
                            .equals(Files.readSymbolicLink(Path.of("/proc/1/ns/mnt")))) {
                return Finding.fail(
                        SUBJECT, "file systems that the server mounts are not visible to the host", DROP_IN);
            }
            return Finding.ok(
                    SUBJECT, "the server runs as root" + (isService ? ", and shares the mounts of the host" : ""));
        } catch (IOException e) {
            return Finding.warn(SUBJECT, "the server's privileges are unknown: " + e, "repeat this check as root");
        }
    }
}
