package io.arewealive.standalone.doctor;

import io.arewealive.status.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reports the versions of AWA, Java and the operating system, and mixed versions in the cluster. */
final class SoftwareCheck {

    private static final String SUBJECT = "software";

    private SoftwareCheck() {}

    static List<Finding> findings(DoctorContext context) {
        List<Finding> found = new ArrayList<>();
        found.add(Finding.ok(
                SUBJECT,
                "AWA " + version() + " on Java " + Runtime.version() + " (" + System.getProperty("java.vendor", "?")
                        + "), "
                        + System.getProperty("os.name", "?") + " " + System.getProperty("os.version", "?") + " "
                        + System.getProperty("os.arch", "?")));
        context.status().ifPresent(status -> {
            Set<String> versions = new TreeSet<>();
            status.nodes().stream()
                    .map(NodeStatus::software)
                    .flatMap(Optional::stream)
                    .forEach(versions::add);
            if (versions.size() > 1) {
                found.add(Finding.warn(
                        SUBJECT,
                        "the nodes of the cluster run AWA " + String.join(", ", versions),
                        "upgrade the remaining nodes, one at a time"));
            }
        });
        return found;
    }

    private static String version() {
        return Optional.ofNullable(SoftwareCheck.class.getPackage().getImplementationVersion())
                .orElse("dev");
    }
}
